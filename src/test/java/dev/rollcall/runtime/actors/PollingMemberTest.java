package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests members with {@code hostsActors(true)} and no factory, whose application polls. Runs in virtual time. */
class PollingMemberTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration STEP = Duration.ofMillis(100);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = polling("n1", link);
  private final ManualMember n2 = polling("n2", store);
  private final Actors actors = n1.driver().actors();
  private final Actors others = n2.driver().actors();

  private static ManualMember polling(String id, Store store) {
    return new ManualMember(id, store, NOPLogger.NOP_LOGGER,
        all -> Environments.withCode(all, code -> code.withActorFactory(Optional.empty())));
  }

  private Duration until(BooleanSupplier condition) {
    return ManualMember.timeUntil(condition, STEP, n1, n2);
  }

  @BeforeEach
  void n1_runs_a_placed_actor() {
    ManualMember.join(n1);
    n1.advanceUntilDone(actors.place(CART));
    ManualMember.timeUntil(() -> actors.runs(CART), STEP, n1);
    assertThat(actors.running()).containsExactly(entry(CART, 1L));
  }

  @Test
  void an_actor_is_handed_over_and_back_without_waiting_for_the_drain_timeout() {
    ManualMember.join(n1, n2);
    Fence first = actors.fence(CART).orElseThrow();

    actors.move(CART, n2.context().self());
    assertThat(until(() -> others.runs(CART))).isLessThan(ManualMember.SETTINGS.pollInterval());
    assertThat(actors.running()).isEmpty();
    assertThatThrownBy(() -> store.run(first::check)).isInstanceOf(StaleFenceException.class);

    CompletableFuture<Void> left = n2.driver().leave();
    assertThat(until(() -> left.isDone() && actors.runs(CART))).isLessThan(ManualMember.SETTINGS.pollInterval());
    assertThat(others.running()).isEmpty();
    assertThat(actors.running()).containsExactly(entry(CART, 3L));
  }

  @Test
  void an_actor_stops_when_the_lease_expires_and_runs_again_in_the_same_epoch() {
    Fence fence = actors.fence(CART).orElseThrow();

    link.cut();
    n1.advance(ManualMember.CONFIG.leaseDuration());
    assertThat(actors.running()).isEmpty();
    assertThat(actors.count()).isZero();
    assertThat(actors.fence(CART)).isEmpty();

    link.heal();
    ManualMember.timeUntil(() -> actors.runs(CART), STEP, n1);
    assertThat(actors.running()).containsExactly(entry(CART, 1L));
    assertThat(actors.count()).isOne();
    store.run(fence::check);
  }

  @Test
  void a_member_that_lost_an_actor_in_an_outage_regains_it_when_the_new_host_leaves() {
    ManualMember.join(n1, n2);

    link.cut();
    until(() -> others.runs(CART));
    link.heal();
    until(() -> n1.driver().health().isReady());
    assertThat(actors.running()).isEmpty();

    n2.driver().leave();
    until(() -> actors.runs(CART));
    assertThat(actors.running()).containsExactly(entry(CART, 3L));
  }
}
