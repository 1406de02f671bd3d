package dev.rollcall.runtime.observer;

import static dev.rollcall.runtime.observer.Router.KEYS;
import static dev.rollcall.runtime.observer.Router.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Election;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.DelayedStore.Timer;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an observer follows leaders and actors through watches. Its clock advances only when a test moves it. */
class PlacementWatchesTest {
  private static final ActorId REPORTS = ActorId.of("reports");
  private static final Duration STEP = Duration.ofMillis(25);

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final ManualMember n3 = new ManualMember("n3", store);
  private final Router router = new Router(store);
  private long halfTrips;

  @BeforeEach
  void electN3() {
    ManualMember.join(n1, n2, n3);
    n3.advanceUntilDone(election(n3).campaign());
    router.driver.run();
  }

  private static Election election(ManualMember member) {
    return member.driver().election(REPORTS.value());
  }

  private String leader() {
    return node(router.leaders.locate(REPORTS));
  }

  private void locateMany(ActorLocations locations, Keys keys, int count) {
    for (int i = 0; i < count; i++) {
      Router.place(store, keys, ActorId.of("other-" + i), n1);
      assertThat(locations.locate(ActorId.of("other-" + i))).isPresent();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void an_observer_sees_a_resignation_and_the_next_leader_immediately(int otherElections) {
    locateMany(router.leaders, KEYS.elections(), otherElections);
    assertThat(leader()).isEqualTo("n3");
    n3.advanceUntilDone(election(n3).resign());
    assertThat(leader()).isEqualTo("none");
    n2.advanceUntilDone(election(n2).campaign());
    assertThat(leader()).isEqualTo("n2");
    n2.advanceUntilDone(election(n2).resign());
    n1.advanceUntilDone(election(n1).campaign());
    assertThat(leader()).isEqualTo("n1");
  }

  @Test
  void an_observer_sees_the_new_leader_before_the_node_of_the_dead_leader_is_marked_failed() {
    CompletableFuture<Long> elected = election(n2).campaign();
    assertThat(leader()).isEqualTo("n3");
    ManualMember.timeUntil(elected::isDone, STEP, n1, n2);
    router.driver.run();
    assertThat(router.driver.known().members()).containsKey(NodeId.of("n3"));
    assertThat(leader()).isEqualTo("n2");
  }

  @Test
  void an_observer_sees_the_move_or_deactivation_of_an_actor_immediately() {
    ActorId cart = ActorId.of("cart");
    n1.advanceUntilDone(n1.driver().actors().activate(cart));
    assertThat(node(router.actors.locate(cart))).isEqualTo("n1");
    n1.advanceUntilDone(n1.driver().actors().move(cart, NodeId.of("n2")));
    assertThat(node(router.actors.locate(cart))).isEqualTo("n2");
    ManualMember.timeUntil(() -> n2.driver().actors().runs(cart), STEP, n2);
    n2.advanceUntilDone(n2.driver().actors().deactivate(cart));
    assertThat(node(router.actors.locate(cart))).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void a_lookup_result_is_not_reused_if_the_leader_changed_during_the_read(int otherElections) {
    locateMany(router.leaders, KEYS.elections(), otherElections);
    router.onCall(call -> {
      if (call.equals("tryCommit") && election(n3).isLeader()) {
        n3.advanceUntilDone(election(n3).resign());
        n2.advanceUntilDone(election(n2).campaign());
      }
    });
    assertThat(leader()).isEqualTo("n3");
    assertThat(leader()).isEqualTo("n2");
  }

  @Test
  void an_unchanged_leader_is_served_from_the_cache() {
    leader();
    router.pass(ObserverDriver.REFRESH);
    assertThat(router.transactionsOf(this::leader)).isZero();
  }

  @Test
  void location_watches_are_limited_in_number_and_cancelled_when_idle() {
    long driverWatches = router.openWatches();
    locateMany(router.actors, KEYS, 1_000);
    assertThat(router.openWatches() - driverWatches).isEqualTo(PlacementWatches.MAX_WATCHES);
    locateMany(router.leaders, KEYS.elections(), 1_000);
    assertThat(router.openWatches() - driverWatches - 2L * PlacementWatches.MAX_WATCHES)
        .isBetween(1L, (long) ActorKeys.GROUPS);
    router.leaders.close();
    leader();
    router.actors.cancelExpiredWatches();
    assertThat(router.openWatches() - driverWatches).isEqualTo(PlacementWatches.MAX_WATCHES);
    router.pass(ObserverDriver.REFRESH.plusNanos(1));
    router.actors.cancelExpiredWatches();
    assertThat(router.openWatches()).isEqualTo(driverWatches);
    for (int i = 0; i < 3; i++) {
      router.actors.locateAfter(ActorId.of("other-999"), 1);
    }
    assertThat(router.openWatches() - driverWatches).as("a name gets a free watch, and only one").isOne();
  }

  /** Returns an observer whose store requests and replies are counted in {@link #halfTrips}. */
  private Router delayedRouter() {
    return new Router(new DelayedStore(store, () -> new Latency(Duration.ofNanos(2), Duration.ZERO), new Timer() {
      @Override
      public long nanos() {
        return halfTrips;
      }

      @Override
      public void sleep(long nanos) {
        halfTrips += nanos;
      }

      @Override
      public void after(long nanos, Runnable action) {
        action.run();
      }
    }));
  }

  private long roundTripsOf(Runnable calls) {
    long before = halfTrips;
    calls.run();
    return (halfTrips - before) / 2;
  }

  @Test
  void a_lookup_takes_three_round_trips_whether_it_sets_a_dedicated_or_a_shared_watch() {
    Router far = delayedRouter();
    Router.place(store, KEYS, REPORTS, n1);
    assertThat(roundTripsOf(() -> far.actors.locate(REPORTS))).isEqualTo(3);
    locateMany(far.leaders, KEYS.elections(), PlacementWatches.MAX_WATCHES);
    assertThat(roundTripsOf(() -> far.leaders.locate(REPORTS))).isEqualTo(3);
  }

  @Test
  void an_observer_reads_the_cluster_state_in_three_round_trips_or_in_two_if_the_view_is_unchanged() {
    Router far = delayedRouter();
    assertThat(roundTripsOf(far.driver::read)).isEqualTo(3);
    assertThat(roundTripsOf(far.driver::read)).isEqualTo(2);
    ManualMember.join(new ManualMember("n4", store));
    assertThat(roundTripsOf(far.driver::read)).isEqualTo(3);
  }

  @Test
  void locations_are_cached_even_if_watches_fail() {
    router.link.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many")));
    leader();
    assertThat(router.transactionsOf(this::leader)).isZero();
  }

  @Test
  void reads_are_rate_limited_if_watches_fire_without_a_change() {
    router.link.watches(watch -> CompletableFuture.completedFuture(null));
    leader();
    assertThat(router.transactionsOf(this::leader)).isOne();
    assertThat(router.transactionsOf(this::leader)).isZero();
    router.pass(ActorLocations.QUIET);
    assertThat(router.transactionsOf(this::leader)).isOne();
  }
}
