package dev.rollcall.tools.simulate.members;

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
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that 100 members take turns trying to replace the primary. Each member must use its own time slot, even if
 * store watches fire one slot late.
 */
@Tag("slow")
class ElectionOrderTest {
  private static final int MEMBERS = 100;
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration SLOT = SETTINGS.electionSlot();
  private static final Duration LONG = Duration.ofMinutes(2);
  /**
   * The maximum number of election attempts in one failover. Besides the winner, a member makes an attempt if its time
   * slot begins before it sees the result.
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
        m -> m.api().state() == NodeState.ACTIVE && m.process().view().size() == MEMBERS), LONG)).isPresent();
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
  void the_next_member_in_line_replaces_a_leaving_primary_with_little_contention(long seed) {
    start(seed);
    FleetMember primary = fleet.primary().orElseThrow();
    FleetMember first = successors(primary).get(0);
    primary.api().leave();
    awaitNext(primary);
    assertThat(fleet.primary()).contains(first);
    assertFewTried();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void a_crashed_primary_is_replaced_by_one_of_its_monitors_with_little_contention(long seed) {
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
      primary.api().leave();
      awaitNext(primary);
      assertThat(fleet.primary()).contains(first);
      primaries.add(first.node());
      fleet.time().pass(LONG);
    }
    assertThat(primaries).doesNotHaveDuplicates();
  }

  @Test
  void the_primary_election_is_delayed_by_one_time_slot_for_each_paused_successor() {
    start(7);
    FleetMember primary = fleet.primary().orElseThrow();
    List<FleetMember> successors = successors(primary);
    int gone = 3;
    // Pause the first successors of the primary. The other members must still wait for the unused time slots.
    successors.subList(0, gone).forEach(FleetMember::pause);
    primary.api().leave();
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
