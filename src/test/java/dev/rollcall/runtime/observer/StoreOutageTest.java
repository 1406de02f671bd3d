package dev.rollcall.runtime.observer;

import static dev.rollcall.runtime.observer.Router.KEYS;
import static dev.rollcall.runtime.observer.Router.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests lookups while the store is unavailable to the observer, but not to the members. */
class StoreOutageTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final ActorId VACANT = ActorId.of("vacant");

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Router router = new Router(store);
  private final List<Runnable> hanging = new ArrayList<>();

  @BeforeEach
  void cacheLocationsAndExpireThem() {
    ManualMember.join(n1, n2);
    Router.place(store, KEYS, CART, n2);
    Router.place(store, KEYS.elections(), CART, n1);
    router.actors.locate(CART);
    router.actors.locate(VACANT);
    router.leaders.locate(CART);
    router.pass(ObserverDriver.REFRESH.plusNanos(1));
    router.driver.run();
  }

  private void assertServesCachedLocations() {
    assertThat(node(router.actors.locate(CART))).isEqualTo("n2");
    assertThat(node(router.actors.locateAfter(CART, 1))).isEqualTo("n2");
    assertThat(node(router.actors.locate(VACANT))).isEqualTo("none");
    assertThat(node(router.leaders.locate(CART))).isEqualTo("n1");
  }

  @Test
  void cached_locations_are_served_during_an_outage_and_other_lookups_fail() {
    router.link.cut();
    assertThat(router.driver.isCurrent()).isTrue();
    assertThat(router.transactionsOf(this::assertServesCachedLocations)).isOne();
    assertThat(router.driver.isCurrent()).isFalse();
    assertThat(router.driver.complaint()).map(Complaint::code).contains(Complaint.Code.STORE_UNREACHABLE);
    assertThatThrownBy(() -> router.actors.locate(ActorId.of("unknown"))).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void a_lookup_and_a_poll_report_the_reason_that_the_store_gives() {
    router.onCall(call -> {
      throw new StoreUnavailableException("Database is locked");
    });
    router.actors.locateAfter(CART, 0);
    assertThat(router.driver.complaint()).map(Complaint::text)
        .contains("the store is unavailable: Database is locked");
    router.driver.read();
    assertThat(router.driver.complaint()).map(Complaint::text)
        .contains("the store is unavailable: Database is locked");
  }

  @Test
  void lookups_of_cached_locations_skip_the_store_once_an_outage_is_detected() {
    router.link.cut();
    router.background = hanging::add;
    router.pass(ObserverDriver.REFRESH);
    router.driver.run();
    assertThat(router.transactionsOf(this::assertServesCachedLocations)).isZero();
    assertThat(hanging).isEmpty();
    router.pass(Duration.ofHours(1));
    assertThat(router.transactionsOf(this::assertServesCachedLocations)).isZero();
    assertThat(hanging).as("one trial in the background").hasSize(1);
  }

  @Test
  void a_lookup_returns_the_cached_location_without_waiting_for_a_hung_store_to_time_out() {
    router.background = hanging::add;
    assertThat(router.transactionsOf(this::assertServesCachedLocations)).isZero();
    assertThat(router.driver.isCurrent()).isFalse();
    Router.place(store, KEYS, CART, n1);
    hanging.forEach(Runnable::run);
    assertThat(router.driver.isCurrent()).isTrue();
    assertThat(node(router.actors.locate(CART))).isEqualTo("n1");
  }

  @Test
  void an_observer_recovers_from_an_outage_without_any_lookup() {
    router.link.cut();
    assertServesCachedLocations();
    router.link.heal();
    router.driver.run();
    assertThat(router.driver.isCurrent()).isTrue();
  }

  @Test
  void lookups_recover_from_an_outage_even_if_the_observer_thread_does_not_run() {
    router.link.cut();
    assertServesCachedLocations();
    Router.place(store, KEYS, CART, n1);
    router.link.heal();
    router.pass(StoreOutage.TRIAL_INTERVAL);
    router.actors.locate(CART);
    assertThat(node(router.actors.locate(CART))).isEqualTo("n1");
    assertThat(router.driver.isCurrent()).isTrue();
  }

  @Test
  void a_cached_host_that_is_known_to_have_left_is_not_returned_during_an_outage() {
    n2.driver().leave();
    ManualMember.advance(ManualMember.CONFIG.leaseDuration(), n1, n2);
    router.driver.run();
    router.link.cut();
    assertThat(router.actors.locate(CART)).isEmpty();
  }
}
