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

/** Only the observer loses the store. */
class StoreOutageTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final ActorId VACANT = ActorId.of("vacant");

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Router router = new Router(store);
  private final List<Runnable> hanging = new ArrayList<>();

  @BeforeEach
  void the_cached_locations_have_expired() {
    ManualMember.join(n1, n2);
    Router.place(store, KEYS, CART, n2);
    Router.place(store, KEYS.elections(), CART, n1);
    router.actors.locate(CART);
    router.actors.locate(VACANT);
    router.leaders.locate(CART);
    router.pass(ObserverDriver.REFRESH.plusNanos(1));
    router.driver.run();
  }

  private void answersWhatItKnows() {
    assertThat(node(router.actors.locate(CART))).isEqualTo("n2");
    assertThat(node(router.actors.locateAfter(CART, 1))).isEqualTo("n2");
    assertThat(node(router.actors.locate(VACANT))).isEqualTo("none");
    assertThat(node(router.leaders.locate(CART))).isEqualTo("n1");
  }

  @Test
  void when_a_lookup_fails_then_known_names_are_answered_without_the_store_and_others_fail() {
    router.way.cut();
    assertThat(router.driver.isCurrent()).isTrue();
    assertThat(router.transactionsOf(this::answersWhatItKnows)).isOne();
    assertThat(router.driver.isCurrent()).isFalse();
    assertThat(router.driver.complaint()).map(Complaint::code).contains(Complaint.Code.STORE_UNREACHABLE);
    assertThatThrownBy(() -> router.actors.locate(ActorId.of("unknown"))).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void when_the_driver_has_noticed_the_outage_then_no_caller_reads_the_store() {
    router.way.cut();
    router.background = hanging::add;
    router.pass(ObserverDriver.REFRESH);
    router.driver.run();
    assertThat(router.transactionsOf(this::answersWhatItKnows)).isZero();
    assertThat(hanging).isEmpty();
    router.pass(Duration.ofHours(1));
    assertThat(router.transactionsOf(this::answersWhatItKnows)).isZero();
    assertThat(hanging).as("one trial in the background").hasSize(1);
  }

  @Test
  void when_the_store_hangs_then_the_first_caller_does_not_wait_for_its_timeout() {
    router.background = hanging::add;
    assertThat(router.transactionsOf(this::answersWhatItKnows)).isZero();
    assertThat(router.driver.isCurrent()).isFalse();
    Router.place(store, KEYS, CART, n1);
    hanging.forEach(Runnable::run);
    assertThat(router.driver.isCurrent()).isTrue();
    assertThat(node(router.actors.locate(CART))).isEqualTo("n1");
  }

  @Test
  void when_the_store_is_back_then_the_driver_recovers_without_a_lookup() {
    router.way.cut();
    answersWhatItKnows();
    router.way.heal();
    router.driver.run();
    assertThat(router.driver.isCurrent()).isTrue();
  }

  @Test
  void when_the_store_is_back_then_lookups_recover_without_the_driver() {
    router.way.cut();
    answersWhatItKnows();
    Router.place(store, KEYS, CART, n1);
    router.way.heal();
    router.pass(StoreOutage.TRIAL_INTERVAL);
    router.actors.locate(CART);
    assertThat(node(router.actors.locate(CART))).isEqualTo("n1");
    assertThat(router.driver.isCurrent()).isTrue();
  }

  @Test
  void when_a_host_is_known_to_be_gone_then_it_is_not_named_during_an_outage() {
    n2.driver().leave();
    ManualMember.pass(ManualMember.CONFIG.leaseDuration(), n1, n2);
    router.driver.run();
    router.way.cut();
    assertThat(router.actors.locate(CART)).isEmpty();
  }
}
