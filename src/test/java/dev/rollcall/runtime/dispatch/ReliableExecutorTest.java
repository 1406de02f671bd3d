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

/** Executors that refuse tasks, or take them and lose them, in a time of the test's. */
class ReliableExecutorTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();

  /** Refuses, loses or does what it is given. */
  private static final class Moody implements Executor {
    private final List<Runnable> lost = new ArrayList<>();
    private Throwable refusal;
    private boolean loses;
    private int given;

    @Override
    public void execute(Runnable task) {
      given++;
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
  void when_all_executors_refuse_a_task_then_they_get_it_again_until_one_takes_it() {
    Moody moody = new Moody();
    ManualMember n1 = member(moody, moody, moody);
    moody.refusal = new OutOfMemoryError("unable to create native thread: a test's failure");
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(LEASE.multipliedBy(3));
    assertThat(joined).isNotDone();
    assertThat(n1.driver().health().leaseLeft()).as("it is a member all the same").isPositive();
    assertThat(n1.driver().health().complaints()).extracting(Complaint::code).contains(Code.EXECUTOR_REFUSING);
    assertThat(moody.given).as("tried ever more slowly").isLessThan(300);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text)
        .anyMatch(text -> text.endsWith("a test's failure; so do the member's own threads"));
    n1.driver().actors().locate(ActorId.of("a"));
    assertThat(n1.wantsToRun()).as("to give it again").isTrue();
    moody.refusal = null;
    n1.pass(LEASE);
    assertThat(joined).isCompleted();
    assertThat(n1.listener().events()).containsOnlyOnce("joined n1");
    assertThat(n1.driver().health().isHealthy()).isTrue();
    n1.driver().actors().locate(ActorId.of("a"));
    assertThat(n1.wantsToRun()).isFalse();
  }

  @Test
  void when_an_executor_refuses_a_task_then_the_member_runs_it_on_its_own_threads() {
    Moody refusing = new Moody();
    refusing.refusal = new RejectedExecutionException("a test's failure");
    ManualMember n1 = member(refusing, refusing, Runnable::run);
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(LEASE);
    assertThat(joined).isCompleted();
    assertThat(n1.driver().actors().activate(ActorId.of("a"))).isCompleted();
    assertThat(n1.driver().actors().runs(ActorId.of("a"))).isTrue();
    assertThat(n1.driver().health().complaints()).hasSize(2)
        .allMatch(complaint -> complaint.code() == Code.EXECUTOR_REFUSING
            && complaint.text().endsWith("a test's failure; the member's own threads run them"));
    int given = refusing.given;
    n1.pass(LEASE.multipliedBy(2));
    assertThat(refusing.given - given).as("asked once a poll, for both").isBetween(14, 16);
    refusing.refusal = null;
    n1.pass(ManualMember.SETTINGS.pollInterval());
    assertThat(n1.driver().health().complaints()).as("nothing had to be done meanwhile").isEmpty();
  }

  @Test
  void when_a_member_has_several_problems_then_health_names_the_worst_first() {
    Moody refusing = new Moody();
    refusing.refusal = new RejectedExecutionException("a test's failure");
    ManualMember n1 = member(refusing, refusing, Runnable::run);
    n1.driver().join();
    n1.pass(LEASE);
    StoreFixture.commit(store, transaction -> transaction.set(new Keys("test").primary(), Bytes.of((byte) 99)));
    n1.pass(LEASE);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::code)
        .contains(Code.EXECUTOR_REFUSING, Code.DAMAGED_KEY).isSorted();
  }

  @Test
  void when_an_executor_loses_a_task_then_it_gets_the_task_again_and_runs_it_once() {
    Moody losing = new Moody();
    losing.loses = true;
    ManualMember n1 = member(losing, losing, Runnable::run);
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(LEASE);
    CompletableFuture<?> activated = n1.driver().actors().activate(ActorId.of("a"));
    n1.pass(LEASE.multipliedBy(4));
    assertThat(joined).isNotDone();
    assertThat(activated).isNotDone();
    assertThat(n1.driver().health().complaints()).filteredOn(complaint -> complaint.code() == Code.EXECUTOR_STALLED)
        .isNotEmpty().allMatch(complaint -> complaint.text().endsWith("has started none for more than 2500 ms"));
    assertThat(losing.given).as("tried ever more slowly").isLessThan(20);
    losing.loses = false;
    n1.pass(LEASE.multipliedBy(8));
    assertThat(joined).isCompleted();
    assertThat(activated).isCompleted();
    List.copyOf(losing.lost).forEach(Runnable::run);
    assertThat(n1.listener().events()).containsOnlyOnce("joined n1");
    n1.pass(LEASE);
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_all_executors_refuse_again_later_then_the_first_pause_is_short_again() {
    Moody moody = new Moody();
    ManualMember n1 = member(moody, moody, moody);
    ReliableExecutor executor = new ReliableExecutor(n1.core(), "executor", moody, n1.environment().spare());
    for (int i = 0; i < 2; i++) {
      moody.refusal = new RejectedExecutionException("a test's failure");
      executor.add(() -> {});
      Duration pause = Duration.ofNanos(executor.run());
      assertThat(pause).isPositive().isLessThan(Duration.ofMillis(5));
      for (int tries = 0; tries < 10; tries++) {
        n1.pauses(pause);
        pause = Duration.ofNanos(executor.run());
      }
      assertThat(pause).isGreaterThan(Duration.ofMillis(100));
      moody.refusal = null;
      n1.pauses(pause);
      executor.run();
      executor.run();
      assertThat(executor.complaints()).isEmpty();
    }
  }

  @Test
  void when_an_executor_has_stalled_then_a_later_task_is_given_as_much_time_as_the_first() {
    Moody losing = new Moody();
    losing.loses = true;
    ManualMember n1 = member(losing, losing, losing);
    ReliableExecutor executor = new ReliableExecutor(n1.core(), "executor", losing, n1.environment().spare());
    executor.add(() -> {});
    n1.pauses(Duration.ofNanos(executor.run()));
    executor.run();
    assertThat(executor.complaints()).extracting(Complaint::code).containsExactly(Code.EXECUTOR_STALLED);
    losing.lost.forEach(Runnable::run);
    executor.run();
    n1.pauses(LEASE.multipliedBy(2));
    executor.add(() -> {});
    executor.run();
    assertThat(executor.complaints()).isEmpty();
  }

  @Test
  void when_a_member_is_closed_and_all_executors_refuse_then_the_closing_thread_runs_pending_tasks() {
    Moody moody = new Moody();
    moody.refusal = new RejectedExecutionException("a test's failure");
    ManualMember n1 = member(moody, moody, moody);
    CompletableFuture<MembershipView> joined = n1.driver().join();
    n1.pass(LEASE);
    CompletableFuture<?> activated = n1.driver().actors().activate(ActorId.of("a"));
    n1.driver().close();
    assertThat(joined).isDone();
    assertThat(activated).isDone();
    assertThat(n1.listener().events()).contains("joined n1");
    CompletableFuture<Void> later = new CompletableFuture<>();
    n1.afterEvents(() -> later.complete(null));
    assertThat(later).isCompleted();
  }

  @Test
  void when_a_listener_is_far_behind_then_it_misses_events_and_is_told_how_many() {
    List<Runnable> orders = new ArrayList<>();
    ManualMember n1 = member(orders::add, Runnable::run, Runnable::run);
    Events events = n1.core().events;
    for (int i = 0; i < Events.MAX_PENDING + 2; i++) {
      events.publish("evicted", MembershipListener::evicted);
    }
    n1.listener().onEvent(first -> n1.listener().onEvent(second -> {
      n1.listener().onEvent(any -> {});
      events.publish("superseded", MembershipListener::superseded);
    }));
    List.copyOf(orders).forEach(Runnable::run);
    assertThat(n1.listener().events()).hasSize(Events.MAX_PENDING + 1).endsWith("evicted", "missed 3")
        .doesNotContain("superseded");
    n1.listener().clear();
    events.publish("superseded", MembershipListener::superseded);
    events.publish("evicted", MembershipListener::evicted);
    List.copyOf(orders).forEach(Runnable::run);
    assertThat(n1.listener().events()).as("it hears all again").containsExactly("superseded", "evicted");
  }

  @Test
  void when_a_listener_does_not_return_for_a_lease_then_health_names_the_call() {
    ManualMember n1 = new ManualMember("n1", store);
    List<Complaint> complaints = new ArrayList<>();
    n1.listener().onEvent(event -> {
      if (event.equals("joined n1")) {
        n1.pauses(LEASE);
        complaints.addAll(n1.driver().health().complaints());
        n1.pauses(Duration.ofMillis(1));
        complaints.addAll(n1.driver().health().complaints());
      }
    });
    n1.driver().join();
    n1.pass(Duration.ofMillis(1));
    assertThat(complaints).filteredOn(complaint -> complaint.code() == Code.LISTENER_BLOCKED)
        .containsExactly(new Complaint(Code.LISTENER_BLOCKED,
            "the listener has been in joined for 10001 ms; 0 more callbacks are queued"));
    n1.pass(LEASE);
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_another_thread_waits_for_a_future_that_completes_after_the_listener_then_it_may() {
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
    n1.pass(Duration.ofMillis(1));
    assertThat(thrown).isNotEmpty().hasOnlyElementsOfType(IllegalStateException.class);
    CompletableFuture<?> elsewhere = n1.openFuture();
    assertThatThrownBy(() -> elsewhere.get(0, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
  }
}
