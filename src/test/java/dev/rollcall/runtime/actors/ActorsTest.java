package dev.rollcall.runtime.actors;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Actors;
import dev.rollcall.Complaint;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Fence;
import dev.rollcall.LeastLoaded;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the guarantees of {@link Actors} under races and store failures. */
class ActorsTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();

  private static ManualMember joined(ManualMember member) {
    member.driver().join();
    member.advance(LEASE);
    return member;
  }

  @Test
  @Tag("slow")
  void reading_a_fence_never_throws_while_the_actor_is_activated_and_deactivated_concurrently() throws Exception {
    Actors actors = joined(new ManualMember("n1", store)).driver().actors();
    AtomicBoolean done = new AtomicBoolean();
    CountDownLatch reading = new CountDownLatch(1);
    CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
      while (!done.get()) {
        actors.fence(A).ifPresent(fence -> assertThat(fence.token()).isPositive());
        reading.countDown();
      }
    });
    Latches.await(reading);
    for (int i = 0; i < 5_000 && !reader.isDone(); i++) {
      actors.activate(A).join();
      actors.deactivate(A).join();
    }
    done.set(true);
    reader.get(1, MINUTES);
    assertThat(actors.fence(A)).isEmpty();
  }

  @Test
  void an_activation_that_races_with_close_is_cancelled_whether_or_not_it_committed() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    link.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        n1.claimNothing();
      }
    });
    List<CompletableFuture<Long>> activations =
        List.of(n1.driver().actors().activate(A), n1.driver().actors().activate(A));
    n1.driver().close();
    assertThat(activations)
        .allSatisfy(each -> assertThatThrownBy(each::join).isInstanceOf(CancellationException.class));
  }

  @Test
  void an_activation_with_an_unknown_outcome_is_not_reported_as_refused_during_a_later_outage() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    Actors actors = n1.driver().actors();
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    assertThatThrownBy(() -> actors.activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    link.cut();
    assertThatThrownBy(() -> actors.activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    link.tells(outcome -> outcome);
    link.heal();
    n1.advance(LEASE);
    assertThat(actors.runs(A)).isTrue();
  }

  @Test
  void a_conflicting_activation_is_retried_with_backoff_and_finally_refused() {
    AtomicInteger conflicts = new AtomicInteger();
    ScriptedStore scripted = new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", scripted));
    Actors actors = n1.driver().actors();
    conflicts.set(1);
    assertThatThrownBy(() -> actors.activate(A).join()).as("with one try")
        .hasCauseInstanceOf(ActorRefusedException.class).hasMessageContaining("CONFLICT");
    n1.triesAgain();
    conflicts.set(3);
    assertThat(n1.advanceUntilDone(actors.activate(A))).isEqualTo(1);
    assertThat(actors.locate(A).join().orElseThrow().host().node()).isEqualTo(n1.context().self());
    conflicts.set(1000);
    long before = scripted.struck();
    long began = n1.context().clock().getAsLong();
    assertThatThrownBy(() -> n1.advanceUntilDone(actors.activate(ActorId.of("b")))).hasMessageContaining("CONFLICT");
    assertThat(scripted.struck() - before).isBetween(5L, 20L);
    assertThat(Duration.ofNanos(n1.context().clock().getAsLong() - began))
        .isBetween(Duration.ofMillis(100), LEASE.dividedBy(2));
  }

  @Test
  void a_deactivation_that_keeps_conflicting_stops_the_actor_and_is_retried_in_the_background() {
    AtomicInteger conflicts = new AtomicInteger();
    ScriptedStore scripted = new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", scripted));
    n1.triesAgain();
    Actors actors = n1.driver().actors();
    actors.activate(A).join();
    conflicts.set(1000);
    assertThatThrownBy(() -> n1.advanceUntilDone(actors.deactivate(A)))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(actors.runs(A)).isFalse();
    conflicts.set(0);
    n1.advance(LEASE);
    assertThat(actors.locate(A).join()).isEmpty();
    assertThat(n1.listener().events()).containsOnlyOnce("activated a 1").containsOnlyOnce("deactivated a 1");
  }

  @Test
  void the_unknown_outcome_of_an_activation_or_deactivation_is_resolved_in_the_background() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    Actors actors = n1.driver().actors();
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    assertThatThrownBy(() -> actors.activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    link.tells(outcome -> outcome);
    n1.advance(Duration.ofSeconds(1));
    assertThat(actors.runs(A)).isTrue();
    assertThat(n1.listener().events()).containsOnlyOnce("activated a 1");
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    assertThatThrownBy(() -> actors.deactivate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(actors.runs(A)).as("it may be placed elsewhere").isFalse();
    link.tells(outcome -> outcome);
    n1.advance(Duration.ofSeconds(1));
    assertThat(n1.listener().events()).endsWith("deactivated a 1");
    assertThat(actors.locate(A).join()).isEmpty();
  }

  @Test
  void an_unknown_activation_outcome_is_still_reported_as_unknown_if_the_retries_conflict() {
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", new ScriptedStore(store,
        transaction -> fault.getAndUpdate(now -> now == Fault.NONE ? now : Fault.CONFLICT))));
    n1.triesAgain();
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    assertThatThrownBy(() -> n1.advanceUntilDone(n1.driver().actors().activate(A)))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    fault.set(Fault.NONE);
    n1.advance(LEASE);
    assertThat(n1.driver().actors().runs(A)).as("the outcome was resolved").isTrue();
  }

  @Test
  void an_activation_with_an_unknown_outcome_is_not_retried_by_the_next_incarnation() {
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", new ScriptedStore(store, transaction -> fault.get())));
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    fault.set(Fault.UNAVAILABLE);
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    ManualMember.advance(LEASE.multipliedBy(2), n1, n2);
    fault.set(Fault.NONE);
    ManualMember.advance(LEASE.multipliedBy(2), n1, n2);
    assertThat(n1.driver().process().incarnation()).isGreaterThan(n2.driver().process().incarnation());
    assertThat(n1.driver().actors().runs(A)).isFalse();
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
  }

  @Test
  void each_activation_opens_one_worker_and_each_deactivation_closes_it() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    Actors actors = n1.driver().actors();
    actors.activate(A).join();
    actors.activate(A).join();
    actors.deactivate(A).join();
    actors.activate(A).join();
    n1.driver().leave();
    n1.advance(LEASE);
    assertThat(n1.listener().events()).filteredOn(event -> event.contains("activated"))
        .containsExactly("activated a 1", "deactivated a 1", "activated a 2", "deactivated a 2");
  }

  @Test
  void an_actor_that_is_activated_while_its_member_is_closed_is_never_started() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    link.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        link.onCall(_ -> {});
        n1.driver().close();
      }
    });
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join()).isInstanceOf(CancellationException.class);
    assertThat(n1.listener().events()).noneMatch(event -> event.contains("activated"));
  }

  @Test
  void an_actor_whose_placement_cannot_be_read_stops_when_it_is_deactivated() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    n1.driver().actors().activate(A).join();
    damagePlacement();
    assertThatThrownBy(() -> n1.driver().actors().deactivate(A).join())
        .hasCauseInstanceOf(DamagedValueException.class);
    assertThat(n1.wantsToRun()).as("to read it again").isTrue();
    assertThat(n1.driver().actors().runs(A)).isFalse();
    assertThat(n1.listener().events()).contains("deactivated a 1");
  }

  @Test
  void a_deactivation_that_failed_on_a_damaged_placement_completes_after_the_repair() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    n1.driver().actors().activate(A).join();
    Runnable repair = damagePlacement();
    assertThatThrownBy(() -> n1.driver().actors().deactivate(A).join())
        .hasCauseInstanceOf(DamagedValueException.class);
    n1.advance(LEASE);
    repair.run();
    n1.advance(LEASE);
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  /** Corrupts the placement of actor A, and returns an action that repairs it. */
  private Runnable damagePlacement() {
    Bytes placement = new Keys("test").actors().placement(A);
    Bytes original = StoreFixture.read(store, placement);
    StoreFixture.commit(store, transaction -> transaction.set(placement, Bytes.of((byte) 9)));
    return () -> StoreFixture.commit(store, transaction -> transaction.set(placement, original));
  }

  @Test
  void an_activation_with_an_unknown_outcome_is_resolved_once_its_damaged_placement_is_repaired() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    n1.triesAgain();
    AtomicReference<Runnable> repair = new AtomicReference<>();
    link.tells(outcome -> {
      link.tells(any -> any);
      repair.set(damagePlacement());
      return CommitOutcome.Unknown.INSTANCE;
    });
    assertThatThrownBy(() -> n1.advanceUntilDone(n1.driver().actors().activate(A)))
        .hasCauseInstanceOf(DamagedValueException.class);
    n1.advance(LEASE);
    repair.get().run();
    n1.advance(LEASE);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void an_activation_whose_commit_throws_an_error_is_resolved_in_the_background() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    link.tells(outcome -> {
      throw new AssertionError("injected failure");
    });
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join()).hasCauseInstanceOf(AssertionError.class);
    assertThat(n1.wantsToRun()).isTrue();
    link.tells(outcome -> outcome);
    n1.advance(Duration.ofSeconds(1));
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void an_activation_that_fails_on_a_damaged_placement_is_not_retried_after_the_repair() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    Bytes placement = new Keys("test").actors().placement(A);
    StoreFixture.commit(store, transaction -> transaction.set(placement, Bytes.of((byte) 9)));
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join())
        .hasCauseInstanceOf(DamagedValueException.class);
    assertThat(n1.wantsToRun()).as("to read it again").isTrue();
    assertThat(n1.driver().health().complaints()).singleElement().extracting(Complaint::code)
        .isEqualTo(Complaint.Code.DAMAGED_KEY);
    StoreFixture.commit(store, transaction -> transaction.clear(placement));
    n1.advance(LEASE);
    assertThat(n1.driver().health().isHealthy()).isTrue();
    assertThat(n1.driver().actors().runs(A)).isFalse();
  }

  @Test
  void a_queued_activation_fails_without_effect_if_its_member_leaves_and_rejoins() {
    Blockable workers = new Blockable();
    ManualMember n1 = joined(new ManualMember("n1", store, Runnable::run, workers, Runnable::run, new LeastLoaded()));
    workers.blocked = true;
    CompletableFuture<Long> activated = n1.driver().actors().activate(A);
    n1.driver().leave();
    n1.driver().join();
    n1.advance(ManualMember.SETTINGS.drainTimeout().plus(LEASE));
    workers.blocked = false;
    workers.queued.forEach(Runnable::run);

    assertThatThrownBy(activated::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
  }

  /** Runs tasks inline, or queues them to simulate a blocked callback. */
  private static final class Blockable implements Executor {
    private final List<Runnable> queued = new ArrayList<>();
    private boolean blocked;

    @Override
    public void execute(Runnable task) {
      if (blocked) {
        queued.add(task);
      } else {
        task.run();
      }
    }
  }

  @Test
  void an_actor_whose_close_is_blocked_moves_after_the_drain_timeout_and_is_fenced_off() {
    Blockable callbackExecutor = new Blockable();
    ManualMember n1 =
        new ManualMember("n1", store, callbackExecutor, Runnable::run, Runnable::run, new LeastLoaded());
    ManualMember n2 = new ManualMember("n2", store);
    n1.driver().join();
    n2.driver().join();
    ManualMember.advance(LEASE.multipliedBy(2), n1, n2);
    n1.driver().actors().activate(A).join();
    Fence old = n1.driver().actors().fence(A).orElseThrow();
    callbackExecutor.blocked = true;
    CompletableFuture<Void> left = n1.driver().leave();
    Duration drain = ManualMember.SETTINGS.drainTimeout();
    ManualMember.advance(drain.minus(LEASE), n1, n2);
    assertThat(n2.listener().events()).doesNotContain("activated a 2");
    assertThat(n1.driver().actors().runs(A)).as("it stopped before its worker was closed").isFalse();
    ManualMember.advance(LEASE.multipliedBy(3), n1, n2);
    assertThat(n1.listener().events()).doesNotContain("deactivated a 1");
    assertThat(n2.listener().events()).contains("activated a 2");
    assertThat(n2.driver().actors().runs(A)).isTrue();
    try (Transaction transaction = store.begin()) {
      assertThatThrownBy(() -> old.check(transaction)).isInstanceOf(StaleFenceException.class);
    }
    callbackExecutor.blocked = false;
    callbackExecutor.queued.forEach(Runnable::run);
    ManualMember.advance(LEASE, n1, n2);
    assertThat(n1.listener().events()).containsSubsequence("deactivated a 1", "left n1");
    assertThat(left).isCompleted();
  }

  @Test
  void the_callbacks_for_lease_loss_and_lease_recovery_still_alternate_after_a_member_leaves_and_rejoins() {
    HookedLink link = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", link));
    link.cut();
    n1.advance(LEASE.multipliedBy(2));
    n1.driver().leave();
    n1.driver().join();
    link.heal();
    n1.advance(LEASE);
    assertThat(n1.listener().events()).containsSubsequence("leaseLost", "left n1", "joined n1")
        .containsSubsequence("leaseLost", "leaseRegained");
    link.cut();
    n1.advance(LEASE.multipliedBy(2));
    link.heal();
    n1.advance(LEASE);
    assertThat(n1.listener().events()).filteredOn(event -> event.startsWith("lease"))
        .containsExactly("leaseLost", "leaseRegained", "leaseLost", "leaseRegained");
  }
}
