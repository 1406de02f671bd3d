package dev.rollcall.runtime;

import static dev.rollcall.runtime.ElectionRun.NODES;
import static dev.rollcall.runtime.ElectionRun.TERMS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.ChildJvm;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests members that race to become primary: as processes on FoundationDB, and as threads on the embedded store. */
@FdbCluster.OrEmbedded
@Tag("realtime")
class ElectionOnAnyStoreTest {
  private final FdbCluster.Place place;

  ElectionOnAnyStoreTest(FdbCluster.Place place) {
    this.place = place;
  }

  /** Runs a node until the test's last election term, and returns the node's output. */
  private interface NodeRunner {
    List<String> runs(String node) throws Exception;
  }

  private static List<String> inThisProcess(String node, Store store) throws Exception {
    List<String> output = new ArrayList<>();
    ElectionRun.run(node, store, output::add);
    return output;
  }

  private static List<String> inItsOwnProcess(String node, Bytes prefix) throws InterruptedException {
    try (ChildJvm child = ChildJvm.start(ElectionRun.class, prefix.toUtf8(), node)) {
      // The timeout of finish() is too short for the whole run.
      await(node + " exits").atMost(Duration.ofMinutes(10)).until(() -> !child.isAlive());
      return child.finish();
    }
  }

  @Test
  void racing_nodes_elect_exactly_one_primary_in_every_term() throws Exception {
    if (place == FdbCluster.Place.EMBEDDED) {
      Store store = place.open();
      race(store, node -> inThisProcess(node, store));
    } else {
      Bytes prefix = FdbCluster.freshPrefix();
      race(FdbStore.open(FdbCluster.at(prefix)), node -> inItsOwnProcess(node, prefix));
    }
  }

  private void race(Store opened, NodeRunner candidate) throws Exception {
    PrimaryIntervals claims = new PrimaryIntervals();
    RegistryHistory history = new RegistryHistory(new Keys("test"));
    ExecutorService executor = Executors.newFixedThreadPool(NODES);
    try (Store store = opened) {
      List<Future<List<String>>> running =
          IntStream.rangeClosed(1, NODES).mapToObj(i -> executor.submit(() -> candidate.runs("n" + i))).toList();
      while (!running.stream().allMatch(Future::isDone)) {
        history.observe(store);
        Thread.sleep(5);
      }
      long conflicts = 0;
      for (Future<List<String>> node : running) {
        claims.addAll(node.get());
        conflicts += number("conflicts ", node.get());
      }
      Map<Long, String> primaries = claims.primaries();
      System.out.printf(
          "election: %d terms, %d conflicts, %d samples%n", primaries.size(), conflicts, history.observed());
      long last;
      try (Transaction transaction = store.begin()) {
        last = new Registry(transaction, new Keys("test")).primary().term();
      }
      assertThat(last).isGreaterThanOrEqualTo(TERMS);
      assertThat(primaries.keySet()).as("terms with a primary")
          .containsExactlyElementsOf(LongStream.rangeClosed(1, last).boxed().toList());
      if (place == FdbCluster.Place.FOUNDATION_DB) { // On the embedded store, an election may be too brief to overlap.
        assertThat(conflicts).as("conflicts, without which nobody raced").isPositive();
      }
      claims.assertOneAtATime();
    } finally {
      executor.shutdownNow();
    }
  }

  private static long number(String name, List<String> output) {
    return output.stream().filter(line -> line.startsWith(name)).findFirst()
        .map(line -> Long.parseLong(line.substring(name.length()))).orElseThrow();
  }
}
