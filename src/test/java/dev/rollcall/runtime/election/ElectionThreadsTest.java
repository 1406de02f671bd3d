package dev.rollcall.runtime.election;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.runtime.Waiter;
import dev.rollcall.store.Transaction;
import dev.rollcall.testkit.TestCluster;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests elections whose jobs, listeners and callers run on real threads. */
class ElectionThreadsTest {
  /** No lease expires during a test, so leadership changes only if a leader resigns. */
  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private ClusterMember member(int index) {
    return cluster.nodes().get(index).member();
  }

  private Election reports(int member) {
    return member(member).election("reports");
  }

  @Test
  @Tag("slow")
  void closing_a_leader_stops_its_job_and_hands_over_before_the_lease_expires() throws Exception {
    cluster.start(2, checks);
    CountDownLatch begun = new CountDownLatch(1);
    AtomicBoolean runs = new AtomicBoolean();
    Waiter waiter = new Waiter();
    reports(0).whileLeading(() -> {
      runs.set(true);
      begun.countDown();
      try {
        Thread.sleep(60_000);
      } catch (InterruptedException e) {
        waiter.holdUp();
        runs.set(false);
      }
    });
    Latches.await(begun);
    AtomicBoolean ranThen = new AtomicBoolean();
    CompletableFuture<Void> other = reports(1).campaign().thenAccept(term -> ranThen.set(runs.get()));
    waiter.run(member(0)::close);
    other.get(LONG_LEASE.leaseDuration().toMillis() / 4, TimeUnit.MILLISECONDS);
    assertThat(ranThen).isFalse();
  }

  @Test
  @Tag("slow")
  void a_leader_job_cannot_wait_for_its_own_resignation_and_the_handover_waits_for_the_job_to_end() throws Exception {
    cluster.start(2, checks);
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    CountDownLatch released = new CountDownLatch(1);
    reports(0).whileLeading(() -> {
      CompletableFuture<Void> resigned = reports(0).resign();
      try {
        resigned.join();
      } catch (IllegalStateException e) {
        thrown.complete(e);
      }
      boolean interrupted = false;
      while (!interrupted || released.getCount() > 0) {
        interrupted |= Thread.interrupted();
        sleep(1);
      }
    });
    assertThat(thrown.get(1, TimeUnit.MINUTES)).hasMessageContaining("waits for a future");
    CompletableFuture<Long> other = reports(1).campaign();
    assertThatThrownBy(() -> other.get(300, TimeUnit.MILLISECONDS)).as("the job still runs")
        .isInstanceOf(TimeoutException.class);
    released.countDown();
    assertThat(other.get(1, TimeUnit.MINUTES)).isEqualTo(2);
  }

  @Test
  void a_leader_job_that_waits_for_its_own_member_to_leave_gets_an_exception() throws Exception {
    cluster.start(1, checks);
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    reports(0).whileLeading(
        () -> thrown.complete(catchThrowable(() -> member(0).leave().join())));
    assertThat(thrown.get(1, TimeUnit.MINUTES)).hasMessageContaining("the job of an election");
  }

