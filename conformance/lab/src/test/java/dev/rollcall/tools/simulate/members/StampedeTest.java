package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that only a crashed primary's ring neighbours try to mark it as failed, although all members monitor it. */
@Tag("slow")
class StampedeTest {
  private static final int MEMBERS = 300;
  private static final int ROUNDS = 3;
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration SLOW = SETTINGS.pollInterval().dividedBy(5);
  private static final Duration TICK = Duration.ofMillis(10);

  private final Map<String, Integer> tries = new HashMap<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private final MemoryStore shared = new MemoryStore();
  private final SlowFailureMarking store = new SlowFailureMarking(shared, SLOW, () -> time());
  private final Fleet fleet = new Fleet(shared, way -> store, CONFIG, SETTINGS, Fleet.Listener.SILENT, 1);

  private VirtualTime time() {
    return fleet.time();
  }

  private void start() {
    fleet.network().disableProbes();
    fleet.useMetrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        tries.merge(action, 1, Integer::sum);
      }
    });
    for (int i = 0; i < MEMBERS; i++) {
      fleet.add().start();
    }
    assertThat(fleet.passUntil(() -> fleet.members().stream().allMatch(
        m -> m.api().state() == NodeState.ACTIVE && m.process().view().size() == MEMBERS), LONG)).isPresent();
    fleet.time().pass(CONFIG.leaseDuration());
  }

  private FleetMember primaryAtAnyMoment() {
    fleet.time().pass(CONFIG.failureTimeout().plusNanos(random.nextLong(CONFIG.leaseDuration().toNanos())));
    tries.clear();
    return fleet.primary().orElseThrow();
  }

  private Duration succeed(FleetMember primary) {
    primary.crash();
    return fleet.passUntil(() -> fleet.primary().isPresent(), LONG).orElseThrow();
  }

  @Test
  void only_ring_neighbours_try_to_mark_a_crashed_primary_as_failed_even_if_the_transaction_is_slow() {
    start();
    for (int i = 0; i < ROUNDS; i++) {
      FleetMember primary = primaryAtAnyMoment();
      store.delayFailureOf(new Keys(Fleet.CLUSTER).heartbeat(primary.node()));
      succeed(primary);
      // The old primary is marked as failed only some time after the failover.
      fleet.time().pass(CONFIG.failureTimeout());
      assertThat(tries.get("MarkNodeFailed")).as("of round " + i + ": " + tries)
          .isBetween(1, 2 * CONFIG.successors());
      assertThat(tries.get("DetectFailure")).isLessThanOrEqualTo(2 * CONFIG.successors());
    }
  }

  @Test
  void failover_meets_its_time_bound_with_three_extra_polls_allowed_if_ring_neighbours_crash_too() {
    start();
    for (int i = 0; i < ROUNDS; i++) {
      assertThat(succeed(primaryAtAnyMoment())).isLessThanOrEqualTo(SETTINGS.failoverBound(CONFIG).plus(TICK));
    }
    FleetMember primary = primaryAtAnyMoment();
    List<FleetMember> ring = fleet.members().stream().filter(FleetMember::isRunning)
        .sorted((a, b) -> a.node().compareTo(b.node())).toList();
    int at = ring.indexOf(primary);
    for (int i = 1; i <= CONFIG.successors(); i++) {
      ring.get(Math.floorMod(at - i, ring.size())).crash();
    }
    Duration took = succeed(primary);
    assertThat(took).isLessThanOrEqualTo(
        SETTINGS.failoverBound(CONFIG).plus(SETTINGS.pollInterval().multipliedBy(3)).plus(TICK));
    assertThat(took).as("from its last heartbeat on, which was before it died")
        .isGreaterThan(CONFIG.leaseDuration().minus(SETTINGS.heartbeatInterval()));
  }
}
