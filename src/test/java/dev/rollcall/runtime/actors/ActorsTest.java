package dev.rollcall.runtime.actors;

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
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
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
import org.junit.jupiter.api.Test;

/** What a member's actors promise where two things happen at once. */
class ActorsTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();

  private static ManualMember joined(ManualMember member) {
    member.driver().join();
    member.pass(LEASE);
    return member;
  }

  @Test
  void a_fence_is_there_or_not_but_asking_for_it_never_throws() throws Exception {
    Actors actors = joined(new ManualMember("n1", store)).driver().actors();
    AtomicBoolean over = new AtomicBoolean();
    CountDownLatch asking = new CountDownLatch(1);
    CompletableFuture<Void> asked = CompletableFuture.runAsync(() -> {
      while (!over.get()) {
        actors.fence(A).ifPresent(fence -> assertThat(fence.token()).isPositive());
        asking.countDown();
      }
    });
    Await.opened(asking);
    for (int i = 0; i < 5_000 && !asked.isDone(); i++) {
      actors.activate(A).join();
      actors.deactivate(A).join();
    }
    over.set(true);
    Await.result(asked);
    assertThat(actors.fence(A)).isEmpty();
  }

  @Test
  void an_activation_that_meets_the_close_ends_as_closed_whether_it_was_applied_or_not() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    way.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        n1.claimsNothing();
      }
    });
    List<CompletableFuture<Long>> activations =
        List.of(n1.driver().actors().activate(A), n1.driver().actors().activate(A));
    n1.driver().close();
    assertThat(activations)
        .allSatisfy(each -> assertThatThrownBy(each::join).isInstanceOf(CancellationException.class));
  }

  @Test
  void after_an_unknown_outcome_no_refusal_says_that_nothing_was_changed() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    Actors actors = n1.driver().actors();
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    assertThatThrownBy(() -> actors.activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    way.cut();
    assertThatThrownBy(() -> actors.activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    way.tells(outcome -> outcome);
    way.heal();
    n1.pass(LEASE);
    assertThat(actors.runs(A)).isTrue();
  }

  @Test
  void an_activation_that_conflicts_is_tried_again_after_a_pause_and_refused_after_several_tries() {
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
    assertThat(n1.awaits(actors.activate(A))).isEqualTo(1);
    assertThat(actors.locate(A).join().orElseThrow().host().node()).isEqualTo(n1.context().self());
    conflicts.set(1000);
    long before = scripted.struck();
    long began = n1.context().clock().getAsLong();
    assertThatThrownBy(() -> n1.awaits(actors.activate(ActorId.of("b")))).hasMessageContaining("CONFLICT");
    assertThat(scripted.struck() - before).isBetween(5L, 20L);
    assertThat(Duration.ofNanos(n1.context().clock().getAsLong() - began))
        .isBetween(Duration.ofMillis(100), LEASE.dividedBy(2));
  }

  @Test
  void when_a_deactivation_keeps_conflicting_then_the_actor_has_stopped_and_the_member_tries_on() {
    AtomicInteger conflicts = new AtomicInteger();
    ScriptedStore scripted = new ScriptedStore(store,
        transaction -> conflicts.getAndDecrement() > 0 ? Fault.CONFLICT : Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", scripted));
    n1.triesAgain();
    Actors actors = n1.driver().actors();
    actors.activate(A).join();
    conflicts.set(1000);
    assertThatThrownBy(() -> n1.awaits(actors.deactivate(A))).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(actors.runs(A)).isFalse();
    conflicts.set(0);
    n1.pass(LEASE);
    assertThat(actors.locate(A).join()).isEmpty();
    assertThat(n1.listener().events()).containsOnlyOnce("activated a 1").containsOnlyOnce("deactivated a 1");
  }

  @Test
  void an_activation_whose_outcome_is_unknown_is_settled_soon_without_its_caller() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    Actors actors = n1.driver().actors();
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    assertThatThrownBy(() -> actors.activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    way.tells(outcome -> outcome);
    n1.pass(Duration.ofSeconds(1));
    assertThat(actors.runs(A)).isTrue();
    assertThat(n1.listener().events()).containsOnlyOnce("activated a 1");
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    assertThatThrownBy(() -> actors.deactivate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(actors.runs(A)).as("it may be placed elsewhere").isFalse();
    way.tells(outcome -> outcome);
    n1.pass(Duration.ofSeconds(1));
    assertThat(n1.listener().events()).endsWith("deactivated a 1");
    assertThat(actors.locate(A).join()).isEmpty();
  }

  @Test
  void a_conflict_after_an_unknown_outcome_does_not_say_that_nothing_was_changed() {
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", new ScriptedStore(store,
        transaction -> fault.getAndUpdate(now -> now == Fault.NONE ? now : Fault.CONFLICT))));
    n1.triesAgain();
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    assertThatThrownBy(() -> n1.awaits(n1.driver().actors().activate(A)))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    fault.set(Fault.NONE);
    n1.pass(LEASE);
    assertThat(n1.driver().actors().runs(A)).as("it was settled").isTrue();
  }

  @Test
  void an_activation_in_doubt_is_not_repeated_by_the_next_incarnation() {
    AtomicReference<Fault> fault = new AtomicReference<>(Fault.NONE);
    ManualMember n1 = joined(new ManualMember("n1", new ScriptedStore(store, transaction -> fault.get())));
    fault.set(Fault.UNKNOWN_NOT_COMMITTED);
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    fault.set(Fault.UNAVAILABLE);
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    ManualMember.pass(LEASE.multipliedBy(2), n1, n2);
    fault.set(Fault.NONE);
    ManualMember.pass(LEASE.multipliedBy(2), n1, n2);
    assertThat(n1.driver().process().incarnation()).isGreaterThan(n2.driver().process().incarnation());
    assertThat(n1.driver().actors().runs(A)).isFalse();
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
  }

  @Test
  void a_listener_is_told_once_of_each_start_and_each_end() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    Actors actors = n1.driver().actors();
    actors.activate(A).join();
    actors.activate(A).join();
    actors.deactivate(A).join();
    actors.activate(A).join();
    n1.driver().leave();
    n1.pass(LEASE);
    assertThat(n1.listener().events()).filteredOn(event -> event.contains("activated"))
        .containsExactly("activated a 1", "deactivated a 1", "activated a 2", "deactivated a 2");
  }

  @Test
  void an_actor_that_is_activated_while_its_member_is_closed_is_never_started() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    way.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        way.onCall(any -> {});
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
  void an_actor_that_stopped_though_its_placement_could_not_be_read_has_no_host_once_that_is_repaired() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    n1.driver().actors().activate(A).join();
    Runnable repair = damagePlacement();
    assertThatThrownBy(() -> n1.driver().actors().deactivate(A).join())
        .hasCauseInstanceOf(DamagedValueException.class);
    n1.pass(LEASE);
    repair.run();
    n1.pass(LEASE);
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  /** Returns the repair. */
  private Runnable damagePlacement() {
    Bytes placement = new Keys("test").actors().placement(A);
    Bytes sound = StoreFixture.read(store, placement);
    StoreFixture.commit(store, transaction -> transaction.set(placement, Bytes.of((byte) 9)));
    return () -> StoreFixture.commit(store, transaction -> transaction.set(placement, sound));
  }

  @Test
  void an_activation_of_unknown_outcome_is_settled_once_a_damaged_placement_is_repaired() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    n1.triesAgain();
    AtomicReference<Runnable> repair = new AtomicReference<>();
    way.tells(outcome -> {
      way.tells(any -> any);
      repair.set(damagePlacement());
      return CommitOutcome.Unknown.INSTANCE;
    });
    assertThatThrownBy(() -> n1.awaits(n1.driver().actors().activate(A)))
        .hasCauseInstanceOf(DamagedValueException.class);
    n1.pass(LEASE);
    repair.get().run();
    n1.pass(LEASE);
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void an_activation_that_ends_with_an_error_is_settled_soon_too() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    way.tells(outcome -> {
      throw new AssertionError("a test's failure");
    });
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join()).hasCauseInstanceOf(AssertionError.class);
    assertThat(n1.wantsToRun()).isTrue();
    way.tells(outcome -> outcome);
    n1.pass(Duration.ofSeconds(1));
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void an_actor_whose_placement_cannot_be_read_is_neither_activated_nor_in_doubt() {
    ManualMember n1 = joined(new ManualMember("n1", store));
    Bytes placement = new Keys("test").actors().placement(A);
    StoreFixture.commit(store, transaction -> transaction.set(placement, Bytes.of((byte) 9)));
    assertThatThrownBy(() -> n1.driver().actors().activate(A).join())
        .hasCauseInstanceOf(DamagedValueException.class);
    assertThat(n1.wantsToRun()).as("to read it again").isTrue();
    assertThat(n1.driver().health().complaints()).singleElement().extracting(Complaint::code)
        .isEqualTo(Complaint.Code.DAMAGED_KEY);
    StoreFixture.commit(store, transaction -> transaction.clear(placement));
    n1.pass(LEASE);
    assertThat(n1.driver().health().isHealthy()).isTrue();
    assertThat(n1.driver().actors().runs(A)).isFalse();
  }

  @Test
  void an_activation_that_would_begin_after_its_incarnation_has_ended_fails_and_is_not_applied() {
    Blockable workers = new Blockable();
    ManualMember n1 = joined(new ManualMember("n1", store, Runnable::run, workers, Runnable::run, new LeastLoaded()));
    workers.blocked = true;
    CompletableFuture<Long> activated = n1.driver().actors().activate(A);
    n1.driver().leave();
    n1.driver().join();
    n1.pass(ManualMember.SETTINGS.drainTimeout().plus(LEASE));
    workers.blocked = false;
    workers.kept.forEach(Runnable::run);

    assertThatThrownBy(activated::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
  }

  /** Does what it is given, or keeps it as a listener does that does not return. */
  private static final class Blockable implements Executor {
    private final List<Runnable> kept = new ArrayList<>();
    private boolean blocked;

    @Override
    public void execute(Runnable task) {
      if (blocked) {
        kept.add(task);
      } else {
        task.run();
      }
    }
  }

  @Test
  void a_new_host_waits_for_the_old_ones_listener_up_to_the_drain_timeout_and_then_only_the_fence_holds() {
    Blockable callbackExecutor = new Blockable();
    ManualMember n1 =
        new ManualMember("n1", store, callbackExecutor, Runnable::run, Runnable::run, new LeastLoaded());
    ManualMember n2 = new ManualMember("n2", store);
    n1.driver().join();
    n2.driver().join();
    ManualMember.pass(LEASE.multipliedBy(2), n1, n2);
    n1.driver().actors().activate(A).join();
    Fence old = n1.driver().actors().fence(A).orElseThrow();
    callbackExecutor.blocked = true;
    CompletableFuture<Void> left = n1.driver().leave();
    Duration drain = ManualMember.SETTINGS.drainTimeout();
    ManualMember.pass(drain.minus(LEASE), n1, n2);
    assertThat(n2.listener().events()).doesNotContain("activated a 2");
    assertThat(n1.driver().actors().runs(A)).as("it stopped before the listener was told").isFalse();
    ManualMember.pass(LEASE.multipliedBy(3), n1, n2);
    assertThat(n1.listener().events()).doesNotContain("deactivated a 1");
    assertThat(n2.listener().events()).contains("activated a 2");
    assertThat(n2.driver().actors().runs(A)).isTrue();
    try (Transaction transaction = store.begin()) {
      assertThatThrownBy(() -> old.check(transaction)).isInstanceOf(StaleFenceException.class);
    }
    callbackExecutor.blocked = false;
    callbackExecutor.kept.forEach(Runnable::run);
    ManualMember.pass(LEASE, n1, n2);
    assertThat(n1.listener().events()).containsSubsequence("deactivated a 1", "left n1");
    assertThat(left).isCompleted();
  }

  @Test
  void a_lease_that_was_lost_is_regained_though_the_node_left_and_joined_in_between() {
    HookedLink way = new HookedLink(store);
    ManualMember n1 = joined(new ManualMember("n1", way));
    way.cut();
    n1.pass(LEASE.multipliedBy(2));
    n1.driver().leave();
    n1.driver().join();
    way.heal();
    n1.pass(LEASE);
    assertThat(n1.listener().events()).containsSubsequence("leaseLost", "left n1", "joined n1")
        .containsSubsequence("leaseLost", "leaseRegained");
    way.cut();
    n1.pass(LEASE.multipliedBy(2));
    way.heal();
    n1.pass(LEASE);
    assertThat(n1.listener().events()).filteredOn(event -> event.startsWith("lease"))
        .containsExactly("leaseLost", "leaseRegained", "leaseLost", "leaseRegained");
  }
}
