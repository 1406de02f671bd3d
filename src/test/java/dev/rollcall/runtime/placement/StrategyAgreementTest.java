package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.count;
import static dev.rollcall.runtime.actors.Hosts.place;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StatedStrategy;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.actors.Hosts;
import dev.rollcall.store.StoreFixture;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.helpers.NOPLogger;

class StrategyAgreementTest {
  private static final Keys KEYS = new Keys("test");
  private static final int ACTORS = 12;
  /** Long enough for an idle host to compare the loads again, and to even them. */
  private static final Duration REBALANCING = LEASE.multipliedBy(10);
  private static final PlacementStrategy ZONES = LeastLoaded.acrossZones("zone");

  private final Hosts cluster = new Hosts();

  private ManualMember join(String id, PlacementStrategy strategy) {
    cluster.strategy = strategy;
    return cluster.join(id);
  }

  private ManualMember joinWithAllActors(PlacementStrategy strategy) {
    ManualMember first = join("n1", strategy);
    place(first, "shard", ACTORS);
    cluster.until(() -> count(first) == ACTORS);
    return first;
  }

  private Map<NodeId, StatedStrategy> stated() {
    return Kinds.STRATEGY.byNode(new Registry(cluster.store.snapshot(), KEYS));
  }

  static Stream<Arguments> differentStrategies() {
    PlacementStrategy custom = (candidates, loads) -> new LeastLoaded().choose(candidates, loads);
    return Stream.of(Arguments.of(new LeastLoaded(), ZONES), Arguments.of(ZONES, LeastLoaded.acrossZones("rack")),
        Arguments.of(ZONES, LeastLoaded.byCapacity("zone")), Arguments.of(new LeastLoaded(20), new LeastLoaded(30)),
        Arguments.of(new LeastLoaded(), custom), Arguments.of(custom, new LeastLoaded()));
  }

  @ParameterizedTest
  @MethodSource("differentStrategies")
  void rebalancing_pauses_until_the_hosts_have_the_same_strategy(PlacementStrategy own, PlacementStrategy other) {
    joinWithAllActors(own);
    ManualMember canary = join("n2", other);
    cluster.pass(REBALANCING);
    assertThat(cluster.stops()).isZero();

    cluster.leave(canary);
    ManualMember restarted = join("n2", own);
    cluster.pass(REBALANCING);

    assertThat(count(restarted)).isEqualTo(ACTORS / 2);
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "ACTIVATED"})
  void the_strategy_of_a_member_that_is_no_host_does_not_count(Hosting hosting) {
    joinWithAllActors(new LeastLoaded());
    ManualMember second = join("n2", new LeastLoaded());
    cluster.strategy = ZONES;
    cluster.join("gateway", hosting);

    cluster.pass(REBALANCING);

    assertThat(count(second)).isEqualTo(ACTORS / 2);
  }

  @Test
  void a_host_that_does_not_rebalance_does_not_count_although_its_earlier_process_did() {
    joinWithAllActors(new LeastLoaded());
    ManualMember earlier = join("n2", ZONES);
    cluster.until(() -> stated().size() == 2);
    cluster.leave(earlier);
    ManualMember passive = cluster.join(new ManualMember("n2", cluster.store, NOPLogger.NOP_LOGGER,
        all -> new MemberEnvironment(all.code().withPlacement(ZONES), all.executors(),
            all.options().withBalances(false))));

    cluster.pass(REBALANCING);

    assertThat(count(passive)).isEqualTo(ACTORS / 2);
  }

  @Test
  void a_host_states_its_strategy_again_after_it_has_rejoined() {
    joinWithAllActors(new LeastLoaded());
    ManualMember canary = join("n2", ZONES);
    cluster.until(() -> stated().size() == 2);
    cluster.leave(canary);
    cluster.join(canary);

    cluster.pass(REBALANCING);

    assertThat(cluster.stops()).isZero();
  }

  @Test
  void a_host_that_would_move_actors_restores_its_removed_strategy() {
    ManualMember first = joinWithAllActors(new LeastLoaded());
    join("n2", ZONES);
    cluster.until(() -> stated().size() == 2);
    StoreFixture.commit(cluster.store,
        transaction -> transaction.clear(KEYS.key(Kinds.STRATEGY, first.context().self())));

    cluster.pass(REBALANCING);

    assertThat(stated()).hasSize(2);
  }

  @Test
  void the_strategy_of_a_departed_host_is_removed() {
    ManualMember first = join("n1", ZONES);
    ManualMember second = join("n2", ZONES);
    cluster.until(() -> stated().size() == 2);
    cluster.leave(second);

    first.advance(Hosts.SETTINGS.forgetAfter().multipliedBy(5).dividedBy(4));

    assertThat(stated()).containsOnlyKeys(first.context().self());
  }
}
