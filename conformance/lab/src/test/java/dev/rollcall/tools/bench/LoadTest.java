package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the load benchmark's operation counts, not its timings. */
@Tag("realtime")
class LoadTest {
  private static final int NODES = 5;
  private static final int SUCCESSORS = 2;

  /** Gives a heartbeat interval of 0.75 s, so that each node runs twice in 1.5 s. */
  private static final MembershipConfig CONFIG =
      new MembershipConfig(Duration.ofSeconds(3), Duration.ofSeconds(5), 0.01, Duration.ofSeconds(3), 1, SUCCESSORS);

  private static final List<String> PROGRESS = new ArrayList<>();
  private static Load.Result result;

  @BeforeAll
  static void measurePacedCluster() {
    result = load(new MemoryStore(), true, PROGRESS::add);
  }

  private static Load.Result load(Store store, boolean paced, Consumer<String> progress) {
    Duration time = paced ? Duration.ofMillis(1_500) : Duration.ofMillis(20);
    return new Load(store, new Load.Options(CONFIG, 2, time, paced, 7), progress).run(NODES);
  }

  @Test
  void every_node_joins_reads_the_view_and_sends_heartbeats() {
    assertThat(result.rows()).extracting(Load.Row::name)
        .containsExactly("join", "view read", "heartbeat", "poll", "one key for all");
    // The first node joins with one commit, and every other node with two.
    assertThat(result.joins().counts().commits()).isGreaterThanOrEqualTo(2 * NODES - 1);
    assertThat(result.viewReads().steps()).isEqualTo(NODES);
    assertThat(result.heartbeats().steps()).isBetween((long) NODES, 2L * NODES);
    assertThat(result.rows()).allSatisfy(row -> assertThat(row.failed()).as(row.name()).isZero());
    assertThat(result.heartbeatsDuePerSecond()).isEqualTo(NODES / 0.75);
    assertThat(PROGRESS).contains("joining, 0 of 5", "heartbeats and polls", "one key for all");
  }

  @Test
  void heartbeats_write_one_key_each_and_never_conflict() {
    StoreTraffic.Counts counts = result.heartbeats().counts();
    assertThat(counts.commits()).isEqualTo(counts.transactions()).isEqualTo(counts.keysWritten())
        .isEqualTo(result.heartbeats().steps());
    assertThat(result.heartbeatsConflicted()).isFalse();
    assertThat(result.heartbeats().conflictsPerCommit()).isZero();
  }

  @Test
  void polls_and_view_reads_are_read_only_and_each_view_read_fetches_at_least_one_key_per_node() {
    for (Load.Row row : List.of(result.polls(), result.viewReads())) {
      StoreTraffic.Counts counts = row.counts();
      assertThat(counts.commits() + counts.keysWritten() + counts.bytesWritten()).isZero();
    }
    StoreTraffic.Counts views = result.viewReads().counts();
    assertThat(views.keysRead()).isGreaterThanOrEqualTo(NODES * views.transactions());
  }

  @Test
  void the_store_capacity_estimate_assumes_the_same_traffic_per_member_as_a_simulated_idle_cluster_has() {
    int nodes = 30;
    Load.Options options = new Load.Options(Scale.CONFIG, 1, Duration.ofMillis(300), false, 7);
    Load.Result unpaced = new Load(Fleet.newStore(), options, what -> {}).run(nodes);
    Scale.Result idle = new Scale(Duration.ofMinutes(1), 7, nodes, what -> {}).run();

    assertThat(unpaced.heartbeatsDuePerSecond()).isZero();
    StoreTraffic.Counts all = unpaced.heartbeats().counts().plus(unpaced.polls().counts());
    double memberSeconds = unpaced.membersServed() * unpaced.heartbeats().seconds();
    assertThat(all.transactions() / memberSeconds)
        .isCloseTo(idle.perMember(StoreTraffic.Counts::transactions), withinPercentage(10));
    assertThat(all.keysRead() / memberSeconds)
        .isCloseTo(idle.perMember(StoreTraffic.Counts::keysRead), withinPercentage(15));
  }

  @Test
  void the_load_benchmark_reports_heartbeat_conflicts() {
    // Read-only transactions cannot conflict, so keep injecting the conflict until it hits a write.
    AtomicReference<ScriptedStore> store = new AtomicReference<>();
    AtomicBoolean measuring = new AtomicBoolean();
    store.set(new ScriptedStore(new MemoryStore(),
        n -> measuring.get() && store.get().struck() == 0 ? Fault.CONFLICT : Fault.NONE));
    Load.Result conflicted = load(store.get(), false, what -> measuring.set(what.equals("heartbeats and polls")));
    assertThat(conflicted.heartbeats().counts().conflicts()).isPositive().isEqualTo(store.get().struck());
    assertThat(conflicted.heartbeatsConflicted()).isTrue();
    assertThat(conflicted.heartbeats().failed()).as("the heartbeat was retried").isZero();
  }

  @Test
  void the_benchmark_fails_if_the_store_is_never_available() {
    Store store = new ScriptedStore(new MemoryStore(), n -> Fault.UNAVAILABLE);
    MembershipConfig quick =
        new MembershipConfig(Duration.ofMillis(30), Duration.ofMillis(50), 0.01, Duration.ofMillis(30), 1, 4);
    Load load = new Load(store, new Load.Options(quick, 2, Duration.ofMillis(10), true, 7), what -> {});
    assertThatThrownBy(() -> load.run(NODES)).isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("node-00000 was joining");
  }

  @Test
  void the_scratch_store_is_empty_after_a_measurement() {
    try (ScratchStore scratch = ScratchStore.embedded()) {
      Load.Options options = new Load.Options(CONFIG, 1, Duration.ofMillis(1), false, 7);
      scratch.runAndClear(store -> new Load(store, options, what -> {}).run(2));
      try (Transaction transaction = scratch.store().begin()) {
        assertThat(transaction.getRange(KeyRange.ALL)).isEmpty();
      }
    }
  }
}
