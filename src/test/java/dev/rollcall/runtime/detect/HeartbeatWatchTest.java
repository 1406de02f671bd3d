package dev.rollcall.runtime.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.timing.WideWindow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many heartbeats a member monitors while some of its 200 peers die. */
class HeartbeatWatchTest {
  private static final Keys KEYS = new Keys("test");
  private static final int SUCCESSORS = ManualMember.CONFIG.successors();
  private static final Duration SECOND = Duration.ofSeconds(1);
  /** The number of seconds for which a member monitors additional nodes, for example after it has joined. */
  private static final int WIDENED_SECONDS = 21;
  /** The window grows by one for each node that the member suspects, and by one for each that has enough votes. */
  private static final int WINDOW_AFTER_TWO_DEATHS = WideWindow.INITIAL + 2 + 2;

  private final MemoryStore store = new MemoryStore();
  private final Map<NodeId, Long> living = new TreeMap<>();
  private final List<NodeId> others = IntStream.range(100, 300).mapToObj(i -> NodeId.of("n" + i)).toList();
  private final Map<NodeId, Long> incarnations = new TreeMap<>();
  private final HookedLink link = new HookedLink(store);
  private ManualMember member = new ManualMember("m", link);
  private long beat;

  private void joinWithDeadNodes(int dead) {
    othersStart();
    kill(0, dead);
    member.driver().join();
    passSeconds(2);
  }

