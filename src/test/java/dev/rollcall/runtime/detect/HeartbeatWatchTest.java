package dev.rollcall.runtime.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many of the other 200 nodes a member watches, where some of them die. */
class HeartbeatWatchTest {
  private static final Keys KEYS = new Keys("test");
  private static final int FEW = ManualMember.CONFIG.successors();
  private static final Duration SECOND = Duration.ofSeconds(1);
  /** It watches many nodes for so long. */
  private static final int RECENT = 21;

  private final MemoryStore store = new MemoryStore();
  private final Map<NodeId, Long> living = new TreeMap<>();
  private final List<NodeId> others = IntStream.range(100, 300).mapToObj(i -> NodeId.of("n" + i)).toList();
  private final Map<NodeId, Long> incarnations = new TreeMap<>();
  private final HookedLink way = new HookedLink(store);
  private ManualMember member = new ManualMember("m", way);
  private long beat;

  private void joins(int dead) {
    othersStart();
    dies(0, dead);
    member.driver().join();
    passes(2);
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
      registry.putRecord(node, new NodeRecord(NodeState.ACTIVE, incarnation, ""));
      registry.putHeartbeat(node, new Heartbeat(incarnation, 1));
    }
    registry.installView();
  }

  private void dies(int from, int to) {
    others.subList(from, to).forEach(living::remove);
  }

  /** Returns the most nodes that it watched meanwhile. */
  private int passes(int seconds) {
    int most = 0;
    for (int i = 0; i < seconds; i++) {
      beat++;
      StoreFixture.commit(store, transaction -> living.forEach((node, incarnation) -> Registry
          .writable(transaction, KEYS).putHeartbeat(node, new Heartbeat(incarnation, 1 + beat))));
      member.pass(SECOND);
      most = Math.max(most, watched());
    }
    return most;
  }

  private int watched() {
    return (int) incarnations.entrySet().stream()
        .filter(node -> member.driver().process().history().timeout(node.getKey(), node.getValue()).isPresent())
        .count();
  }

  @Test
  void when_it_has_just_joined_then_it_watches_many_for_a_while_and_then_few() {
    joins(0);
    assertThat(watched()).isEqualTo(MemberSettings.MANY_WATCHED);
    passes(RECENT - 5);
    assertThat(watched()).isEqualTo(MemberSettings.MANY_WATCHED);
    passes(8);
    assertThat(watched()).isEqualTo(FEW);
    assertThat(passes(60)).isEqualTo(FEW);
  }

  @Test
  void when_most_of_many_send_no_heartbeats_then_it_soon_watches_all_but_next_time_only_many() {
    joins(60);
    passes(5);
    assertThat(watched()).isEqualTo(others.size());
    passes(60);
    assertThat(watched()).isEqualTo(FEW);
    dies(60, 62);
    assertThat(passes(25)).isEqualTo(MemberSettings.MANY_WATCHED + 2);
  }

  @Test
  void when_three_quarters_of_many_send_no_heartbeats_then_it_watches_no_more() {
    joins(MemberSettings.MANY_WATCHED * 3 / 4);
    assertThat(passes(10)).isEqualTo(MemberSettings.MANY_WATCHED);
  }

  @Test
  void when_nodes_join_next_to_it_then_it_watches_few() {
    joins(0);
    passes(40);
    StoreFixture.commit(store, transaction -> starts(Registry.writable(transaction, KEYS),
        IntStream.range(0, FEW).mapToObj(i -> NodeId.of("m" + i)).toList()));
    assertThat(passes(10)).isEqualTo(FEW);
  }

  @Test
  void when_one_dies_after_another_then_it_watches_few() {
    joins(0);
    passes(40);
    dies(0, 1);
    assertThat(passes(60)).isLessThanOrEqualTo(FEW + 1);
    dies(1, 2);
    assertThat(passes(60)).isLessThanOrEqualTo(FEW + 1);
    assertThat(member.listener().events()).contains("failed n100", "failed n101");
  }

  @Test
  void when_half_of_its_window_dies_together_then_it_watches_many_for_a_while() {
    joins(0);
    passes(40);
    dies(0, 2);
    for (int i = 0; i < 25 && !member.listener().events().contains("suspected n100"); i++) {
      passes(1);
    }
    assertThat(watched()).as("besides the dead, and at once").isEqualTo(MemberSettings.MANY_WATCHED + 2);
    passes(RECENT + 5);
    assertThat(watched()).isEqualTo(FEW);
  }

  /** Others have failed them before this member found them silent. */
  @Test
  void when_half_of_its_window_is_failed_by_others_then_it_watches_many_for_a_while() {
    joins(0);
    passes(40);
    dies(0, 2);
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      others.subList(0, 2).forEach(registry::fail);
      registry.installView();
    });
    assertThat(passes(5)).isEqualTo(MemberSettings.MANY_WATCHED);
  }

  @Test
  void when_it_polls_again_at_once_then_it_does_not_take_the_living_for_dead() {
    joins(0);
    passes(40);
    AtomicInteger conflicts = new AtomicInteger();
    Bytes record = KEYS.node(others.get(0));
    way.onCall(call -> {
      if (call.isWriteOf(record) && conflicts.getAndIncrement() < 5) {
        StoreFixture.commit(store, transaction -> transaction.set(record, transaction.get(record)));
      }
    });
    dies(0, 2);
    assertThat(passes(25)).isEqualTo(MemberSettings.MANY_WATCHED + 2);
    assertThat(conflicts).hasValueGreaterThan(5);
  }

  @ParameterizedTest
  @CsvSource({"4,64", "3,4"})
  void when_a_node_has_died_then_the_votes_decide_how_many_nodes_it_watches(int votes, int watched) {
    member = new ManualMember("m", store, ManualMember.CONFIG.withVotes(votes));
    joins(0);
    passes(40);
    dies(0, 1);
    assertThat(passes(25)).isEqualTo(watched + 1);
  }

  @Test
  void when_it_reaches_too_few_for_a_quorum_then_it_watches_many() {
    SwitchedProbes links = new SwitchedProbes();
    member = new ManualMember("m", store, ManualMember.SETTINGS, links);
    joins(0);
    assertThat(passes(60)).isEqualTo(MemberSettings.MANY_WATCHED);
    assertThat(watched()).isEqualTo(FEW);
    links.cutFrom(others.stream().map(NodeId::value).toArray(String[]::new));
    assertThat(passes(8)).isEqualTo(MemberSettings.MANY_WATCHED);
  }

  /** Nodes that do not answer may be dead, and no member may watch them. */
  @Test
  void when_it_is_a_candidate_then_it_watches_many_before_it_knows_who_answers() {
    SwitchedProbes links = new SwitchedProbes();
    links.knowOnlyTheProbed();
    member = new ManualMember("m", store, ManualMember.SETTINGS, links);
    othersStart();
    primary(record -> record.elect(new PrimaryRecord.Holder(others.get(0), incarnations.get(others.get(0)), 0)));
    member.driver().join();
    passes(42);
    assertThat(watched()).isEqualTo(FEW);
    links.holdAnswers();
    primary(PrimaryRecord::vacated);
    assertThat(passes(8)).isEqualTo(MemberSettings.MANY_WATCHED);
  }

  private void primary(UnaryOperator<PrimaryRecord> change) {
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, KEYS);
      registry.putPrimary(change.apply(registry.primary()));
    });
  }
}
