package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.MembershipConfig;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the threading guarantees of the manual by blocking threads, without measuring time. */
class GuaranteesOnThreadsTest {
  /** A lease that outlasts each test, so that leadership changes only if a leader resigns. */
  private static final MembershipConfig VERY_LONG_LEASE = TestMembers.leaseOfMinutes(5);

  private final TestCluster cluster = new TestCluster(VERY_LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final CountDownLatch testEnds = new CountDownLatch(1);

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private static Election reports(ClusterMember member) {
    return member.election("reports");
  }

  /** Starts a leader job and waits until it runs. The returned future completes when the job is interrupted. */
  private static CompletableFuture<Void> lead(Election election, Runnable afterInterrupt) {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> interrupted = new CompletableFuture<>();
    election.whileLeading(() -> {
      try {
        begun.countDown();
        Thread.sleep(Long.MAX_VALUE);
      } finally {
        interrupted.complete(null);
        afterInterrupt.run();
      }
    });
    Latches.await(begun);
    return interrupted;
  }

  @Test
  @Tag("realtime")
  void lease_expiry_interrupts_a_job_even_while_a_store_call_hangs() throws Exception {
    HookedLink link = new HookedLink(cluster.store());
    ClusterMember n1 = join(checks.start(plainMember(cluster, "n1", link).config(SHORT_LEASE)));
    CompletableFuture<Void> interrupted = lead(reports(n1), () -> {});

    link.pause();

    interrupted.get(1, MINUTES);
    checks.listener(n1).await("leaseLost");
    link.resume();
  }

  @Test
  @Tag("slow")
  void a_job_that_is_slow_to_stop_delays_neither_other_jobs_nor_listeners() throws Exception {
    Election reports = reports(cluster.start("n1", checks).member());
    lead(reports, () -> Latches.await(testEnds));
    CompletableFuture<Void> second = lead(reports, () -> {});
    CompletableFuture<Long> lost = new CompletableFuture<>();
    reports.listen(new ElectionListener() {
      @Override
      public void lost(long term) {
        lost.complete(term);
      }
    });

    CompletableFuture<Void> resigned = reports.resign();

    second.get(1, MINUTES);
    assertThat(lost.get(1, MINUTES)).isEqualTo(1);
    assertThat(resigned).isNotDone();
    testEnds.countDown();
    resigned.get(1, MINUTES);
  }

  @Test
  void elections_and_actor_handovers_proceed_while_the_executor_for_application_requests_is_stuck() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.workers(task -> {}))).member();
    ClusterMember n2 = cluster.start("n2", checks.with(builder -> builder.hostsActors(true))).member();
    ClusterMember n3 =
        cluster.start("n3", checks.with(builder -> builder.workers(task -> {}).hostsActors(true))).member();
    n2.actors().activate(ActorId.of("a")).get(1, MINUTES);
    n2.actors().move(ActorId.of("a"), n3.node()).get(1, MINUTES);
    await("it runs at n3").until(() -> n3.actors().count() == 1);
    reports(n3).campaign().get(1, MINUTES);
    CompletableFuture<Long> next = reports(n1).campaign();

    n3.leave();

    assertThat(next.get(1, MINUTES)).isEqualTo(2);
    await("it runs at n2").until(() -> n2.actors().count() == 1);
  }

  @Test
  void requests_made_by_a_callback_after_it_has_closed_its_member_complete_instead_of_hanging() throws Exception {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1").config(VERY_LONG_LEASE));
    CompletableFuture<Long> earlier = n1.election("bills").campaign();
    CompletableFuture<List<Boolean>> failed = new CompletableFuture<>();
    checks.listener(n1).onEvent(event -> {
      if (event.equals("joined n1")) {
        n1.close();
        failed.complete(Stream.of(n1.actors().deactivate(ActorId.of("a")), reports(n1).campaign(),
            reports(n1).resign()).map(future -> future.handle((value, failure) -> failure != null).join()).toList());
      }
    });

    n1.join();

    assertThat(failed.get(1, MINUTES)).containsExactly(true, true, false);
    await("the earlier campaign has ended").until(earlier::isDone);
  }

  @ParameterizedTest
  @ValueSource(strings = {"after resign", "in a job", "in a callback"})
  @Tag("slow")
  void a_closed_leader_is_replaced_without_waiting_for_its_lease(String when) throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.leaveOnClose(Duration.ZERO))).member();
    ClusterMember n2 = cluster.start("n2", checks).member();
    lead(reports(n1), () -> {});
    CompletableFuture<Long> next = reports(n2).campaign();

    switch (when) {
      case "after resign" -> {
        reports(n1).resign();
        n1.close();
      }
      case "in a job" -> reports(n1).whileLeading(n1::close);
      default -> reports(n1).listen(new ElectionListener() {
        @Override
        public void gained(long term) {
          n1.close();
        }
      });
    }

    assertThat(next.get(1, MINUTES)).isEqualTo(2);
  }
}
