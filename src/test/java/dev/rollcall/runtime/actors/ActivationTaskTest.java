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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member runs the actors that the primary moves to it, whatever fails on the way. */
class ActivationTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final Bytes GARBAGE = Bytes.of((byte) 9);
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration REFRESH = ManualMember.SETTINGS.refreshInterval();
  private static final Duration TOO_LONG =
      ManualMember.SETTINGS.drainTimeout().plus(ManualMember.CONFIG.leaseDuration().multipliedBy(2));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  /** Runs the actors first. */
  private final ManualMember n1 = new ManualMember("n1", store);
  /** Gets the actors. */
  private final ManualMember n2 = new ManualMember("n2", way);
  /** All watches that n2 has set. */
  private final List<CompletableFuture<?>> watches = new ArrayList<>();

  @BeforeEach
  void both_are_members() {
    way.watches(watch -> {
      watches.add(watch);
      return watch;
    });
    n1.driver().join();
    n1.pass(POLL);
    n2.driver().join();
    ManualMember.pass(POLL, n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
  }

  private void leavesBehind(ActorId... actors) {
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

  /** More than are read at once. */
  private static ActorId[] many() {
    return IntStream.rangeClosed(0, 2 * ActivationTask.BATCH).mapToObj(i -> ActorId.of("a" + i))
        .toArray(ActorId[]::new);
  }

  @Test
  void when_the_lease_is_over_then_no_actor_counts_as_running() {
    n2.driver().actors().activate(A).join();
    assertThat(n2.driver().actors().count()).isEqualTo(1);
    assertThat(n2.driver().actors().running()).containsOnlyKeys(A);
    way.cut();
    n2.pass(ManualMember.CONFIG.leaseDuration().multipliedBy(2));
    assertThat(runs(A)).isFalse();
    assertThat(n2.driver().actors().count()).isZero();
    assertThat(n2.driver().actors().running()).isEmpty();
  }

  @Test
  void when_a_member_leaves_then_the_next_one_runs_all_its_actors_soon_however_many_they_are() {
    ActorId[] actors = many();
    leavesBehind(actors);
    ManualMember.pass(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().actors().count()).isEqualTo(actors.length);
    assertThat(n2.driver().actors().running()).hasSize(actors.length).containsEntry(actors[0], 2L);
    assertThat(n1.driver().actors().count()).isZero();
    assertThat(n1.driver().actors().running()).isEmpty();
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void when_an_actor_arrives_before_the_last_of_a_full_batch_then_it_does_not_wait_for_a_refresh() {
    List<ActorId> batch = IntStream.range(0, ActivationTask.BATCH).mapToObj(i -> ActorId.of("b" + i)).toList();
    Stream.concat(Stream.of(A), batch.stream()).forEach(actor -> n1.driver().actors().activate(actor).join());
    batch.forEach(actor -> n1.driver().actors().move(actor, n2.context().self()).join());
    beforeArrival(batch.get(0), () -> n1.driver().actors().move(A, n2.context().self()).join());
    n2.pass(POLL.dividedBy(8));
    assertThat(n2.driver().actors().running()).hasSize(batch.size() + 1).containsKey(A);
  }

  @Test
  void when_watches_are_lost_then_actors_are_found_at_the_next_refresh() {
    way.watches(watch -> new CompletableFuture<>());
    ManualMember.pass(REFRESH, n1, n2);
    leavesBehind(many());
    ManualMember.pass(REFRESH.multipliedBy(2), n1, n2);
    assertThat(n2.driver().actors().count()).isEqualTo(many().length);
    assertThat(n2.driver().health().isHealthy()).isTrue();
  }

  /** Elects another primary, and tells n2 that actors have arrived. Members watch again only after a change. */
  private void changeWhatMembersWatch() {
    Stream.of(n1, n2).forEach(member -> member.driver().resign());
    StoreFixture.commit(store, t -> t.add(KEYS.actors().arrived(n2.context().self()), 1));
  }

  @Test
  void when_any_watch_fails_then_the_member_says_so() {
    for (Bytes failing : List.of(KEYS.viewNumber(), KEYS.actors().arrived(n2.context().self()))) {
      AtomicReference<Object> watched = new AtomicReference<>();
      way.onCall(call -> watched.set(call.name().equals("watch") ? call.arguments().get(0) : null));
      way.watches(watch -> failing.equals(watched.get())
          ? CompletableFuture.failedFuture(new IllegalStateException("too many watches")) : watch);
      changeWhatMembersWatch();
      ManualMember.pass(REFRESH.multipliedBy(2), n1, n2);
      assertThat(n2.driver().health().complaints()).containsExactly(new Complaint(Code.WATCH_FAILED,
          "a watch of the store failed, so changes are seen later: too many watches"));
      way.watches(watch -> watch);
      ManualMember.pass(POLL.multipliedBy(2), n1, n2);
      assertThat(n2.driver().health().isHealthy()).isTrue();
    }
  }

  @Test
  void when_all_watches_fail_then_the_member_polls_at_most_once_a_poll_interval() {
    way.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many watches")));
    changeWhatMembersWatch();
    ManualMember.pass(REFRESH.multipliedBy(2), n1, n2);
    AtomicInteger asked = new AtomicInteger();
    way.onCall(call -> asked.addAndGet(call.name().equals("watch") ? 1 : 0));
    ManualMember.pass(POLL.multipliedBy(10), n1, n2);
    assertThat(asked.get()).as("three each time").isBetween(3 * 8, 3 * 30);
    way.watches(watch -> watch);
    ManualMember.pass(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().health().isHealthy()).isTrue();
  }

  /** Does something before the store is told that this actor has arrived. */
  private void beforeArrival(ActorId actor, Runnable action) {
    Bytes arrival = KEYS.actors().arrival(host(), actor);
    way.onCall(call -> {
      if (call.name().equals("clear") && call.arguments().get(0).equals(arrival)) {
        action.run();
      }
    });
  }

  static Stream<Consumer<ActivationTaskTest>> failures() {
    return Stream.of(test -> {
      throw new AssertionError("a test's failure");
    }, test -> test.touch(KEYS.actors().placement(A)));
  }

  /** A transaction that has read this key conflicts. */
  private void touch(Bytes key) {
    StoreFixture.commit(store, transaction -> transaction.set(key, transaction.get(key)));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void when_an_activation_fails_then_it_is_tried_again_soon_and_other_actors_do_not_wait(
      Consumer<ActivationTaskTest> failure) {
    List<Long> tries = new ArrayList<>();
    beforeArrival(A, () -> {
      tries.add(n2.context().clock().getAsLong());
      if (tries.size() <= 3) {
        failure.accept(this);
      }
    });
    leavesBehind(A, B);
    ManualMember.pass(POLL, n1, n2);
    assertThat(runs(B)).isTrue();
    assertThat(runs(A)).isTrue();
    assertThat(tries).hasSize(4);
    assertThat(Duration.ofNanos(tries.get(3) - tries.get(0))).isBetween(Duration.ofMillis(5), Duration.ofMillis(500));
    n2.driver().actors().deactivate(A).join();
    n1.driver().join();
    ManualMember.pass(POLL, n1, n2);
    tries.clear();
    leavesBehind(A);
    ManualMember.pass(POLL, n1, n2);
    assertThat(runs(A)).isTrue();
    assertThat(Duration.ofNanos(tries.get(1) - tries.get(0))).as("the first pause is short again")
        .isLessThan(Duration.ofMillis(5));
  }

  @Test
  void when_placements_are_damaged_then_only_their_actors_wait_and_the_member_says_so_after_a_while() {
    Map<ActorId, Bytes> sound = new HashMap<>();
    ActorId c = ActorId.of("c");
    beforeArrival(A, () -> {
      for (ActorId actor : List.of(A, c)) {
        sound.computeIfAbsent(actor, key -> StoreFixture.read(store, placement(actor)));
        put(actor, GARBAGE);
      }
    });
    leavesBehind(A, B, c);
    ManualMember.pass(POLL, n1, n2);
    assertThat(runs(B)).isTrue();
    AtomicInteger reads = new AtomicInteger();
    way.onCall(
        call -> reads.addAndGet(call.name().equals("get") && call.arguments().get(0).equals(placement(A)) ? 1 : 0));
    n2.pass(TOO_LONG.minus(POLL));
    assertThat(reads.get()).as("early retries are useless").isLessThan(3 * 40);
    assertThat(n2.driver().health().complaints()).extracting(Complaint::code).containsOnly(Code.DAMAGED_KEY);
    n2.pass(POLL.multipliedBy(3));
    assertThat(waitsFor()).matches("actors wait to be activated at n2 \\(2\\), the longest a for 8\\d s: .*a.*");
    put(A, sound.get(A));
    n2.pass(POLL.multipliedBy(4));
    assertThat(runs(A)).isTrue();
    n2.pass(TOO_LONG);
    assertThat(waitsFor()).contains("(1), the longest c for");
    put(c, sound.get(c));
    n2.pass(POLL.multipliedBy(4));
    assertThat(runs(c)).isTrue();
    assertThat(n2.driver().health().complaints()).isEmpty();
  }

  @Test
  void when_the_member_leaves_or_was_failed_then_actors_that_waited_do_not_concern_it_any_more() {
    beforeArrival(A, () -> put(A, GARBAGE));
    leavesBehind(A);
    ManualMember.pass(POLL, n1, n2);
    n1.driver().join();
    ManualMember.pass(TOO_LONG.plus(POLL), n1, n2);
    assertThat(waitsFor()).contains("(1), the longest a for");
    n2.driver().leave();
    ManualMember.pass(POLL, n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEAVING);
    assertThat(waitsFor()).isEqualTo("nothing");
  }

  private static Bytes placement(ActorId actor) {
    return KEYS.actors().placement(actor);
  }

  private void put(ActorId actor, Bytes placement) {
    StoreFixture.commit(store, transaction -> transaction.set(placement(actor), placement));
  }

  private String waitsFor() {
    return n2.driver().health().complaints().stream().filter(complaint -> complaint.code() == Code.MIGRATION_STUCK)
        .map(Complaint::text).findFirst().orElse("nothing");
  }

  @Test
  void when_an_actor_arrives_that_is_placed_elsewhere_then_its_arrival_counts_as_damaged() {
    n1.driver().actors().activate(A).join();
    Bytes arrival = KEYS.actors().arrival(host(), A);
    StoreFixture.commit(store, transaction -> transaction.set(arrival, Bytes.EMPTY));
    ManualMember.pass(REFRESH.plus(POLL), n1, n2);
    assertThat(n2.driver().health().complaints()).singleElement().asString()
        .contains("DAMAGED_KEY", Keys.describe(arrival), "a is not placed there");
    StoreFixture.commit(store, transaction -> transaction.clear(arrival));
    ManualMember.pass(REFRESH.plus(POLL), n1, n2);
    assertThat(n2.driver().health().isHealthy()).isTrue();
    assertThat(n1.driver().actors().runs(A)).isTrue();
  }

  @Test
  void when_the_member_joins_again_then_it_runs_only_what_it_activates_from_then_on() {
    n2.driver().actors().activate(A).join();
    way.cut();
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().plus(POLL.multipliedBy(2)), n1, n2);
    assertThat(runs(A)).isFalse();
    assertThat(n1.driver().actors().runs(A)).isTrue();
    way.heal();
    ManualMember.pass(REFRESH, n1, n2);
    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n2.listener().events()).containsSubsequence("activated a 1", "deactivated a 1", "joined n2");
    assertThat(n2.driver().actors().count()).isZero();
    n2.driver().actors().activate(B).join();
    assertThat(runs(B)).isTrue();
  }

  @Test
  void when_the_member_has_just_joined_again_then_it_finds_its_actors_as_soon_as_before() {
    n2.driver().leave();
    ManualMember.pass(POLL, n1, n2);
    n2.driver().join();
    ManualMember.pass(Duration.ofMillis(100), n1, n2);
    leavesBehind(A);
    ManualMember.pass(POLL, n1, n2);
    assertThat(runs(A)).isTrue();
  }

  @Test
  void when_activations_take_long_then_they_are_not_begun_again_meanwhile() {
    List<Runnable> kept = new ArrayList<>();
    AtomicInteger reads = new AtomicInteger();
    way.onCall(
        call -> reads.addAndGet(call.name().equals("get") && call.arguments().get(0).equals(placement(A)) ? 1 : 0));
    ManualMember n3 = new ManualMember("n3", way, Runnable::run, kept::add, Runnable::run, new LeastLoaded());
    n3.driver().join();
    ManualMember.pass(POLL, n1, n2, n3);
    n2.driver().leave();
    ManualMember.pass(POLL, n1, n2, n3);
    n1.driver().actors().activate(A).join();
    n1.driver().leave();
    ManualMember.pass(Duration.ofMillis(100), n1);
    kept.clear();
    ManualMember.pass(REFRESH.multipliedBy(4), n1, n3);
    reads.set(0);
    List.copyOf(kept).forEach(Runnable::run);
    n3.pass(POLL);
    assertThat(n3.driver().actors().runs(A)).isTrue();
    assertThat(reads).hasValue(1);
  }

  @Test
  void when_the_member_is_closed_then_its_actors_stop_and_it_watches_nothing() {
    ManualMember.pass(REFRESH.multipliedBy(2), n1, n2);
    assertThat(watches).as("the view, the primary, and arrivals").filteredOn(watch -> !watch.isDone()).hasSize(3);
    n2.driver().actors().activate(A).join();
    n2.driver().close();
    assertThat(watches).isNotEmpty().allMatch(CompletableFuture::isDone);
    assertThat(n2.listener().events()).containsOnlyOnce("deactivated a 1");
  }

  @Test
  void when_the_member_has_left_then_it_watches_nothing() {
    ManualMember.pass(REFRESH.multipliedBy(2), n1, n2);
    n2.driver().leave();
    n2.pass(POLL);
    assertThat(watches).isNotEmpty().allMatch(CompletableFuture::isDone);
  }
}
