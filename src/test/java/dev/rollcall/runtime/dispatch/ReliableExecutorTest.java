package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Tests a member with executors that reject or silently drop tasks, in virtual time. */
class ReliableExecutorTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();

  /** An executor that can be set to reject, drop or run its tasks. */
  private static final class FaultyExecutor implements Executor {
    private final List<Runnable> lost = new ArrayList<>();
    private Throwable refusal;
    private boolean loses;
    private int submissions;

    @Override
    public void execute(Runnable task) {
      submissions++;
      if (refusal instanceof Error error) {
        throw error;
      } else if (refusal instanceof RuntimeException exception) {
        throw exception;
      } else if (loses) {
        lost.add(task);
      } else {
        task.run();
      }
    }
  }

  private ManualMember member(Executor callbackExecutor, Executor workers, Executor spare) {
    return new ManualMember("n1", store, callbackExecutor, workers, spare, new LeastLoaded());
  }

  @Test
  void a_task_that_all_executors_reject_is_resubmitted_until_one_accepts_it() {
    FaultyExecutor faulty = new FaultyExecutor();
    ManualMember n1 = member(faulty, faulty, faulty);
    faulty.refusal = new OutOfMemoryError("unable to create native thread: injected failure");
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(LEASE.multipliedBy(3));
    assertThat(joined).isNotDone();
    assertThat(n1.driver().health().leaseLeft()).as("the member has still joined").isPositive();
    assertThat(n1.driver().health().complaints()).extracting(Complaint::code).contains(Code.EXECUTOR_REFUSING);
    assertThat(faulty.submissions).as("retried with backoff").isLessThan(300);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text)
        .anyMatch(text -> text.endsWith("injected failure; so do the member's own threads"));
    n1.driver().actors().locate(ActorId.of("a"));
    assertThat(n1.wantsToRun()).as("to resubmit the task").isTrue();
    faulty.refusal = null;
    n1.advance(LEASE);
    assertThat(joined).isCompleted();
    assertThat(n1.listener().events()).containsOnlyOnce("joined n1");
    assertThat(n1.driver().health().isHealthy()).isTrue();
    n1.driver().actors().locate(ActorId.of("a"));
    assertThat(n1.wantsToRun()).isFalse();
  }

  @Test
  void a_member_runs_a_task_on_its_own_threads_if_the_executor_rejects_the_task() {
    FaultyExecutor refusing = new FaultyExecutor();
    refusing.refusal = new RejectedExecutionException("injected failure");
    ManualMember n1 = member(refusing, refusing, Runnable::run);
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(LEASE);
    assertThat(joined).isCompleted();
    assertThat(n1.driver().actors().activate(ActorId.of("a"))).isCompleted();
    assertThat(n1.driver().actors().runs(ActorId.of("a"))).isTrue();
    assertThat(n1.driver().health().complaints()).as("for callbacks, requests and opens").hasSize(3)
        .allMatch(complaint -> complaint.code() == Code.EXECUTOR_REFUSING
            && complaint.text().endsWith("injected failure; the member's own threads run them"));
    int submissions = refusing.submissions;
    n1.advance(LEASE.multipliedBy(2));
    assertThat(refusing.submissions - submissions).as("asked once a poll, for all three").isBetween(21, 24);
    refusing.refusal = null;
    n1.advance(ManualMember.SETTINGS.pollInterval());
    assertThat(n1.driver().health().complaints()).as("nothing had to be done meanwhile").isEmpty();
  }

  @Test
  void health_issues_are_sorted_by_severity() {
    FaultyExecutor refusing = new FaultyExecutor();
    refusing.refusal = new RejectedExecutionException("injected failure");
    ManualMember n1 = member(refusing, refusing, Runnable::run);
    n1.driver().join();
    n1.advance(LEASE);
    StoreFixture.commit(store, transaction -> transaction.set(new Keys("test").primary(), Bytes.of((byte) 99)));
    n1.advance(LEASE);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::code)
        .containsSubsequence(Code.DAMAGED_KEY, Code.EXECUTOR_REFUSING);
  }

  @Test
  void a_task_that_the_executor_drops_is_resubmitted_and_runs_once() {
    FaultyExecutor losing = new FaultyExecutor();
    losing.loses = true;
    ManualMember n1 = member(losing, losing, Runnable::run);
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(LEASE);
    CompletableFuture<?> activated = n1.driver().actors().activate(ActorId.of("a"));
    n1.advance(LEASE.multipliedBy(4));
    assertThat(joined).isNotDone();
    assertThat(activated).isNotDone();
    assertThat(n1.driver().health().complaints()).filteredOn(complaint -> complaint.code() == Code.EXECUTOR_STALLED)
        .isNotEmpty().allMatch(complaint -> complaint.text().endsWith("has started none for more than 2500 ms"));
    assertThat(losing.submissions).as("retried with backoff").isLessThan(20);
    losing.loses = false;
    n1.advance(LEASE.multipliedBy(8));
    assertThat(joined).isCompleted();
    assertThat(activated).isCompleted();
    List.copyOf(losing.lost).forEach(Runnable::run);
    assertThat(n1.listener().events()).containsOnlyOnce("joined n1");
    n1.advance(LEASE);
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void the_resubmission_backoff_resets_after_an_executor_accepts_a_task() {
    FaultyExecutor faulty = new FaultyExecutor();
    ManualMember n1 = member(faulty, faulty, faulty);
    ReliableExecutor executor =
        new ReliableExecutor(n1.core(), "executor", faulty, n1.environment().executors().spare());
    for (int i = 0; i < 2; i++) {
      faulty.refusal = new RejectedExecutionException("injected failure");
      executor.add(() -> {});
      Duration pause = Duration.ofNanos(executor.run());
      assertThat(pause).isPositive().isLessThan(Duration.ofMillis(5));
      for (int tries = 0; tries < 10; tries++) {
        n1.pauseFor(pause);
        pause = Duration.ofNanos(executor.run());
      }
      assertThat(pause).isGreaterThan(Duration.ofMillis(100));
      faulty.refusal = null;
      n1.pauseFor(pause);
      executor.run();
      executor.run();
      assertThat(executor.complaints()).isEmpty();
    }
  }

  @Test
  void a_recovered_executor_is_not_reported_as_stalled_again_when_a_new_task_arrives() {
    FaultyExecutor losing = new FaultyExecutor();
    losing.loses = true;
    ManualMember n1 = member(losing, losing, losing);
    ReliableExecutor executor =
        new ReliableExecutor(n1.core(), "executor", losing, n1.environment().executors().spare());
    executor.add(() -> {});
    n1.pauseFor(Duration.ofNanos(executor.run()));
    executor.run();
    assertThat(executor.complaints()).extracting(Complaint::code).containsExactly(Code.EXECUTOR_STALLED);
    losing.lost.forEach(Runnable::run);
    executor.run();
    n1.pauseFor(LEASE.multipliedBy(2));
    executor.add(() -> {});
    executor.run();
    assertThat(executor.complaints()).isEmpty();
  }

  @Test
  void the_closing_thread_runs_pending_tasks_if_all_executors_reject_them() {
    FaultyExecutor faulty = new FaultyExecutor();
    faulty.refusal = new RejectedExecutionException("injected failure");
    ManualMember n1 = member(faulty, faulty, faulty);
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.advance(LEASE);
    CompletableFuture<?> activated = n1.driver().actors().activate(ActorId.of("a"));
    n1.driver().close();
    assertThat(joined).isDone();
    assertThat(activated).isDone();
    assertThat(n1.listener().events()).contains("joined n1");
    CompletableFuture<Void> later = new CompletableFuture<>();
    n1.afterFinalEvents(() -> later.complete(null));
    assertThat(later).isCompleted();
  }

  @Test
  void a_listener_whose_queue_overflows_is_notified_of_the_number_of_missed_events() {
    List<Runnable> tasks = new ArrayList<>();
    ManualMember n1 = member(tasks::add, Runnable::run, Runnable::run);
    Events events = n1.core().events;
    for (int i = 0; i < Events.MAX_PENDING + 2; i++) {
      events.publish("evicted", MembershipListener::evicted);
    }
    n1.listener().onEvent(first -> n1.listener().onEvent(second -> {
      n1.listener().onEvent(_ -> {});
      events.publish("superseded", MembershipListener::superseded);
    }));
    List.copyOf(tasks).forEach(Runnable::run);
    assertThat(n1.listener().events()).hasSize(Events.MAX_PENDING + 1).endsWith("evicted", "missed 3")
        .doesNotContain("superseded");
    n1.listener().clear();
    events.publish("superseded", MembershipListener::superseded);
    events.publish("evicted", MembershipListener::evicted);
    List.copyOf(tasks).forEach(Runnable::run);
    assertThat(n1.listener().events()).as("delivery has resumed").containsExactly("superseded", "evicted");
  }

  @Test
  void a_long_open_is_one_health_issue_that_names_the_actor_and_the_setting() {
    ManualMember n1 = new ManualMember("n1", store);
    List<Complaint> complaints = new ArrayList<>();
    n1.advanceUntilDone(n1.driver().join());
    n1.listener().onEvent(event -> {
      if (event.startsWith("activated shard")) {
        n1.pauseFor(LEASE.plusMillis(1));
        complaints.addAll(n1.driver().health().complaints());
      }
    });

    n1.driver().actors().activate(ActorId.of("shard"));

    assertThat(complaints).filteredOn(complaint -> complaint.code() == Code.LISTENER_BLOCKED).singleElement()
        .asString().contains("the application has been in the open of shard", "startTimeout");
  }

  @Test
  void health_names_a_listener_callback_that_blocks_for_longer_than_a_lease() {
    ManualMember n1 = new ManualMember("n1", store);
    List<Complaint> complaints = new ArrayList<>();
    n1.listener().onEvent(event -> {
      if (event.equals("joined n1")) {
        n1.pauseFor(LEASE);
        complaints.addAll(n1.driver().health().complaints());
        n1.pauseFor(Duration.ofMillis(1));
        complaints.addAll(n1.driver().health().complaints());
      }
    });
    n1.driver().join();
    n1.advance(Duration.ofMillis(1));
    assertThat(complaints).filteredOn(complaint -> complaint.code() == Code.LISTENER_BLOCKED)
        .containsExactly(new Complaint(Code.LISTENER_BLOCKED,
            "the listener has been in joined for 10001 ms; 0 more callbacks are queued"));
    n1.advance(LEASE);
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void blocking_on_a_future_returned_by_a_member_throws_inside_a_listener_callback_but_not_elsewhere() {
    ManualMember n1 = new ManualMember("n1", store);
    List<Throwable> thrown = new ArrayList<>();
    n1.listener().onEvent(event -> {
      try {
        n1.openFuture().get(0, TimeUnit.SECONDS);
      } catch (Exception e) {
        thrown.add(e);
      }
    });
    n1.driver().join();
    n1.advance(Duration.ofMillis(1));
    assertThat(thrown).isNotEmpty().hasOnlyElementsOfType(IllegalStateException.class);
    CompletableFuture<?> elsewhere = n1.openFuture();
    assertThatThrownBy(() -> elsewhere.get(0, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
  }
}
