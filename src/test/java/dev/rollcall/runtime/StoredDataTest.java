package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Doctor;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Receipt;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that this build reads the data of earlier builds, and encodes values as they do. The name of each file, or the
 * comment beside it, has the commit that wrote it.
 */
class StoredDataTest {
  private static final String WITHOUT_TAGS = "format-1-without-tags"; // By db8543a, before preview 1.
  private static final String WITH_JOURNAL = "format-1-with-journal"; // By preview 1, e7b0a50f.
  private static final String WITH_ELECTIONS = "format-1-with-elections"; // By preview 2, 5cb8cbb0.
  private static final String WITH_LOCKS = "format-1-with-locks"; // By preview 3, 9e963e32.
  private static final String WITH_WAITERS = "format-1-with-waiters"; // By preview 4, 0df07b70.
  private static final String OF_PREVIEW_5 = "format-1-of-8e6f48c4";
  private static final String OF_PREVIEW_6 = "format-1-of-36870d83";
  private static final String OF_PREVIEW_7 = "format-1-of-05cf67cb";
  private static final String OF_PREVIEW_8 = "format-1-of-6b990db4";
  private static final String OF_PREVIEW_9 = "format-1-of-7feed2a3";
  private static final String OF_PREVIEW_10 = "format-1-of-c176913e";
  private static final String OF_PREVIEW_11 = "format-1-of-49e97f29";
  private static final String OF_84397C41 = "format-1-of-84397c41";
  private static final String OF_A166B516 = "format-1-of-a166b516";
  private static final String OF_D8BFB556 = "format-1-of-d8bfb556";
  private static final Keys KEYS = new Keys("orders");
  private static final ActorId VACATED = ActorId.of("cart-1");
  private static final List<ActorId> PLACED =
      IntStream.rangeClosed(2, 12).mapToObj(i -> ActorId.of("cart-" + i)).sorted().toList();

  /** Functions that decode and re-encode a value, indexed by the key's path within the cluster. */
  private static final Map<String, BinaryOperator<Bytes>> REENCODERS = Map.of(
      "nodes", (key, value) -> NodeRecord.decode(key, value).encode(),
      "heartbeats", (key, value) -> Heartbeat.decode(key, value).encode(),
      "receipts", (key, value) -> Receipt.decode(key, value).encode(),
      "primary", (key, value) -> PrimaryRecord.decode(key, value).encode(),
      "actors", (key, value) -> PlacementRecord.decode(key, value).encode(),
      "elections/actors", (key, value) -> PlacementRecord.decode(key, value).encode(),
      "changes", (key, value) -> ChangeLog.encode(ChangeLog.decode(KEYS, 1, new KeyValue(key, value))),
      "journal", (key, value) -> JournalEvent.decode(key, value).encode());

  private static Map<Bytes, Bytes> entries(String name) throws IOException {
    try (InputStream file = StoredDataTest.class.getResourceAsStream("/stored/" + name + ".txt")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
          .map(line -> line.replace("-", "").split(" ", -1))
          .collect(Collectors.toMap(entry -> bytes(entry[0]), entry -> bytes(entry[1]), (a, b) -> b, TreeMap::new));
    }
  }

  private static Bytes bytes(String hex) {
    return Bytes.of(HexFormat.of().parseHex(hex));
  }

  private static MemoryStore open(String name) throws IOException {
    Map<Bytes, Bytes> entries = entries(name);
    MemoryStore store = new MemoryStore();
    StoreFixture.commit(store, transaction -> entries.forEach(transaction::set));
    return store;
  }

