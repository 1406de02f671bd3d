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
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an observer caches actor locations and drops stale ones. */
class ActorLocationsTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final AtomicInteger reads = new AtomicInteger();
  private long nowNanos;
  private final ObserverDriver observer = new ObserverDriver(
      store, KEYS, MembershipListener.SILENT, () -> nowNanos, () -> Instant.EPOCH, () -> 0.5, () -> {},
      new Supervisor(failure -> {}));
  private final ActorLocations actors =
      new ActorLocations(link, KEYS, () -> nowNanos, observer, Runnable::run, new PlacementWatches.Budget(1_000));

  @BeforeEach
  void placeActorOnN2() {
    ManualMember.join(n1, n2);
    place(n2, 1);
    observer.run();
    // Disable watches, to simulate an observer that has reached its watch limit.
    link.watches(watch -> new CompletableFuture<>());
    link.onCall(call -> reads.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
  }

  private static ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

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
  void repeated_lookups_of_an_actor_read_the_store_once() {
    ActorLocation location = actors.locate(CART).orElseThrow();
    assertThat(location.host().address()).isEqualTo("n2:1");
    assertThat(location.epoch()).isEqualTo(1);
    assertThat(actors.locate(CART)).contains(location);
    assertThat(reads).hasValue(1);
    link.cut();
    assertThat(actors.locate(CART)).contains(location);
    assertThatThrownBy(() -> actors.locate(ActorId.of("other"))).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void a_cached_location_is_read_again_after_its_host_has_left() {
    actors.locate(CART);
    n2.driver().leave();
    ManualMember.timeUntil(() -> n2.driver().state() == NodeState.LEFT, POLL, n1, n2);
    observer.run();
    assertThat(actors.locate(CART)).map(location -> location.host().address()).contains("n1:1");
  }

  @Test
  void a_lookup_that_rejects_a_stale_epoch_reads_the_store_until_the_cache_holds_a_later_epoch() {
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
  void a_cached_location_expires_after_the_refresh_interval() {
    actors.locate(CART);
    place(n1, 2);
    nowNanos += ObserverDriver.REFRESH.toNanos() + 1;
    assertThat(actors.locate(CART)).map(ActorLocation::epoch).contains(2L);
  }

  @Test
  void a_location_is_cached_even_if_the_observer_has_not_yet_seen_its_host_join() {
    ManualMember n3 = new ManualMember("n3", store);
    ManualMember.join(n3);
    place(n3, 2);
    ActorLocation location = actors.locate(CART).orElseThrow();
    assertThat(location.host().address()).isEqualTo("n3:1");
    assertThat(actors.locate(CART)).contains(location);
    assertThat(reads).hasValue(1);
  }

  @Test
  void an_actor_without_a_host_has_no_location() {
    assertThat(actors.locate(ActorId.of("other"))).isEmpty();
    StoreFixture.commit(store, transaction -> {
      WritablePlacements placements = Placements.writable(transaction, KEYS);
      placements.move(CART, host(n2).released());
      placements.count();
    });
    assertThat(actors.locate(CART)).as("released").isEmpty();
  }
}
