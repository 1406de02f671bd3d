package dev.rollcall.protocol.fdb;

import dev.rollcall.MembershipConfig;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.ElectPrimary;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.PrimaryStepDown;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import java.time.Duration;
import java.util.function.Consumer;

/** A node that repeatedly campaigns for the primary role and resigns, and reports the terms that it won. */
final class ElectionRun {
  /** The lease is renewed when less than this time remains. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  private final ProtocolProcess member;
  private final Store store;
  private final Consumer<String> output;
  private final Keys keys = new Keys("test");
  private long conflicts;

  /** @param output receives a line for each period as primary, and finally the number of conflicts */
  ElectionRun(String node, Store store, Consumer<String> output) {
    this.store = store;
    this.output = output;
    this.member = new ProtocolProcess(node, store, keys, MembershipConfig.DEFAULT, System::nanoTime, output);
  }

  /** @param args the key prefix, the node id, the number of nodes and the number of terms */
  public static void main(String[] args) {
    try (Store store = FdbStore.open(FdbCluster.at(Bytes.utf8(args[0])))) {
      new ElectionRun(args[1], store, System.out::println).run(Integer.parseInt(args[2]), Long.parseLong(args[3]));
    }
  }

  void run(int nodes, long terms) {
    join();
    while (active() < nodes) {
      does(new SendHeartbeat());
    }
    long term = 0;
    while (term < terms) {
      if (member.leaseLeft().compareTo(MARGIN) < 0) {
        does(new SendHeartbeat());
      }
      if (does(new ElectPrimary()) || member.isPrimary()) {
        term = member.state().primaryTerm();
        resign();
      } else {
        term = term();
      }
    }
    resign();
    output.accept("conflicts " + conflicts);
  }

  private void join() {
    while (!does(new NodeJoin())) {
      if (member.state().isRunning()) {
        return;
      }
    }
    if (!member.isPrimary()) {
      while (!does(new NodeJoinComplete())) {
        // Retry: concurrent joins may conflict.
      }
    }
  }

  /** If this node is primary, isolates it briefly so that it steps down. */
  private void resign() {
    member.isolated(true);
    while (member.state().believesPrimary()) {
      StepOutcome outcome = answer(new PrimaryStepDown());
      if (outcome instanceof StepOutcome.Refused refused && refused.reason() != Refusal.CONFLICT) {
        throw new AssertionError(member.id + " believes it is primary, but " + refused.reason());
      }
    }
    member.isolated(false);
  }

  private boolean does(ProtocolAction action) {
    return answer(action) instanceof StepOutcome.Performed;
  }

  private StepOutcome answer(ProtocolAction action) {
    StepOutcome outcome = member.tries(action, null);
    while (member.hasToSettle()) {
      outcome = member.settles();
    }
    if (outcome instanceof StepOutcome.Refused refused && refused.reason() == Refusal.CONFLICT) {
      conflicts++;
    }
    return outcome;
  }

  private int active() {
    try (Transaction transaction = store.begin()) {
      return new Registry(transaction, keys).active().size();
    }
  }

  private long term() {
    try (Transaction transaction = store.begin()) {
      return new Registry(transaction, keys).primary().term();
    }
  }
}
