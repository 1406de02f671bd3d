package dev.rollcall.protocol.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.DamagedValueException;
import dev.rollcall.Electorate;
import dev.rollcall.MembershipChange;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RegistryTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final Keys keys = new Keys("test");
  private final Store store = new MemoryStore();

  RegistryTest() {
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, keys);
      registry.putRecord(A, new NodeRecord(NodeState.ACTIVE, 1, "here", Optional.empty(), Tags.NONE));
      registry.putHeartbeat(A, new Heartbeat(1, 1));
      registry.installView();
      transaction.tryCommit();
    }
  }

  /** Runs the action and counts its store calls, excluding {@code begin}. */
  private int calls(Consumer<WritableRegistry> work) {
    for (int call = 1;; call++) {
      Store failing = new ScriptedStore(store, FaultScript.always(Fault.unavailableAt(call)));
      try (Transaction transaction = failing.begin()) {
        work.accept(Registry.writable(transaction, keys));
        return call - 1;
      } catch (StoreUnavailableException e) {
        // The code under test reached the injected fault, so run it again with the fault one store call later.
      }
    }
  }

  @Test
  void the_registry_reads_a_value_from_the_store_only_once_if_it_is_requested_twice() {
    assertThat(calls(registry -> {
      registry.record(A);
      registry.state(A);
    })).isEqualTo(1);
    assertThat(calls(registry -> {
      registry.heartbeat(A);
      registry.heartbeat(A);
    })).isEqualTo(1);
    assertThat(calls(registry -> {
      registry.view();
      registry.view();
    })).isEqualTo(2);
  }

  @Test
  void a_missing_value_is_read_only_once() {
    assertThat(calls(registry -> {
      registry.record(B);
      registry.record(B);
      registry.heartbeat(B);
      registry.heartbeat(B);
    })).isEqualTo(2);
  }

  @Test
  void the_registry_serves_single_node_lookups_from_its_cache_after_a_range_read() {
    assertThat(calls(registry -> {
      registry.records();
      registry.record(A);
      registry.record(B);
      registry.active();
      registry.heartbeats();
      registry.heartbeat(A);
    })).isEqualTo(2);
  }

  @Test
  void validating_suspicions_makes_no_unnecessary_reads() {
    suspects(A, new Suspicion(1, new Heartbeat(1, 1)));
    // Four reads: the node records, the suspicions, and the heartbeat twice (with and without a read conflict).
    assertThat(calls(registry -> {
      registry.electorate(1);
      registry.voters(A);
      registry.electorate(2);
    })).isEqualTo(4);
    suspects(A, new Suspicion(1, new Heartbeat(1, 7)));
    assertThat(calls(registry -> registry.electorate(1))).as("a stale vote").isEqualTo(3);
    assertThat(calls(Registry::hasSuspicions)).as("a stale vote, without records").isEqualTo(2);
  }

  @Test
  void the_registry_validates_a_hundred_suspicions_with_a_single_batched_read() {
    for (int i = 0; i < 100; i++) {
      suspects(NodeId.of("n" + i), new Suspicion(1, new Heartbeat(1, 7)));
    }
    suspects(A, new Suspicion(1, new Heartbeat(1, 1)));
    List<Integer> asked = new ArrayList<>();
    MemorySnapshot all = ((MemoryStore) store).snapshot();
    Registry registry = new Registry(new ReadView() {
      @Override
      public Bytes get(Bytes key) {
        asked.add(1);
        return all.get(key);
      }

      @Override
      public List<Bytes> getAll(List<Bytes> keys) {
        asked.add(keys.size());
        return all.getAll(keys);
      }

      @Override
      public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
        return all.getRange(range, limit, reverse);
      }
    }, keys);
    assertThat(registry.hasSuspicions()).isTrue();
    assertThat(registry.electorate(1).doomed()).containsExactly(A);
    assertThat(asked).containsExactly(101);
  }

  private void suspects(NodeId target, Suspicion suspicion) {
    StoreFixture.commit(store, tx -> Registry.writable(tx, keys).putSuspicion(target, A, suspicion));
  }

  @Test
  void a_damaged_suspicion_record_is_skipped_by_protocol_steps_but_reported_by_a_read_only_registry() {
    suspects(A, new Suspicion(1, new Heartbeat(1, 1)));
    Bytes key = keys.suspicion(A, B);
    StoreFixture.commit(store, tx -> tx.set(key, Bytes.of((byte) 99)));
    try (Transaction transaction = store.begin()) {
      assertThat(Registry.writable(transaction, keys).suspicions().get(A)).containsOnlyKeys(A);
      List<DamagedValueException> reported = new ArrayList<>();
      assertThat(new Registry(transaction, keys, reported::add).suspicions().get(A)).containsOnlyKeys(A);
      assertThat(reported).extracting(DamagedValueException::key).containsExactly(key);
      assertThatThrownBy(new Registry(transaction, keys)::suspicions).isInstanceOf(DamagedValueException.class);
    }
  }

  @Test
  void vote_counts_reflect_writes_in_the_same_transaction() {
    suspects(A, new Suspicion(1, new Heartbeat(1, 1)));
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, keys);
      assertThat(registry.electorate(1).doomed()).containsExactly(A);
      registry.putHeartbeat(A, new Heartbeat(1, 2));
      assertThat(registry.electorate(1).doomed()).isEmpty();
      registry.putSuspicion(A, A, new Suspicion(1, new Heartbeat(1, 2)));
      assertThat(registry.electorate(1).doomed()).containsExactly(A);
      assertThat(registry.voters(A)).containsExactly(A);
      registry.putRecord(A, new NodeRecord(NodeState.LEAVING, 1, "here", Optional.empty(), Tags.NONE));
      assertThat(registry.voters(A)).isEmpty();
      registry.putRecord(A, new NodeRecord(NodeState.JOINING, 1, "here", Optional.empty(), Tags.NONE));
      assertThat(registry.voters(A)).containsExactly(A);
      registry.putRecord(A, new NodeRecord(NodeState.ACTIVE, 2, "here", Optional.empty(), Tags.NONE));
      assertThat(registry.voters(A)).isEmpty();
      registry.putRecord(A, new NodeRecord(NodeState.ACTIVE, 1, "here", Optional.empty(), Tags.NONE));
      registry.withdraw(A);
      assertThat(registry.voters(A)).isEmpty();
      assertThat(registry.hasSuspicions()).isFalse();
    }
  }

  @Test
  void a_transaction_sees_its_own_removal_of_suspicions_and_its_own_write_of_the_primary_record() {
    suspects(A, new Suspicion(1, new Heartbeat(1, 1)));
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, keys);
      assertThat(registry.voters(A)).containsExactly(A);
      registry.clearSuspicions(A);
      assertThat(registry.voters(A)).isEmpty();
      PrimaryRecord elected = registry.primary().elect(new PrimaryRecord.Holder(A, 1, 0));
      registry.putPrimary(elected);
      assertThat(registry.primary()).isEqualTo(elected);
    }
  }

  @Test
  void evictions_and_failures_are_read_as_they_were_written() {
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, keys);
      Kinds.EVICTION.put(registry, 7L, A);
      registry.countFailure(A, 2, 50);
      assertThat(registry.evicted(A)).isEqualTo(7);
      assertThat(Kinds.FAILURES.get(registry, A)).contains(new Failures(3, 50));
    }
  }

  @Test
  void a_missing_view_number_is_reported_as_damaged_if_there_are_members() {
    StoreFixture.commit(store, transaction -> transaction.clear(keys.viewNumber()));
    try (Transaction transaction = store.begin()) {
      assertThatThrownBy(new Registry(transaction, keys)::view).isInstanceOf(DamagedValueException.class)
          .hasMessageContaining("'cluster/test/view_number'").hasMessageContaining("missing");
    }
    StoreFixture.commit(store, transaction -> transaction.clear(keys.node(A)));
    assertThat(new Registry(((MemoryStore) store).snapshot(), keys).view().number()).isZero();
  }

  @Test
  void a_leaving_node_does_not_count_as_active() {
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, keys);
      assertThat(registry.hasActive()).isTrue();
      registry.putRecord(A, new NodeRecord(NodeState.LEAVING, 1, "here", Optional.empty(), Tags.NONE));
      assertThat(registry.hasActive()).isFalse();
      assertThat(registry.active()).isEmpty();
    }
  }

  @Test
  void the_registry_returns_all_nodes_from_a_range_read_even_after_it_has_cached_single_node_lookups() {
    try (Transaction transaction = store.begin()) {
      Registry registry = new Registry(transaction, keys);
      assertThat(registry.record(B)).isNull();
      assertThat(registry.records()).containsOnlyKeys(A);
      assertThat(registry.heartbeat(B)).isEmpty();
      assertThat(registry.heartbeats()).containsOnlyKeys(A);
    }
  }

  @Test
  void the_registry_reads_its_own_writes() {
    try (Transaction transaction = store.begin()) {
      WritableRegistry registry = Registry.writable(transaction, keys);
      assertThat(registry.record(B)).isNull();
      assertThat(registry.electorate(1).active()).containsExactly(A);
      registry.putRecord(B, new NodeRecord(NodeState.ACTIVE, 2, "there", Optional.empty(), Tags.NONE));
      registry.putHeartbeat(B, new Heartbeat(2, 1));
      assertThat(registry.state(B)).isEqualTo(NodeState.ACTIVE);
      assertThat(registry.heartbeat(B)).contains(new Heartbeat(2, 1));
      assertThat(registry.electorate(1).active()).containsExactly(A, B);
      registry.installView();
      assertThat(registry.view().number()).isEqualTo(2);
      assertThat(registry.viewNumber()).isEqualTo(2);
      assertThat(registry.heartbeat(A)).isPresent();
      registry.putRecord(A, null);
      registry.withdraw(A);
      registry.installView();
      assertThat(registry.changesSince(1)).extracting(MembershipChange::node).containsExactly(B, A);
      assertThat(registry.record(A)).isNull();
      assertThat(registry.records()).containsOnlyKeys(B);
      assertThat(registry.heartbeat(A)).isEmpty();
      assertThat(registry.heartbeats()).containsOnlyKeys(B);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void reading_only_the_failure_votes_finds_the_same_suspected_nodes_as_reading_all_node_records(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    NodeState[] states = NodeState.values();
    for (int round = 0; round < 100; round++) {
      MemoryStore cluster = new MemoryStore();
      List<NodeId> nodes = IntStream.range(0, 1 + random.nextInt(40)).mapToObj(i -> NodeId.of("n" + i)).toList();
      StoreFixture.commit(cluster, transaction -> {
        WritableRegistry registry = Registry.writable(transaction, keys);
        for (NodeId node : nodes) {
          registry.putRecord(node,
              new NodeRecord(states[1 + random.nextInt(states.length - 1)], 2, "", Optional.empty(), Tags.NONE));
          registry.putHeartbeat(node, new Heartbeat(2, 1));
        }
        for (int i = random.nextInt(30); i > 0; i--) {
          registry.putSuspicion(nodes.get(random.nextInt(nodes.size())), nodes.get(random.nextInt(nodes.size())),
              new Suspicion(2, new Heartbeat(2, 1 + random.nextInt(2))));
        }
      });
      for (int votes = 1; votes < 6; votes++) {
        Electorate all = new Registry(cluster.snapshot(), keys).electorate(votes);
        Electorate poll = new Registry(cluster.snapshot(), keys).failureVotes(votes);
        assertThat(poll.doomed()).as("seed %d", seed).isEqualTo(all.doomed());
        assertThat(nodes).allMatch(voter -> poll.suspectedBy(voter).equals(all.suspectedBy(voter)));
      }
    }
  }
}