  @Test
  void a_member_whose_leader_job_outlasts_the_drain_timeout_leads_again_only_after_the_job_ends() throws Exception {
    MemberSettings settings = MemberSettings.of(LONG_LEASE).withDrainTimeout(Duration.ofMillis(300));
    cluster.start("n1", checks.with(builder -> builder.settings(settings)));
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    reports(0).whileLeading(() -> {
      begun.countDown();
      mayEnd.join(); // Ignores interrupts.
    });
    Latches.await(begun);
    reports(0).resign().get(1, TimeUnit.MINUTES);
    CompletableFuture<Long> again = reports(0).campaign();
    assertThatThrownBy(() -> again.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
    assertThat(reports(0).leader().get(1, TimeUnit.MINUTES)).as("so others can lead").isEmpty();
    mayEnd.complete(null);
    assertThat(again.get(1, TimeUnit.MINUTES)).isEqualTo(2);
  }

  @Test
  void a_blocked_listener_of_one_election_does_not_delay_other_elections() throws Exception {
    cluster.start(1, checks);
    CountDownLatch released = new CountDownLatch(1);
    reports(0).listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        Latches.await(released);
      }
    });
    reports(0).campaign().get(1, TimeUnit.MINUTES);
    member(0).election("bills").campaign().get(1, TimeUnit.MINUTES);
    CompletableFuture<Void> resigned = reports(0).resign();
    assertThat(resigned).isNotDone();
    released.countDown();
    resigned.get(1, TimeUnit.MINUTES);
  }

  @Test
  void a_leader_with_a_blocked_listener_is_replaced_and_fenced_after_the_drain_timeout() throws Exception {
    Duration drain = Duration.ofMillis(300);
    MemberSettings settings = MemberSettings.of(LONG_LEASE).withDrainTimeout(drain);
    cluster.start("n1", checks.with(builder -> builder.settings(settings)));
    cluster.start("n2", checks);
    CountDownLatch released = new CountDownLatch(1);
    reports(0).listen(new ElectionListener() {
      @Override
      public void lost(long term) {
        Latches.await(released);
      }
    });
    reports(0).campaign().get(1, TimeUnit.MINUTES);
    Fence old = reports(0).fence().orElseThrow();
    CompletableFuture<Long> other = reports(1).campaign();
    long began = System.nanoTime();
    reports(0).resign();
    assertThat(other.get(1, TimeUnit.MINUTES)).isEqualTo(2);
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(drain);
    try (Transaction transaction = cluster.store().begin()) {
      assertThatThrownBy(() -> old.check(transaction)).isInstanceOf(StaleFenceException.class);
    }
    released.countDown();
  }

  @Test
  void an_election_that_is_no_longer_used_is_garbage_collected() throws Exception {
    cluster.start(1, checks);
    WeakReference<Election> used = new WeakReference<>(useOnce());
    WeakReference<Election> led = new WeakReference<>(reports(0));
    AtomicInteger gained = new AtomicInteger();
    led.get().openWhileLeading(() -> {
      gained.incrementAndGet();
      return () -> {};
    });
    await("it is forgotten").until(() -> {
      System.gc();
      return used.get() == null;
    });
    await("the other is led, though nothing refers to it").until(() -> gained.get() == 1);
    assertThat(led.get()).isSameAs(reports(0));
  }

  private Election useOnce() throws Exception {
    Election once = member(0).election("once");
    ElectionListener listener = new ElectionListener() {};
    once.listen(listener);
    once.campaign().get(1, TimeUnit.MINUTES);
    once.resign().get(1, TimeUnit.MINUTES);
    once.removeListener(listener);
    return once;
  }

  /** Counts the running leader services per member, and detects any overlap between members. */
  private static final class Services {
    private final int[] running = new int[3];
    private boolean overlapped;

    AutoCloseable start(int member) {
      change(member, 1);
      return () -> change(member, -1);
    }

    private synchronized void change(int member, int by) {
      running[member] += by;
      overlapped |= Arrays.stream(running).filter(count -> count > 0).count() > 1;
    }

    synchronized int count() {
      return Arrays.stream(running).sum();
    }
  }

  @Test
  @Tag("slow")
  void leader_services_run_on_one_member_at_a_time_under_concurrent_campaigns_and_resignations() throws Exception {
    int members = cluster.start(3, checks).size();
    Services[] jobs = {new Services(), new Services(), new Services()};
    List<CompletableFuture<Void>> threads = new ArrayList<>();
    for (int thread = 0; thread < 6; thread++) {
      SplittableRandom random = new SplittableRandom(thread);
      threads.add(CompletableFuture.runAsync(() -> {
        for (int i = 0; i < 300; i++) {
          int job = random.nextInt(jobs.length);
          int member = random.nextInt(members);
          Election election = job(member, job);
          switch (random.nextInt(4)) {
            case 0 -> election.campaign();
            case 1 -> election.campaign().cancel(false);
            case 2 -> election.resign();
            default -> election.openWhileLeading(() -> jobs[job].start(member));
          }
          if (random.nextInt(8) == 0) {
            sleep(random.nextInt(5));
          }
        }
      }, task -> new Thread(task).start()));
    }
    for (CompletableFuture<Void> thread : threads) {
      thread.get(1, TimeUnit.MINUTES);
    }
    for (int job = 0; job < jobs.length; job++) {
      Services services = jobs[job];
      for (int member = 0; member < members; member++) {
        job(member, job).resign().get(1, TimeUnit.MINUTES);
      }
      await("all have ended").until(() -> services.count() == 0);
      for (int member = 0; member < members; member++) {
        int at = member;
        job(member, job).openWhileLeading(() -> services.start(at));
      }
      await("one runs").until(() -> services.count() == 1);
      assertThat(services.overlapped).isFalse();
    }
  }

  private Election job(int member, int job) {
    return member(member).election("job-" + job);
  }

  private static void sleep(int millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
