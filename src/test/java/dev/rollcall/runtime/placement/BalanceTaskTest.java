package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.Tags;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalanceTaskTest {
  /** Chooses as the default does, but agrees with other custom strategies, so that rebalancing does not pause. */
  private static final PlacementStrategy CUSTOM = (candidates, loads) -> new LeastLoaded().choose(candidates, loads);
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final ManualMember[] members =
      IntStream.rangeClosed(1, 4).mapToObj(i -> new ManualMember("n" + i, store)).toArray(ManualMember[]::new);

  /** Makes the first member leave and rejoin, so that all its actors move to the others. */
  private void restartFirst() {
    members[0].driver().leave();
    ManualMember.advance(LEASE, members);
    assertThat(members[0].driver().actors().count()).isZero();
    members[0].driver().join();
    ManualMember.advance(LEASE, members);
  }

  private void activate(ManualMember at, int from, int to) {
    IntStream.range(from, to).forEach(i -> at.driver().actors().activate(ActorId.of("a" + i)).join());
  }

  private IntSummaryStatistics loads() {
    return Stream.of(members).mapToInt(member -> member.driver().actors().count()).summaryStatistics();
  }

  @ParameterizedTest
  @CsvSource({"400, 10", "6, 1", "3, 1", "41, 2"})
  @Tag("slow")
  void rebalancing_gives_a_rejoined_node_its_share_of_actors_within_a_minute(int actors, int difference) {
    ManualMember.join(members);
    for (int i = 0; i < members.length; i++) {
      members[i].setRandom(i / 4.0);
      activate(members[i], actors * i / 4, actors * (i + 1) / 4);
    }
    restartFirst();
    ManualMember.advance(Duration.ofMinutes(1), members);
    IntSummaryStatistics even = loads();
    assertThat(even.getSum()).isEqualTo(actors);
    assertThat(even.getMax() - even.getMin()).isLessThanOrEqualTo(difference);
    int eventCount = Stream.of(members).mapToInt(member -> member.listener().events().size()).sum();
    ManualMember.advance(LEASE.multipliedBy(20), members);
    assertThat(Stream.of(members).mapToInt(member -> member.listener().events().size()).sum()).as("no further moves")
        .isEqualTo(eventCount);
  }

  @Test
  void no_actor_is_rebalanced_right_after_a_view_change() {
    ManualMember.join(members);
    activate(members[0], 0, 40);
    restartFirst();
    int before = loads().getMax();
    ManualMember.advance(LEASE.dividedBy(2), members);
    assertThat(loads().getMax()).isEqualTo(before);
    assertThat(members[0].driver().actors().count()).isZero();
  }

  @Test
  void explicitly_activated_actors_are_not_rebalanced() {
    ManualMember.join(members);
    activate(members[1], 0, 40);
    ManualMember.advance(LEASE.multipliedBy(20), members);
    assertThat(members[1].driver().actors().count()).isEqualTo(40);
    Actors others = members[2].driver().actors();
    assertThat(others.count()).isZero();
    assertThat(Arrays.stream(members).flatMap(member -> member.listener().events().stream()))
        .noneMatch(event -> event.startsWith("deactivated"));
  }

  @Test
  void an_explicitly_activated_actor_stays_exempt_from_rebalancing_if_reactivating_it_fails_in_an_outage() {
    HookedLink link = new HookedLink(store);
    members[1] = new ManualMember("n2", link);
    ManualMember.join(members);
    activate(members[1], 0, 40);
    link.cut();
    for (int i = 0; i < 40; i++) {
      assertThat(members[1].driver().actors().activate(ActorId.of("a" + i))).isCompletedExceptionally();
    }
    link.heal();
    ManualMember.advance(LEASE.multipliedBy(20), members);
    assertThat(members[1].driver().actors().count()).isEqualTo(40);
  }

  @Test
  void rebalancing_moves_the_other_actors_if_the_strategy_returns_no_target_for_some() {
    PlacementStrategy declining = (candidates, loads) -> {
      Map<ActorId, NodeId> chosen = new HashMap<>(new LeastLoaded().choose(candidates, loads));
      chosen.replaceAll((actor, node) -> actor.value().endsWith("0") ? null : node);
      return chosen;
    };
    members[0] = new ManualMember("n1", store, Runnable::run, Runnable::run, Runnable::run, CUSTOM);
    members[1] = new ManualMember("n2", store, Runnable::run, Runnable::run, Runnable::run, declining);
    ManualMember.join(members);
    activate(members[0], 0, 40);
    members[0].driver().actors();
    members[2].driver().leave();
    members[3].driver().leave();
    ManualMember.advance(LEASE, members);
    restartFirst();
    assertThat(members[1].driver().actors().count()).isEqualTo(40);
    ManualMember.advance(Duration.ofMinutes(1), members);
    assertThat(members[0].driver().actors().count()).isBetween(15, 25);
  }

  @Test
  void actors_that_are_explicitly_activated_while_the_strategy_runs_are_not_rebalanced() {
    AtomicBoolean activates = new AtomicBoolean();
    members[0] = new ManualMember("n1", store, Runnable::run, Runnable::run, Runnable::run, CUSTOM);
    members[1] = new ManualMember("n2", store, Runnable::run, Runnable::run, Runnable::run, (candidates, loads) -> {
      if (activates.get()) {
        candidates.forEach(candidate -> members[1].driver().actors().activate(candidate.actor()).join());
      }
      return new LeastLoaded().choose(candidates, loads);
    });
    ManualMember[] two = Arrays.copyOf(members, 2);
    ManualMember.join(two);
    activate(two[0], 0, 40);
    two[0].driver().leave();
    ManualMember.advance(LEASE, two);
    activates.set(true);
    two[0].driver().join();
    ManualMember.advance(LEASE.multipliedBy(20), two);
    assertThat(two[1].driver().actors().count()).isEqualTo(40);
  }

  @Test
  void rebalancing_moves_no_actors_off_a_host_whose_stored_actor_count_is_damaged() {
    ManualMember[] two = Arrays.copyOf(members, 2);
    ManualMember.join(two);
    activate(two[0], 0, 40);
    two[0].driver().leave();
    ManualMember.advance(LEASE, two);
    two[0].driver().join();
    ActorHost host = new ActorHost(two[1].context().self(), two[1].driver().process().incarnation());
    StoreFixture.commit(store,
        transaction -> transaction.set(two[1].context().keys().actors().host(host), Bytes.of((byte) 9)));
    ManualMember.advance(LEASE.multipliedBy(20), two);
    assertThat(two[1].driver().actors().count()).isEqualTo(40);
  }

  /** Each rebalancing round compares only a sample of the nodes, in which a zone may be underrepresented. */
  @Test
  @Tag("slow")
  void a_large_cluster_with_zones_is_rebalanced_only_when_a_node_is_underloaded() {
    Random random = new Random(1);
    PlacementStrategy zones = new PlacementStrategy() {
      @Override
      public Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
        return LeastLoaded.acrossZones("zone").chooseAmong(candidates, loads.entrySet().stream()
            .map(load -> new NodeLoad(load.getKey(), load.getValue(),
                Tags.NONE.with("zone", load.getKey().value().substring(0, 1))))
            .toList());
      }
    };
    ManualMember[] many = IntStream.range(0, 90)
        .mapToObj(
            i -> new ManualMember("abc".charAt(i / 30) + "" + i, store, Runnable::run, Runnable::run, Runnable::run,
                zones))
        .toArray(ManualMember[]::new);
    for (ManualMember member : many) {
      member.setRandom(random.nextDouble());
      member.driver().join();
    }
    ManualMember.advance(LEASE.multipliedBy(2), many);
    IntStream.range(0, 900).forEach(i -> many[0].driver().actors().place(ActorId.of("a" + i)).join());
    ManualMember.advance(LEASE.multipliedBy(20), many);
    assertThat(Stream.of(many).mapToInt(member -> member.driver().actors().count())).containsOnly(10);
    assertThat(Stream.of(many).flatMap(member -> member.listener().events().stream()))
        .noneMatch(event -> event.startsWith("deactivated"));
    many[0].driver().leave();
    ManualMember.advance(LEASE, many);
    many[0].driver().join();
    ManualMember.advance(LEASE.multipliedBy(40), many);
    assertThat(Stream.of(many).mapToInt(member -> member.driver().actors().count()))
        .allMatch(count -> count >= 8 && count <= 12);
  }
}