  private static ClusterStatus status(MemoryStore store) {
    return new StatusReader(store, "orders").read().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      WITHOUT_TAGS + "; [(n1, FAILED), (n2, ACTIVE), (n4, ACTIVE)]",
      WITH_JOURNAL + "; [(n1, FAILED), (n2, ACTIVE), (n4, ACTIVE)]",
      WITH_ELECTIONS + "; [(gw, ACTIVE), (n1, ACTIVE), (n2, ACTIVE), (n4, ACTIVE)]"})
  void cluster_data_stored_by_an_earlier_build_is_readable_and_passes_the_consistency_check(String name,
      String nodes) throws IOException {
    MemoryStore store = open(name);
    ClusterStatus status = status(store);
    assertThat(status.nodes()).extracting(NodeStatus::node, NodeStatus::state).hasToString(nodes);
    assertThat(status.actorsPlaced()).isEqualTo(PLACED.size());
    assertThat(new Doctor(store, "orders").examine().orElseThrow().defects()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({WITHOUT_TAGS + ", 0", WITH_JOURNAL + ", 85", WITH_ELECTIONS + ", 68", WITH_LOCKS + ", 71",
      WITH_WAITERS + ", 72", OF_PREVIEW_5 + ", 79", OF_PREVIEW_6 + ", 83", OF_PREVIEW_7 + ", 86",
      OF_PREVIEW_8 + ", 93", OF_PREVIEW_9 + ", 84", OF_PREVIEW_10 + ", 87", OF_PREVIEW_11 + ", 72",
      OF_84397C41 + ", 80", OF_A166B516 + ", 77", OF_D8BFB556 + ", 76"})
  void all_journal_events_of_an_earlier_build_are_readable(String name, long events) throws IOException {
    JournalReader journal = new JournalReader(open(name), KEYS);
    assertThat(journal.read(Versionstamp.NONE, Long.MAX_VALUE, event -> {})).isEqualTo(events);
  }

  @ParameterizedTest
  @ValueSource(strings = {WITHOUT_TAGS, WITH_JOURNAL, WITH_ELECTIONS})
  void a_member_takes_over_all_actors_stored_by_an_earlier_build(String name) throws IOException {
    MemoryStore store = open(name);
    ClusterStatus before = status(store);
    ManualMember n2 = new ManualMember(KEYS, "n2", store);
    n2.driver().join();
    n2.advance(ManualMember.SETTINGS.recoveryBound(ManualMember.CONFIG, 1));

    assertThat(n2.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n2.driver().actors().running()).containsOnlyKeys(PLACED);
    assertThat(n2.driver().actors().activate(VACATED)).isCompletedWithValue(2L);
    ClusterStatus after = status(store);
    assertThat(after.view().number()).isGreaterThan(before.view().number());
    assertThat(after.term()).isGreaterThan(before.term());
    assertThat(new Doctor(store, "orders").examine().orElseThrow().defects()).isEmpty();
  }

  @Test
  void election_terms_continue_from_those_of_an_earlier_build() throws IOException {
    MemoryStore store = open(WITH_ELECTIONS);
    ManualMember n2 = new ManualMember(KEYS, "n2", store);
    n2.driver().join();
    CompletableFuture<Long> reports = n2.driver().election("reports").campaign();
    CompletableFuture<Long> billing = n2.driver().election("billing").campaign();
    n2.advance(ManualMember.SETTINGS.recoveryBound(ManualMember.CONFIG, 1));

    assertThat(reports).isCompletedWithValue(3L);
    assertThat(billing).isCompletedWithValue(2L);
    assertThat(new Doctor(store, "orders").examine().orElseThrow().defects()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({WITH_LOCKS + ", 1", WITH_WAITERS + ", 2", OF_PREVIEW_5 + ", 2", OF_PREVIEW_6 + ", 2",
      OF_PREVIEW_7 + ", 2", OF_PREVIEW_8 + ", 2", OF_PREVIEW_9 + ", 2", OF_PREVIEW_10 + ", 2",
      OF_PREVIEW_11 + ", 2", OF_84397C41 + ", 2", OF_A166B516 + ", 2", OF_D8BFB556 + ", 2"})
  void a_member_takes_over_actors_and_continues_lock_terms_from_the_data_of_an_earlier_build(String name,
      long orderTerm) throws IOException {
    MemoryStore store = open(name);
    assertThat(new Doctor(store, "orders").examine().orElseThrow().defects()).isEmpty();
    List<ActorId> opened = new ArrayList<>();
    ActorFactory factory = (actor, fence) -> {
      opened.add(actor);
      return () -> opened.remove(actor);
    };
    ManualMember n2 = new ManualMember(KEYS, "n2", store,
        all -> Environments.withFactory(all, factory, Runnable::run, Runnable::run));
    n2.driver().join();
    CompletableFuture<Long> invoices = n2.driver().lock("invoices").acquireAsync().thenApply(Held::term);
    CompletableFuture<Long> imports = n2.driver().lock("import").acquireAsync().thenApply(Held::term);
    CompletableFuture<Long> order = n2.driver().lock("orders/42 ü").acquireAsync().thenApply(Held::term);
    CompletableFuture<Long> reports = n2.driver().election("reports").campaign();
    n2.advance(ManualMember.SETTINGS.recoveryBound(ManualMember.CONFIG, 1));

    assertThat(opened).hasSize(12).doesNotHaveDuplicates();
    assertThat(invoices).isCompletedWithValue(4L);
    assertThat(imports).isCompletedWithValue(2L);
    assertThat(order).isCompletedWithValue(orderTerm);
    assertThat(reports).isCompletedWithValue(2L);
    assertThat(new Doctor(store, "orders").examine().orElseThrow().defects()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {OF_PREVIEW_6, OF_PREVIEW_7, OF_PREVIEW_8, OF_PREVIEW_9, OF_PREVIEW_10, OF_PREVIEW_11,
      OF_84397C41, OF_A166B516, OF_D8BFB556})
  void a_member_takes_over_the_claim_of_a_process_that_died_before_it_placed_the_required_actors(String name)
      throws IOException {
    MemoryStore store = open(name);
    assertThat(new Doctor(store, "search").examine().orElseThrow().defects()).isEmpty();
    List<ActorId> shards = IntStream.range(0, 501).mapToObj(i -> ActorId.of("shard-" + i)).toList();
    ManualMember s2 = new ManualMember(new Keys("search"), "s2", store,
        all -> Environments.withActors(all, shards, Optional.empty()));
    s2.driver().join();

    s2.advance(ManualMember.SETTINGS.pollInterval());
    assertThat(s2.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(new StatusReader(store, "search").read().orElseThrow().actorsPlaced())
        .as("placed before the stored claim counts as stalled").isZero();

    s2.advance(ManualMember.SETTINGS.recoveryBound(ManualMember.CONFIG, 1));
    assertThat(s2.driver().actors().running()).containsOnlyKeys(shards);
    assertThat(new Doctor(store, "search").examine().orElseThrow().defects()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ANY, 1 0.01 4, 01", "ACTIVATED, 1 0.01 4 none, 00"})
  void a_member_writes_the_protocol_level_and_the_availability_of_the_previous_release(Hosting hosting, String tag,
      String isHost) {
    MemoryStore store = new MemoryStore();
    ManualMember n1 = new ManualMember("n1", store, hosting, ManualMember.SETTINGS, new LeastLoaded(), Runnable::run);
    ManualMember.join(n1);
    n1.driver().actors().activate(VACATED).join();
    n1.advance(ManualMember.SETTINGS.pollInterval());

    Registry registry = new Registry(store.snapshot(), n1.context().keys());
    NodeId node = n1.context().self();
    assertThat(registry.existingRecord(node).tags().values()).containsEntry("rollcall", tag);
    assertThat(Kinds.AVAILABILITY.get(registry, node).map(Availability::encode))
        .as("version, incarnation, state, and whether it is a host")
        .contains(bytes("01" + "0000000000000002" + "00" + isHost));
  }

  /** Identical encodings let members of both builds run side by side during a rolling upgrade. */
  @ParameterizedTest
  @CsvSource({
      WITH_JOURNAL + ", nodes heartbeats receipts primary actors journal",
      WITH_ELECTIONS + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      WITH_LOCKS + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      WITH_WAITERS + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_5 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_6 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_7 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_8 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_9 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_10 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_PREVIEW_11 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_84397C41 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_A166B516 + ", nodes heartbeats receipts primary actors journal changes elections/actors",
      OF_D8BFB556 + ", nodes heartbeats receipts primary actors journal changes elections/actors"})
  void values_of_an_earlier_build_are_reencoded_to_the_same_bytes(String name, String kinds) throws IOException {
    Set<String> compared = new HashSet<>();
    entries(name).forEach((key, value) -> REENCODERS.forEach((kind, reencoder) -> {
      if ((Keys.describe(key) + "/").startsWith("cluster/orders/" + kind + "/")) {
        assertThat(reencoder.apply(key, value)).as(Keys.describe(key)).isEqualTo(value);
        compared.add(kind);
      }
    }));
    assertThat(compared).containsExactlyInAnyOrder(kinds.split(" "));
  }
}
