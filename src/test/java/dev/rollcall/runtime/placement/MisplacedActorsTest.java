package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.count;
import static dev.rollcall.runtime.actors.Hosts.place;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.actors.Hosts;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that rebalancing reaches a deterministic strategy's placement, and comes to rest under other strategies. */
@Tag("slow")
class MisplacedActorsTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final Hosts cluster = new Hosts();
  private PlacementStrategy strategy = new LeastLoaded();

  private static PlacementStrategy each(BiFunction<MigrationCandidate, Set<NodeId>, NodeId> choice) {
    return (candidates, loads) -> candidates.stream()
        .collect(Collectors.toMap(MigrationCandidate::actor, candidate -> choice.apply(candidate, loads.keySet())));
  }

  /** Sends the matching actors to the other one of two nodes. */
  private static PlacementStrategy sendsAway(Predicate<ActorId> matches) {
    return each((candidate, nodes) -> matches.test(candidate.actor()) == candidate.from().node().equals(N1) ? N2 : N1);
  }

  private static NodeId home(ActorId actor, Set<NodeId> nodes) {
    return Collections.max(nodes,
        Comparator.comparing(node -> UUID.nameUUIDFromBytes((actor + "/" + node).getBytes(UTF_8))));
  }

  private void twoHostsWith(int actors) {
    twoHostsWith(actors, (candidates, loads) -> strategy.choose(candidates, loads));
  }

  private void twoHostsWith(int actors, PlacementStrategy ofBoth) {
    cluster.strategy = ofBoth;
    cluster.join("n1");
    place(cluster.join("n2"), "shard", actors);
    cluster.until(() -> cluster.running() == actors);
  }

  private long movesWithin(int leases) {
    long before = cluster.stops();
    cluster.pass(LEASE.multipliedBy(leases));
    return cluster.stops() - before;
  }

  @Test
  void a_tenth_node_gets_exactly_the_actors_that_a_hash_assigns_to_it() {
    cluster.strategy = each((candidate, nodes) -> home(candidate.actor(), nodes));
    IntStream.range(0, 9).forEach(i -> cluster.join("n" + i));
    place(cluster.members.get(0), "shard-", 1_000);
    cluster.until(() -> cluster.running() == 1_000);
    ManualMember added = cluster.join("n9");

    assertThat(movesWithin(10)).isEqualTo(99);

    Set<NodeId> nodes = added.driver().process().view().members();
    for (ManualMember member : cluster.members) {
      assertThat(member.driver().actors().running().keySet())
          .allMatch(actor -> home(actor, nodes).equals(member.context().self()));
    }
    assertThat(count(added)).isEqualTo(99);
  }

  @Test
  void an_actor_whose_home_depends_on_the_number_of_hosts_follows_each_change() {
    twoHostsWith(200);
    ActorId actor = cluster.members.get(0).driver().actors().running().lastKey();
    strategy = (candidates, loads) -> Map.of(actor, loads.size() == 2 ? N1 : N2);

    for (int i = 0; i < 2; i++) {
      ManualMember added = cluster.join("n3");
      assertThat(movesWithin(10)).isEqualTo(1);
      cluster.leave(added);
      assertThat(movesWithin(10)).isEqualTo(1);
    }
  }

  @Test
  void disputed_actors_that_collect_on_two_of_many_hosts_come_to_rest() {
    cluster.strategy = (candidates, loads) -> strategy.choose(candidates, loads);
    IntStream.range(0, 8).forEach(i -> cluster.join("n" + i));
    place(cluster.members.get(0), "shard", 320);
    cluster.until(() -> cluster.running() == 320);
    // One in ten, so that no sample shows an overload at first.
    Set<ActorId> disputed = cluster.members.stream()
        .map(member -> List.copyOf(member.driver().actors().running().keySet()))
        .flatMap(own -> IntStream.range(0, 4).mapToObj(i -> own.get(10 * i))).collect(Collectors.toSet());
    strategy = each((candidate, nodes) -> {
      NodeId here = candidate.from().node();
      NodeId other = here.equals(N1) ? N2 : N1;
      return disputed.contains(candidate.actor()) ? other : here;
    });

    assertThat(movesWithin(100)).isPositive();
    assertThat(movesWithin(30)).isZero();
  }

  @Test
  void a_strategy_that_all_members_switch_back_and_forth_is_followed_each_time() {
    twoHostsWith(20);

    for (int i = 0; i < 12; i++) {
      ManualMember target = cluster.members.get(i % 2);
      strategy = each((candidate, nodes) -> target.context().self());
      cluster.pass(LEASE.multipliedBy(20));
      assertThat(count(target)).isEqualTo(20);
    }
  }

  @Test
  void a_strategy_that_drains_the_hosts_in_turn_empties_each() {
    twoHostsWith(24);

    for (int i = 0; i < 16; i++) {
      ManualMember drained = cluster.members.get(i % 2);
      NodeId other = i % 2 == 0 ? N2 : N1;
      strategy = each((candidate, nodes) -> other);
      cluster.until(() -> count(drained) == 0);
      strategy = new LeastLoaded();
      cluster.pass(LEASE.multipliedBy(12));
    }
  }

  @Test
  void a_single_actor_follows_a_change_of_the_strategy_without_a_change_of_the_membership() {
    twoHostsWith(600);
    assertThat(movesWithin(10)).isZero();
    ActorId actor = cluster.members.get(0).driver().actors().running().lastKey();

    strategy = (candidates, loads) -> Map.of(actor, N2);

    assertThat(movesWithin(10)).isEqualTo(1);
    assertThat(cluster.members.get(1).driver().actors().runs(actor)).isTrue();
  }

  @Test
  void a_strategy_that_sends_a_few_random_actors_away_moves_none() {
    twoHostsWith(800);
    Random random = new Random(1);
    strategy = sendsAway(actor -> random.nextInt(20) == 0);

    assertThat(movesWithin(30)).isZero();
  }

  @Test
  void a_strategy_that_sends_actors_away_in_turn_moves_none() {
    twoHostsWith(200);
    AtomicInteger turn = new AtomicInteger();
    strategy = sendsAway(actor -> turn.incrementAndGet() % 10 == 0);

    assertThat(movesWithin(30)).isZero();
  }

  @Test
  void a_strategy_that_breaks_ties_of_load_against_the_current_host_moves_none() {
    twoHostsWith(201);
    strategy = (candidates, loads) -> {
      ActorHost other = new ActorHost(candidates.get(0).from().node().equals(N1) ? N2 : N1, ActorHost.RELEASED);
      return new LeastLoaded()
          .choose(candidates.stream().map(each -> new MigrationCandidate(each.actor(), other)).toList(), loads);
    };

    assertThat(movesWithin(30)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 34})
  void a_strategy_that_fills_the_fullest_node_first_moves_none(int actors) {
    strategy = new Packing(20);
    twoHostsWith(actors);

    assertThat(movesWithin(30)).isZero();
  }

  static Stream<Named<PlacementStrategy>> restlessStrategies() {
    Random random = new Random(1);
    AtomicInteger turn = new AtomicInteger();
    return Stream.of(Named.of("packing, with both nodes nearly full", new Packing(20)),
        Named.of("random", each((candidate, nodes) -> random.nextBoolean() ? N1 : N2)),
        Named.of("round robin", each((candidate, nodes) -> turn.incrementAndGet() % 2 == 0 ? N1 : N2)),
        Named.of("never here", sendsAway(actor -> true)));
  }

  /** Each of the two members moves an actor at most three times for an overload, and once after a search. */
  @ParameterizedTest
  @MethodSource("restlessStrategies")
  void a_strategy_that_keeps_showing_an_overload_comes_to_rest(PlacementStrategy restless) {
    twoHostsWith(36);
    strategy = (candidates, loads) -> Map.of();
    assertThat(movesWithin(10)).isZero();
    strategy = restless;

    assertThat(movesWithin(150)).isBetween(1L, 36L * 2 * 4);
    assertThat(movesWithin(30)).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void actors_make_room_each_time_that_others_arrive(boolean isCustom) {
    PlacementStrategy builtIn = strategy;
    twoHostsWith(8, isCustom ? (candidates, loads) -> builtIn.choose(candidates, loads) : builtIn);

    for (int i = 0; i < 10; i++) {
      Actors crowded = cluster.members.get(i % 2).driver().actors();
      List<ActorId> visitors = IntStream.range(0, 10).mapToObj(each -> ActorId.of("visitor" + each)).toList();
      visitors.forEach(crowded::activate);
      cluster.pass(LEASE.multipliedBy(8));
      assertThat(crowded.count()).isEqualTo(visitors.size());
      visitors.forEach(crowded::deactivate);
      cluster.pass(LEASE.multipliedBy(8));
    }
  }

  /** Together, the six actors are a fifth of a sample, which would count as an overload wherever they are. */
  @Test
  void members_that_disagree_about_some_actors_stop_moving_them() {
    twoHostsWith(200);
    cluster.members.get(0).setRandom(0);
    cluster.members.get(1).setRandom(0.015);
    Map<NodeId, List<MigrationCandidate>> samples = new HashMap<>();
    strategy = (candidates, loads) -> {
      samples.putIfAbsent(candidates.get(0).from().node(), candidates);
      return Map.of();
    };
    cluster.until(() -> samples.size() == 2);
    Set<ActorId> disputed = samples.values().stream().flatMap(sample -> sample.subList(2, 5).stream())
        .map(MigrationCandidate::actor).collect(Collectors.toSet());
    strategy = sendsAway(disputed::contains);

    assertThat(movesWithin(30)).isBetween(6L, 24L);
    assertThat(movesWithin(30)).isZero();
  }
}
