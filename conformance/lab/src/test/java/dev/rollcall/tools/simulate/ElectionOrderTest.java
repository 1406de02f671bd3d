package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that 100 members try to replace the primary one at a time, each in its own time slot, even if store watches
 * fire one slot late.
 */
class ElectionOrderTest {
  private static final int MEMBERS = 100;
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration SLOT = SETTINGS.electionSlot();
  private static final Duration LONG = Duration.ofMinutes(2);
  /**
   * The maximum attempts to become primary in one failover: one by the winner, and one by each member whose time slot
   * begins before it learns of the winner.
   */
  private static final int MAX_ATTEMPTS = 3;

  private final List<String> elections = new ArrayList<>();
  private final MemoryStore store = new MemoryStore();
  private Fleet fleet;

  private void start(long seed) {
    fleet = new Fleet(store, shared -> new LateWatches(shared, SLOT, () -> fleet.time()), CONFIG, SETTINGS,
        Fleet.Listener.SILENT, seed);
    fleet.useMetrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        if (action.equals("ElectPrimary")) {
          elections.add(result);
        }
      }
    });
    for (int i = 0; i < MEMBERS; i++) {
      fleet.add().start();
    }
    assertThat(fleet.passUntil(() -> fleet.members().stream().allMatch(
        m -> m.driver().state() == NodeState.ACTIVE && m.process().view().size() == MEMBERS), LONG)).isPresent();
    fleet.time().pass(LONG);
    elections.clear();
  }

  /** Returns the other members in the order in which they would try to succeed this primary. */
  private List<FleetMember> successors(FleetMember primary) {
    long term = primary.process().primaryTerm();
    SortedSet<NodeId> rest = new TreeSet<>(primary.process().view().members());
    rest.remove(primary.node());
    List<NodeId> members = new ArrayList<>(rest);
    List<FleetMember> successors = new ArrayList<>();
    for (int turn = 0; turn < members.size(); turn++) {
      NodeId next = members.get((int) ((term + turn) % members.size()));
      successors.add(fleet.members().stream().filter(m -> m.node().equals(next)).findFirst().orElseThrow());
    }
    return successors;
  }

  private Duration awaitNext(FleetMember former) {
    return fleet.passUntil(() -> fleet.primary().filter(m -> m != former).isPresent(), LONG).orElseThrow();
  }

  private void assertFewTried() {
    fleet.time().pass(SLOT.multipliedBy(20));
    assertThat(elections).startsWith("performed").hasSizeLessThanOrEqualTo(MAX_ATTEMPTS);
    assertThat(elections.subList(1, elections.size())).allMatch("primary_exists"::equals);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void a_leaving_primary_is_replaced_by_the_member_next_in_line_and_few_others_attempt_the_election(long seed) {
    start(seed);
    FleetMember primary = fleet.primary().orElseThrow();
    FleetMember first = successors(primary).get(0);
    primary.driver().leave();
    awaitNext(primary);
    assertThat(fleet.primary()).contains(first);
    assertFewTried();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void a_crashed_primary_is_replaced_by_a_member_that_monitored_it_and_few_others_attempt_the_election(long seed) {
    start(seed);
    FleetMember primary = fleet.primary().orElseThrow();
    List<NodeId> ring = List.copyOf(primary.process().view().members());
    int at = ring.indexOf(primary.node());
    primary.crash();
    awaitNext(primary);
    int elected = ring.indexOf(fleet.primary().orElseThrow().node());
    assertThat(Math.floorMod(at - elected, MEMBERS)).isBetween(1, CONFIG.successors());
    assertFewTried();
  }

  @Test
  void the_order_in_which_members_try_to_become_primary_changes_with_each_term() {
    start(6);
    List<NodeId> primaries = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      FleetMember primary = fleet.primary().orElseThrow();
      FleetMember first = successors(primary).get(0);
      primary.driver().leave();
      awaitNext(primary);
      assertThat(fleet.primary()).contains(first);
      primaries.add(first.node());
      fleet.time().pass(LONG);
    }
    assertThat(primaries).doesNotHaveDuplicates();
  }

  @Test
  void each_paused_member_ahead_in_the_line_of_succession_delays_the_primary_election_by_one_time_slot() {
    start(7);
    FleetMember primary = fleet.primary().orElseThrow();
    List<FleetMember> successors = successors(primary);
    int gone = 3;
    // Pause the members next in line for primary. The others still have to wait for those members' time slots.
    successors.subList(0, gone).forEach(FleetMember::pause);
    primary.driver().leave();
    assertThat(fleet.passUntil(this::isVacant, LONG)).isPresent();
    Duration waited = awaitNext(primary);
    assertThat(fleet.primary()).contains(successors.get(gone));
    assertThat(waited).isBetween(SLOT.multipliedBy(gone), SLOT.multipliedBy(gone + 2));
    assertFewTried();
  }

  private boolean isVacant() {
    try (Transaction transaction = store.begin()) {
      return new Registry(transaction, new Keys(Fleet.CLUSTER)).primary().holder().isEmpty();
    }
  }
}
