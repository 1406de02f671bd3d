package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a member activates the actors that are moved to it, despite store failures. */
class ActivationTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final Bytes GARBAGE = Bytes.of((byte) 9);
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration REFRESH = ManualMember.SETTINGS.refreshInterval();
  private static final Duration STUCK_AFTER =
      ManualMember.SETTINGS.drainTimeout().plus(ManualMember.CONFIG.leaseDuration().multipliedBy(2));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  /** The original host of the actors. */
  private final ManualMember n1 = new ManualMember("n1", store);
  /** The host that the actors move to. */
  private final ManualMember n2 = new ManualMember("n2", link);
  /** All watches that n2 has set. */
  private final List<CompletableFuture<?>> watches = new ArrayList<>();

  @BeforeEach
  void joinMembers() {
    link.watches(watch -> {
      watches.add(watch);
      return watch;
    });
    n1.driver().join();
    n1.advance(POLL);
    n2.driver().join();
    ManualMember.advance(POLL, n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  private void activateOnN1AndLeave(ActorId... actors) {
    for (ActorId actor : actors) {
      n1.driver().actors().activate(actor).join();
    }
    n1.driver().leave();
  }

  private ActorHost host() {
    return new ActorHost(n2.context().self(), n2.driver().process().incarnation());
  }

  private boolean runs(ActorId actor) {
    return n2.driver().actors().runs(actor);
  }

  /** Returns more actors than fit into two batches. */
  private static ActorId[] manyActors() {
    return IntStream.rangeClosed(0, 2 * ActivationTask.BATCH).mapToObj(i -> ActorId.of("a" + i))
        .toArray(ActorId[]::new);
  }

  @Test
  void no_actor_counts_as_running_after_the_lease_has_expired() {
    n2.driver().actors().activate(A).join();
    assertThat(n2.driver().actors().count()).isEqualTo(1);
    assertThat(n2.driver().actors().running()).containsOnlyKeys(A);
    link.cut();
    n2.advance(ManualMember.CONFIG.leaseDuration().multipliedBy(2));
    assertThat(runs(A)).isFalse();
    assertThat(n2.driver().actors().count()).isZero();
    assertThat(n2.driver().actors().running()).isEmpty();
  }

  @Test
  @Tag("slow")
  void several_batches_of_actors_from_a_leaving_member_are_activated_within_two_polls() {
    ActorId[] actors = manyActors();
    activateOnN1AndLeave(actors);
    ManualMember.advance(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().actors().count()).isEqualTo(actors.length);
    assertThat(n2.driver().actors().running()).hasSize(actors.length).containsEntry(actors[0], 2L);
    assertThat(n1.driver().actors().count()).isZero();
    assertThat(n1.driver().actors().running()).isEmpty();
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  @Tag("slow")
  void an_actor_that_arrives_during_a_full_activation_batch_starts_before_the_next_periodic_poll() {
    List<ActorId> batch = IntStream.range(0, ActivationTask.BATCH).mapToObj(i -> ActorId.of("b" + i)).toList();
    Stream.concat(Stream.of(A), batch.stream()).forEach(actor -> n1.driver().actors().activate(actor).join());
    batch.forEach(actor -> n1.driver().actors().move(actor, n2.context().self()).join());
    beforeArrival(batch.get(0), () -> n1.driver().actors().move(A, n2.context().self()).join());
    n2.advance(POLL.dividedBy(8));
    assertThat(n2.driver().actors().running()).hasSize(batch.size() + 1).containsKey(A);
  }

  @Test
  @Tag("slow")
  void a_member_finds_the_actors_moved_to_it_by_periodic_polling_if_store_watches_never_fire() {
    link.watches(watch -> new CompletableFuture<>());
    ManualMember.advance(REFRESH, n1, n2);
    activateOnN1AndLeave(manyActors());
    ManualMember.advance(REFRESH.multipliedBy(2), n1, n2);
    assertThat(n2.driver().actors().count()).isEqualTo(manyActors().length);
    assertThat(n2.driver().health().isHealthy()).isTrue();
  }

  /**
   * Makes the members set new store watches by firing the old ones. The watched keys are the primary record and n2's
   * counter of incoming actors.
   */
  private void changeWhatMembersWatch() {
    Stream.of(n1, n2).forEach(member -> member.driver().resign());
    StoreFixture.commit(store, t -> t.add(KEYS.actors().arrived(n2.context().self()), 1));
  }

  @Test
  void a_member_limits_its_polling_rate_if_all_watches_fail() {
    link.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many watches")));
    changeWhatMembersWatch();
    ManualMember.advance(REFRESH.multipliedBy(2), n1, n2);
    AtomicInteger watchCalls = new AtomicInteger();
    link.onCall(call -> watchCalls.addAndGet(call.name().equals("watch") ? 1 : 0));
    ManualMember.advance(POLL.multipliedBy(10), n1, n2);
    assertThat(watchCalls.get()).as("three watches per poll").isBetween(3 * 8, 3 * 30);
    link.watches(watch -> watch);
    ManualMember.advance(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().health().isHealthy()).isTrue();
  }

  /** Runs the action inside n2's activation transaction, just before n2 clears the actor's arrival key. */
  private void beforeArrival(ActorId actor, Runnable action) {
    Bytes arrival = KEYS.actors().arrival(host(), actor);
    link.onCall(call -> {
      if (call.name().equals("clear") && call.arguments().get(0).equals(arrival)) {
        action.run();
      }
    });
  }

  static Stream<Consumer<ActivationTaskTest>> failures() {
    return Stream.of(test -> {
      throw new AssertionError("injected failure");
    }, test -> test.touch(KEYS.actors().placement(A)));
  }

  /** Rewrites the key, so that any open transaction that has read it conflicts. */
  private void touch(Bytes key) {
    StoreFixture.commit(store, transaction -> transaction.set(key, transaction.get(key)));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_failed_activation_is_retried_with_backoff_and_does_not_block_other_actors(
      Consumer<ActivationTaskTest> failure) {
    List<Long> tries = new ArrayList<>();
    beforeArrival(A, () -> {
      tries.add(n2.context().clock().getAsLong());
      if (tries.size() <= 3) {
        failure.accept(this);
      }
    });
    activateOnN1AndLeave(A, B);
    ManualMember.advance(POLL, n1, n2);
    assertThat(runs(B)).isTrue();
    assertThat(runs(A)).isTrue();
    assertThat(tries).hasSize(4);
    assertThat(Duration.ofNanos(tries.get(3) - tries.get(0))).isBetween(Duration.ofMillis(5), Duration.ofMillis(500));
    n2.driver().actors().deactivate(A).join();
    n1.driver().join();
    ManualMember.advance(POLL, n1, n2);
    tries.clear();
    activateOnN1AndLeave(A);
    ManualMember.advance(POLL, n1, n2);
    assertThat(runs(A)).isTrue();
    assertThat(Duration.ofNanos(tries.get(1) - tries.get(0))).as("the first pause is short again")
        .isLessThan(Duration.ofMillis(5));
  }

  @Test
  void a_damaged_placement_blocks_only_its_own_actor_and_is_reported_as_a_stuck_migration() {
    Map<ActorId, Bytes> original = new HashMap<>();
    ActorId c = ActorId.of("c");
    beforeArrival(A, () -> {
      for (ActorId actor : List.of(A, c)) {
        original.computeIfAbsent(actor, key -> StoreFixture.read(store, placement(actor)));
        put(actor, GARBAGE);
      }
    });
    activateOnN1AndLeave(A, B, c);
    ManualMember.advance(POLL, n1, n2);
    assertThat(runs(B)).isTrue();
    AtomicInteger reads = new AtomicInteger();
    link.onCall(
        call -> reads.addAndGet(call.name().equals("get") && call.arguments().get(0).equals(placement(A)) ? 1 : 0));
    n2.advance(STUCK_AFTER.minus(POLL));
    assertThat(reads.get()).as("early retries are useless").isLessThan(3 * 40);
    assertThat(n2.driver().health().complaints()).extracting(Complaint::code).containsOnly(Code.DAMAGED_KEY);
    n2.advance(POLL.multipliedBy(3));
    assertThat(stuckMigration()).matches("actors wait to be activated at n2 \\(2\\), the longest a for 8\\d s: .*a.*");
    put(A, original.get(A));
    n2.advance(POLL.multipliedBy(4));
    assertThat(runs(A)).isTrue();
    n2.advance(STUCK_AFTER);
    assertThat(stuckMigration()).contains("(1), the longest c for");
    put(c, original.get(c));
    n2.advance(POLL.multipliedBy(4));
    assertThat(runs(c)).isTrue();
    assertThat(n2.driver().health().complaints()).isEmpty();
  }

  @Test
  void a_leaving_member_stops_reporting_stuck_activations() {
    beforeArrival(A, () -> put(A, GARBAGE));
    activateOnN1AndLeave(A);
    ManualMember.advance(POLL, n1, n2);
    n1.driver().join();
    ManualMember.advance(STUCK_AFTER.plus(POLL), n1, n2);
    assertThat(stuckMigration()).contains("(1), the longest a for");
    n2.driver().leave();
    ManualMember.advance(POLL, n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    assertThat(stuckMigration()).isEqualTo("nothing");
  }

  private static Bytes placement(ActorId actor) {
    return KEYS.actors().placement(actor);
  }

  private void put(ActorId actor, Bytes placement) {
    StoreFixture.commit(store, transaction -> transaction.set(placement(actor), placement));
  }

  private String stuckMigration() {
    return n2.driver().health().complaints().stream().filter(complaint -> complaint.code() == Code.MIGRATION_STUCK)
        .map(Complaint::text).findFirst().orElse("nothing");
  }

  @Test
  void the_arrival_key_of_an_actor_is_reported_as_damaged_if_the_actor_is_placed_elsewhere() {
    n1.driver().actors().activate(A).join();
    Bytes arrival = KEYS.actors().arrival(host(), A);
    StoreFixture.commit(store, transaction -> transaction.set(arrival, Bytes.EMPTY));
    ManualMember.advance(REFRESH.plus(POLL), n1, n2);
    assertThat(n2.driver().health().complaints()).singleElement().asString()
        .contains("DAMAGED_KEY", Keys.describe(arrival), "a is not placed there");
    StoreFixture.commit(store, transaction -> transaction.clear(arrival));
    ManualMember.advance(REFRESH.plus(POLL), n1, n2);
    assertThat(n2.driver().health().isHealthy()).isTrue();
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void a_member_that_rejoins_after_a_failure_does_not_resume_its_former_actors() {
    n2.driver().actors().activate(A).join();
    link.cut();
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n1, n2);
    assertThat(runs(A)).isFalse();
    assertThat(n1.driver().actors().runs(A)).isTrue();
    link.heal();
    ManualMember.advance(REFRESH, n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n2.listener().events()).containsSubsequence("activated a 1", "deactivated a 1", "joined n2");
    assertThat(n2.driver().actors().count()).isZero();
    n2.driver().actors().activate(B).join();
    assertThat(runs(B)).isTrue();
  }

  @Test
  void a_member_that_has_just_rejoined_activates_moved_actors_within_a_poll() {
    n2.driver().leave();
    ManualMember.advance(POLL, n1, n2);
    n2.driver().join();
    ManualMember.advance(Duration.ofMillis(100), n1, n2);
    activateOnN1AndLeave(A);
    ManualMember.advance(POLL, n1, n2);
    assertThat(runs(A)).isTrue();
  }

  @Test
  void a_slow_activation_is_not_started_a_second_time() {
    List<Runnable> queued = new ArrayList<>();
    AtomicInteger reads = new AtomicInteger();
    link.onCall(
        call -> reads.addAndGet(call.name().equals("get") && call.arguments().get(0).equals(placement(A)) ? 1 : 0));
    ManualMember n3 = new ManualMember("n3", link, Runnable::run, queued::add, Runnable::run, new LeastLoaded());
    n3.driver().join();
    ManualMember.advance(POLL, n1, n2, n3);
    n2.driver().leave();
    ManualMember.advance(POLL, n1, n2, n3);
    n1.driver().actors().activate(A).join();
    n1.driver().leave();
    ManualMember.advance(Duration.ofMillis(100), n1);
    queued.clear();
    ManualMember.advance(REFRESH.multipliedBy(4), n1, n3);
    reads.set(0);
    List.copyOf(queued).forEach(Runnable::run);
    n3.advance(POLL);
    assertThat(n3.driver().actors().runs(A)).isTrue();
    assertThat(reads).hasValue(1);
  }

  @Test
  void closing_a_member_stops_its_actors_and_cancels_its_watches() {
    ManualMember.advance(REFRESH.multipliedBy(2), n1, n2);
    assertThat(watches).as("the view, the primary, and arrivals").filteredOn(watch -> !watch.isDone()).hasSize(3);
    n2.driver().actors().activate(A).join();
    n2.driver().close();
    assertThat(watches).isNotEmpty().allMatch(CompletableFuture::isDone);
    assertThat(n2.listener().events()).containsOnlyOnce("deactivated a 1");
  }

  @Test
  void a_member_that_has_left_has_no_open_watches() {
    ManualMember.advance(REFRESH.multipliedBy(2), n1, n2);
    n2.driver().leave();
    n2.advance(POLL);
    assertThat(watches).isNotEmpty().allMatch(CompletableFuture::isDone);
  }
}
