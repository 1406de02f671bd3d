package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.ChildJvm;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills and restarts member processes at random times, and between a commit and its reply. */
@FdbCluster.Needed
@Tag("realtime")
class FdbKilledMembersTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int KILLS = 20;
  private static final int MIN_LIFE_MILLIS = 200;
  private static final int MAX_LIFE_MILLIS = 1_200;
  /** Only ends a wait for something that never happens. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(5);

  private final Keys keys = new Keys("test");
  private final PrimaryIntervals claims = new PrimaryIntervals();
  private final RegistryHistory history = new RegistryHistory(keys);
  private final Map<String, ChildJvm> children = new LinkedHashMap<>();
  private final Map<String, Long> incarnations = new HashMap<>();
  private int joins;

  @Test
  void killing_members_leaves_consistent_data_and_never_two_primaries() throws Exception {
    long seed = Long.getLong("rollcall.seed", 1);
    String repeat = Seeds.announce("killedMembers", seed);
    Random random = new Random(seed);
    Bytes prefix = FdbCluster.freshPrefix();
    try (Store store = FdbStore.open(FdbCluster.at(prefix))) {
      NODES.forEach(node -> starts(node, prefix, random));
      for (int kill = 0; kill < KILLS; kill++) {
        observeFor(MIN_LIFE_MILLIS + random.nextInt(MAX_LIFE_MILLIS - MIN_LIFE_MILLIS), store);
        String any = NODES.get(random.nextInt(NODES.size()));
        String node = kill % 4 == 0 ? primary(store).orElse(any) : any;
        // Every other kill waits for progress. The rest may also hit a process that is starting or taking over.
        if (kill % 2 == 0) {
          awaitJoin(children.get(node), store);
          haltsAfterACommit(node);
        } else {
          kills(node);
        }
        starts(node, prefix, random);
      }
      for (ChildJvm child : children.values()) {
        awaitJoin(child, store);
      }
      awaitRecovery(store);
      for (String node : NODES) {
        kills(node);
      }
    } finally {
      children.values().forEach(ChildJvm::close);
    }
    System.out.printf("killedMembers: %d joins, %d terms, %d claims, %d samples%n",
        joins, claims.primaries().size(), claims.count(), history.observed());
    claims.assertOneAtATime();
    assertThat(claims.primaries()).as("primaries; %s", repeat).hasSizeGreaterThan(1);
    assertThat(joins).as("joins; %s", repeat).isGreaterThan(NODES.size());
  }

  private void starts(String node, Bytes prefix, Random random) {
    children.put(node, ChildJvm.start(MemberRun.class, prefix.toUtf8(), node, Long.toString(random.nextLong())));
  }

  private void awaitJoin(ChildJvm child, Store store) {
    await("a process joins").atMost(TIMEOUT).pollInterval(SAMPLE_INTERVAL).until(() -> {
      history.observe(store);
      return !child.isAlive() || child.output().stream().anyMatch(line -> line.startsWith(ReportingMember.JOINED));
    });
  }

  private void haltsAfterACommit(String node) throws IOException, InterruptedException {
    ChildJvm child = children.get(node);
    child.closeInput();
    List<String> output = child.finish();
    assertThat(output).as("output of %s", node).contains(MemberRun.HALTED);
    check(node, output);
  }

  private void kills(String node) throws InterruptedException {
    ChildJvm child = children.get(node);
    assertThat(child.isAlive()).as("%s lives, but ended with '%s'", node, child.lastLine()).isTrue();
    check(node, child.kill());
  }

  private void check(String node, List<String> output) {
    claims.addAll(output);
    for (String line : output) {
      if (line.startsWith(ReportingMember.JOINED)) {
        long incarnation = Long.parseLong(line.split(" ")[2]);
        assertThat(incarnation).as("incarnation of %s", node).isGreaterThan(incarnations.getOrDefault(node, 0L));
        incarnations.put(node, incarnation);
        joins++;
      }
    }
  }

  private void observeFor(long millis, Store store) throws InterruptedException {
    long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
    while (System.nanoTime() - end < 0) {
      history.observe(store);
      Thread.sleep(SAMPLE_INTERVAL.toMillis());
    }
  }

  /**
   * Waits until all nodes are Active and one is primary. This state may be brief, because nodes keep leaving and
   * rejoining.
   */
  private void awaitRecovery(Store store) {
    await("all are members again").atMost(TIMEOUT).pollInterval(SAMPLE_INTERVAL).until(() -> {
      history.observe(store);
      return hasRecovered(store);
    });
  }

  private Optional<String> primary(Store store) {
    return TestMembers.read(store, "test", Registry::primary).holder().map(holder -> holder.node().toString());
  }

  private boolean hasRecovered(Store store) {
    try (Transaction transaction = store.begin()) {
      Registry registry = new Registry(transaction, keys);
      List<NodeState> states = registry.records().values().stream().map(NodeRecord::state).toList();
      return states.equals(List.of(NodeState.ACTIVE, NodeState.ACTIVE, NodeState.ACTIVE))
          && registry.primary().holder().isPresent();
    }
  }
}