  private void othersStart() {
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.requireFormat();
      starts(registry, others);
    });
  }

  private void starts(WritableRegistry registry, List<NodeId> nodes) {
    for (NodeId node : nodes) {
      long incarnation = registry.nextIncarnation();
      incarnations.put(node, incarnation);
      living.put(node, incarnation);
      registry.putRecord(node, new NodeRecord(NodeState.ACTIVE, incarnation, "", Optional.empty(), Tags.NONE));
      registry.putHeartbeat(node, new Heartbeat(incarnation, 1));
    }
    registry.installView();
  }

  private void kill(int from, int to) {
    others.subList(from, to).forEach(living::remove);
  }

  /** Advances time while live nodes send heartbeats, and returns the peak number of watched nodes. */
  private int passSeconds(int seconds) {
    int peak = 0;
    for (int i = 0; i < seconds; i++) {
      beat++;
      StoreFixture.commit(store, transaction -> living.forEach((node, incarnation) -> Registry
          .writable(transaction, KEYS).putHeartbeat(node, new Heartbeat(incarnation, 1 + beat))));
      member.advance(SECOND);
      peak = Math.max(peak, watched());
    }
    return peak;
  }

  private int watched() {
    return (int) incarnations.entrySet().stream()
        .filter(node -> member.driver().process().history().timeout(node.getKey(), node.getValue()).isPresent())
        .count();
  }

  @Test
  void a_new_member_monitors_many_nodes_at_first_and_later_only_the_next_few_nodes_on_the_ring() {
    joinWithDeadNodes(0);
    assertThat(watched()).isEqualTo(WideWindow.INITIAL);
    passSeconds(WIDENED_SECONDS - 5);
    assertThat(watched()).isEqualTo(WideWindow.INITIAL);
    passSeconds(8);
    assertThat(watched()).isEqualTo(SUCCESSORS);
    assertThat(passSeconds(60)).isEqualTo(SUCCESSORS);
  }

  @Test
  @Tag("slow")
  void a_member_temporarily_monitors_all_nodes_if_most_of_its_monitored_nodes_send_no_heartbeats() {
    joinWithDeadNodes(60);
    passSeconds(5);
    assertThat(watched()).isEqualTo(others.size());
    passSeconds(60);
    assertThat(watched()).isEqualTo(SUCCESSORS);
    kill(60, 62);
    assertThat(passSeconds(25)).isEqualTo(WINDOW_AFTER_TWO_DEATHS);
  }

  @Test
  void a_new_member_does_not_extend_monitoring_if_exactly_three_quarters_of_its_monitored_nodes_are_dead() {
    joinWithDeadNodes(WideWindow.INITIAL * 3 / 4);
    assertThat(passSeconds(10)).isEqualTo(WideWindow.INITIAL);
  }

  @Test
  void a_member_does_not_monitor_more_nodes_when_new_nodes_join_right_after_it_on_the_ring() {
    joinWithDeadNodes(0);
    passSeconds(40);
    StoreFixture.commit(store, transaction -> starts(Registry.writable(transaction, KEYS),
        IntStream.range(0, SUCCESSORS).mapToObj(i -> NodeId.of("m" + i)).toList()));
    assertThat(passSeconds(10)).isEqualTo(SUCCESSORS);
  }

  @Test
  @Tag("slow")
  void a_member_keeps_monitoring_only_a_few_nodes_when_nodes_die_one_at_a_time() {
    joinWithDeadNodes(0);
    passSeconds(40);
    kill(0, 1);
    assertThat(passSeconds(60)).isLessThanOrEqualTo(SUCCESSORS + 1);
    kill(1, 2);
    assertThat(passSeconds(60)).isLessThanOrEqualTo(SUCCESSORS + 1);
    assertThat(member.listener().events()).contains("failed n100", "failed n101");
  }

  @Test
  void a_member_temporarily_monitors_more_nodes_when_half_of_its_monitored_nodes_die_together() {
    joinWithDeadNodes(0);
    passSeconds(40);
    kill(0, 2);
    for (int i = 0; i < 25 && !member.listener().events().contains("suspected n100"); i++) {
      passSeconds(1);
    }
    assertThat(watched()).as("besides the dead, and at once").isEqualTo(WideWindow.INITIAL + 2);
    passSeconds(WIDENED_SECONDS + 5);
    assertThat(watched()).isEqualTo(SUCCESSORS);
  }

  @Test
  void a_member_monitors_more_nodes_when_other_members_mark_half_of_its_monitored_nodes_as_failed() {
    joinWithDeadNodes(0);
    passSeconds(40);
    kill(0, 2);
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      others.subList(0, 2).forEach(registry::fail);
      registry.installView();
    });
    assertThat(passSeconds(5)).isEqualTo(WideWindow.INITIAL);
  }

  @Test
  @Tag("slow")
  void rapid_polls_after_conflicts_do_not_make_live_nodes_look_silent() {
    joinWithDeadNodes(0);
    passSeconds(40);
    AtomicInteger conflicts = new AtomicInteger();
    Bytes record = KEYS.node(others.get(0));
    link.onCall(call -> {
      if (call.isWriteOf(record) && conflicts.getAndIncrement() < 5) {
        StoreFixture.commit(store, transaction -> transaction.set(record, transaction.get(record)));
      }
    });
    kill(0, 2);
    assertThat(passSeconds(25)).isEqualTo(WINDOW_AFTER_TWO_DEATHS);
    assertThat(conflicts).hasValueGreaterThan(5);
  }

  @ParameterizedTest
  @CsvSource({"4,64", "3,4"})
  @Tag("slow")
  void the_required_number_of_failure_votes_decides_whether_a_single_death_extends_monitoring(
      int votes, int watched) {
    member = new ManualMember("m", store, ManualMember.CONFIG.withVotes(votes));
    joinWithDeadNodes(0);
    passSeconds(40);
    kill(0, 1);
    assertThat(passSeconds(25)).isEqualTo(watched + 1);
  }

  @Test
  void a_member_monitors_the_heartbeats_of_more_nodes_when_it_cannot_reach_a_quorum() {
    SwitchedProbes probes = new SwitchedProbes();
    member = new ManualMember("m", store, ManualMember.SETTINGS, probes);
    joinWithDeadNodes(0);
    assertThat(passSeconds(60)).isEqualTo(WideWindow.INITIAL);
    assertThat(watched()).isEqualTo(SUCCESSORS);
    probes.cutFrom(others.stream().map(NodeId::value).toArray(String[]::new));
    assertThat(passSeconds(8)).isEqualTo(WideWindow.INITIAL);
  }

  /** A node that does not answer probes may have died while no member was monitoring its heartbeats. */
  @Test
  @Tag("slow")
  void a_candidate_for_primary_starts_monitoring_more_nodes_without_waiting_for_answers_to_its_probes() {
    SwitchedProbes probes = new SwitchedProbes();
    probes.reportOnlyProbedPeers();
    member = new ManualMember("m", store, ManualMember.SETTINGS, probes);
    othersStart();
    primary(record -> record.elect(new PrimaryRecord.Holder(others.get(0), incarnations.get(others.get(0)), 0)));
    member.driver().join();
    passSeconds(42);
    assertThat(watched()).isEqualTo(SUCCESSORS);
    probes.holdAnswers();
    primary(PrimaryRecord::vacated);
    assertThat(passSeconds(8)).isEqualTo(WideWindow.INITIAL);
  }

  private void primary(UnaryOperator<PrimaryRecord> change) {
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putPrimary(change.apply(registry.primary()));
    });
  }
}
