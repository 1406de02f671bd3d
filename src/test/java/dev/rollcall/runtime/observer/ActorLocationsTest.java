package dev.rollcall.runtime.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorLocation;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An observer finds actors, mostly without the store, and does not go on with a location that is over. */
class ActorLocationsTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final AtomicInteger reads = new AtomicInteger();
  private long nowNanos;
  private final ObserverDriver observer = new ObserverDriver(
      store, KEYS, MembershipListener.SILENT, () -> nowNanos, () -> Instant.EPOCH, () -> 0.5, () -> {});
  private final ActorLocations actors =
      new ActorLocations(way, KEYS, () -> nowNanos, observer, Runnable::run, new PlacementWatches.Budget(1_000));

  @BeforeEach
  void n2_runs_the_actor() {
    ManualMember.join(n1, n2);
    place(n2, 1);
    observer.run();
    // As for an actor beyond those that are watched.
    way.watches(watch -> new CompletableFuture<>());
    way.onCall(call -> reads.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
  }

  private static ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  /** Places the actor as often as it takes to get to this epoch. */
  private void place(ManualMember member, long epoch) {
    StoreFixture.commit(store, transaction -> {
      WritablePlacements placements = Placements.writable(transaction, KEYS);
      if (epoch == 1) {
        placements.place(CART, host(member));
      } else {
        placements.move(CART, host(member));
      }
      placements.count();
    });
  }

  @Test
  void when_an_actor_is_located_again_and_again_then_the_store_is_read_once() {
    ActorLocation location = actors.locate(CART).orElseThrow();
    assertThat(location.host().address()).isEqualTo("n2:1");
    assertThat(location.epoch()).isEqualTo(1);
    assertThat(actors.locate(CART)).contains(location);
    assertThat(reads).hasValue(1);
    way.cut();
    assertThat(actors.locate(CART)).contains(location);
    assertThatThrownBy(() -> actors.locate(ActorId.of("other"))).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void when_the_host_has_left_then_its_actors_are_looked_for() {
    actors.locate(CART);
    n2.driver().leave();
    ManualMember.timeUntil(() -> n2.driver().state() == NodeState.LEFT, POLL, n1, n2);
    observer.run();
    assertThat(actors.locate(CART)).map(location -> location.host().address()).contains("n1:1");
  }

  @Test
  void when_an_actor_was_not_found_then_its_next_location_is_read_once() {
    ActorLocation wrong = actors.locate(CART).orElseThrow();
    assertThat(actors.locateAfter(CART, wrong.epoch())).as("it has not started yet").contains(wrong);
    place(n1, 2);
    assertThat(actors.locate(CART)).as("the host lives on").contains(wrong);
    ActorLocation next = actors.locateAfter(CART, wrong.epoch()).orElseThrow();
    assertThat(next.host().address()).isEqualTo("n1:1");
    assertThat(actors.locateAfter(CART, wrong.epoch())).contains(next);
    assertThat(actors.locate(CART)).contains(next);
    assertThat(reads).hasValue(3);
  }

  @Test
  void when_a_location_is_old_then_it_is_read_again() {
    actors.locate(CART);
    place(n1, 2);
    nowNanos += ObserverDriver.REFRESH.toNanos() + 1;
    assertThat(actors.locate(CART)).map(ActorLocation::epoch).contains(2L);
  }

  @Test
  void when_the_observer_does_not_know_the_host_yet_then_the_location_is_trusted() {
    ManualMember n3 = new ManualMember("n3", store);
    ManualMember.join(n3);
    place(n3, 2);
    ActorLocation location = actors.locate(CART).orElseThrow();
    assertThat(location.host().address()).isEqualTo("n3:1");
    assertThat(actors.locate(CART)).contains(location);
    assertThat(reads).hasValue(1);
  }

  @Test
  void when_an_actor_has_no_host_then_it_has_no_location() {
    assertThat(actors.locate(ActorId.of("other"))).isEmpty();
    StoreFixture.commit(store, transaction -> {
      WritablePlacements placements = Placements.writable(transaction, KEYS);
      placements.move(CART, host(n2).released());
      placements.count();
    });
    assertThat(actors.locate(CART)).as("released").isEmpty();
  }
}
