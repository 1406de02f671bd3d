package dev.rollcall.protocol.fdb;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.ElectPrimary;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.PrimaryStepDown;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.SyncViews;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the same actions of three nodes on a faulty store and on a fault-free embedded store. Outcomes and store
 * contents must be equal after every step.
 */
final class ExactlyOnceRun {
  private static final int STEPS = 400;
  private static final int TRIES = 200;
  private static final List<ProtocolAction> ACTIONS = List.of(
      new NodeJoin(), new NodeJoinComplete(), new SendHeartbeat(), new ElectPrimary(), new PrimaryStepDown(),
      new SyncViews(), new NodeLeave(), new NodeLeaveComplete());

  /** Two copies of one node: one uses the fault-free store, the other uses the store with injected faults. */
  private record Pair(TestProcess ideal, TestProcess real) {}

  private final SteppedCluster cluster = new SteppedCluster();
  private final Store store;
  private final Random random;
  private final List<Pair> nodes;
  private int unknowns;

  private ExactlyOnceRun(Store store, Random random) {
    this.store = store;
    this.random = random;
    this.nodes = Stream.of("n1", "n2", "n3")
        .map(id -> new Pair(cluster.process(id), cluster.processOn(new HurriedStore(store, random), id)))
        .toList();
  }

  /** @param args the key prefix and the random seed */
  public static void main(String[] args) {
    try (Store store = FdbStore.open(FdbCluster.at(Bytes.utf8(args[0])))) {
      on(store, Long.parseLong(args[1])).forEach(System.out::println);
    }
  }

  /**
   * Runs the same actions on the given store and on a fault-free store, and compares the results. Returns two lines:
   * the number of performed actions, and the number of unknown commit outcomes.
   */
  static List<String> on(Store store, long seed) {
    ExactlyOnceRun run = new ExactlyOnceRun(store, new Random(seed));
    int performed = 0;
    for (int i = 0; i < STEPS; i++) {
      performed += run.step() ? 1 : 0;
    }
    return List.of("performed " + performed, "unknown " + run.unknowns);
  }

  private boolean step() {
    cluster.advance(Duration.ofMillis(1));
    Pair node = nodes.get(random.nextInt(nodes.size()));
    ProtocolAction action = ACTIONS.get(random.nextInt(ACTIONS.size()));
    if (action.actsWithoutStore() && !node.ideal.hasLiveLease()) {
      // Skip this action, because the two runs could diverge. With an expired lease, an injected outage would make the
      // node step down only on the faulty store.
      return false;
    }
    if (action instanceof PrimaryStepDown && random.nextBoolean()) {
      cluster.isolates(node.real);
    }
    StepOutcome expected = node.ideal.tries(action);
    StepOutcome outcome = untilAnswered(node.real, action);
    cluster.healsPartitions();
    String step = action.name() + " by " + node.real.id;
    requireEqual(step, expected, outcome);
    requireEqual("the store after " + step, contents(cluster.store), contents(store));
    return outcome instanceof StepOutcome.Performed;
  }

  /** Retries the action until its result is not a conflict, an outage or an unknown outcome. */
  private StepOutcome untilAnswered(TestProcess member, ProtocolAction action) {
    StepOutcome outcome = null;
    for (int i = 0; i < TRIES; i++) {
      outcome = outcome instanceof StepOutcome.OutcomeUnknown unknown
          ? action.settle(member.context, null, unknown, new Settlement(), cause -> {})
          : member.tries(action);
      member.state = outcome.process();
      boolean refused = outcome instanceof StepOutcome.Refused refusal
          && List.of(Refusal.CONFLICT, Refusal.STORE_UNAVAILABLE, Refusal.LEASE_STILL_LIVE).contains(refusal.reason());
      if (outcome instanceof StepOutcome.OutcomeUnknown) {
        unknowns++;
      } else if (!refused) {
        return outcome;
      }
    }
    throw new AssertionError(action.name() + " by " + member.id + " was not answered in " + TRIES + " tries");
  }

  /** Returns a store's contents without receipts and heartbeat counters, which retries may change. */
  private Map<Bytes, Object> contents(Store from) {
    return read(from, reads -> {
      Map<Bytes, Object> contents = new TreeMap<>();
      for (KeyValue entry : reads.getRange(KeyRange.ALL)) {
        if (!entry.key().toString().contains("receipts")) {
          contents.put(entry.key(), entry.value());
        }
      }
      new Registry(reads, cluster.keys).heartbeats().forEach(
          (id, heartbeat) -> contents.put(cluster.keys.heartbeat(id), heartbeat.incarnation()));
      return contents;
    });
  }

  private static <T> T read(Store from, Function<ReadView, T> reading) {
    for (int i = 1;; i++) {
      try (Transaction transaction = from.begin()) {
        return reading.apply(transaction);
      } catch (StoreUnavailableException e) {
        if (i == TRIES) {
          throw e;
        }
      }
    }
  }

  private static void requireEqual(String what, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError(what + "\nexpected: " + expected + "\nbut was:  " + actual);
    }
  }
}
