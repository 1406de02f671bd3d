package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that steps stay far below FoundationDB's limits with 10,000 nodes. Only registry scans grow with size. */
@Tag("slow")
class LargeClusterTest {
  private static final int NODES = 10_000;
  private static final NodeId SELF = id(0);
  private static final NodeId NEXT = id(NODES);
  private static final Lease LIVE = Lease.from(new ClockReading(0, 0), MembershipConfig.DEFAULT.leaseDuration());

  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
  private final Keys keys = new Keys("orders");
  private long tokens;

  LargeClusterTest() {
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, keys);
      for (int i = 0; i < NODES; i++) {
        registry.putRecord(id(i), new NodeRecord(NodeState.ACTIVE, i + 1, address(i), Optional.empty(), Tags.NONE));
        registry.putHeartbeat(id(i), new Heartbeat(i + 1, 1));
      }
      registry.installView();
    });
  }

  private static NodeId id(int i) {
    return NodeId.of(new UUID(0x0123456789ABCDEFL, i).toString());
  }

  private static String address(int i) {
    return String.format("node-%05d.rollcall.example.internal:7447", i);
  }

  private RecordingStore performs(ProtocolAction action, NodeId self, ProcessState state) {
    RecordingStore recording = new RecordingStore(store);
    assertThat(action.perform(context(self, recording), state, null)).isInstanceOf(StepOutcome.Performed.class);
    return recording;
  }

  private NodeContext context(NodeId self, Store connection) {
    return new NodeContext(self, address(NODES), keys, connection, () -> 0, () -> Instant.EPOCH,
        peer -> true, MembershipConfig.DEFAULT, () -> new UUID(0, ++tokens), Journal.OFF);
  }

  /** Records a steady-state poll. The first poll is excluded, because it also reads the monitored nodes' records. */
  private RecordingStore polls(NodeId self) {
    ProcessState watching = new Observer().poll(context(self, store), member());
    RecordingStore recording = new RecordingStore(store);
    assertThat(new Observer().poll(context(self, recording), watching).history()).isEqualTo(watching.history())
        .isNotEqualTo(HeartbeatHistory.NONE);
    return recording;
  }

  private static ProcessState member() {
    return ProcessState.joined(1, LIVE);
  }

  @Test
  void an_election_reads_all_records_but_commits_few_bytes() {
    RecordingStore election = performs(new ElectPrimary(), SELF, member());
    assertThat(election.bytesRead).isBetween(1_000_000L, 2_000_000L);
    assertThat(election.bytesCommitted).isLessThan(2_000);
    assertThat(election.largestValue).isLessThan(100);
  }

  @Test
  void joins_and_view_syncs_commit_few_bytes_even_in_a_large_cluster() {
    RecordingStore join = performs(new NodeJoin(), NEXT, ProcessState.NEW);
    assertThat(join.bytesRead).isBetween(1_000_000L, 2_000_000L);
    assertThat(join.bytesCommitted).isLessThan(2_000);
    assertThat(performs(new SyncViews(), SELF, member()).bytesCommitted).isLessThan(1_000);
  }

  @Test
  void a_heartbeat_stays_cheap_in_a_large_cluster() {
    RecordingStore beat = performs(new SendHeartbeat(), SELF, member());
    assertThat(beat.bytesRead).isLessThan(500);
    assertThat(beat.bytesCommitted).isLessThan(1_000);
  }

  @Test
  void the_failure_detector_reads_only_the_heartbeats_of_the_primary_and_the_next_nodes_on_the_ring() {
    performs(new ElectPrimary(), id(NODES / 2), ProcessState.joined(NODES / 2 + 1, LIVE));
    int successors = MembershipConfig.DEFAULT.successors();
    for (int self : List.of(0, NODES / 2, NODES - 2, NODES - 1)) {
      RecordingStore poll = polls(id(self));
      Set<NodeId> read = poll.found.stream().filter(keys.heartbeats()::contains)
          .map(key -> StoredKey.of(keys, key).orElseThrow().node())
          .collect(Collectors.toSet());
      Set<NodeId> watched = IntStream.rangeClosed(1, successors).mapToObj(i -> id((self + i) % NODES))
          .collect(Collectors.toSet());
      watched.add(self == NODES / 2 ? id(self + 1) : id(NODES / 2));
      assertThat(read).as("heartbeats read by the node at %d", self).isEqualTo(watched);
      assertThat(poll.snapshotReads).as("what is read by the node at %d", self).hasSizeLessThanOrEqualTo(6);
      assertThat(poll.bytesRead).isLessThan(1_000);
      assertThat(poll.bytesCommitted).isZero();
    }
  }
}
