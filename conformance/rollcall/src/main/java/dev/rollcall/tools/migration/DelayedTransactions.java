package dev.rollcall.tools.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MembershipView;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.SimulatedCluster;

/**
 * Simulates a transaction that reaches the store late, with a stale epoch or incarnation. The specification has no such
 * step, so the transaction must not write.
 *
 * <p>A process's earlier epochs and incarnations are not recorded. However, actions only test them for equality with
 * the stored values. It therefore suffices to try the stored values, one older epoch and one older incarnation. Not
 * thread-safe.
 */
final class DelayedTransactions {
  private final ProcessDriver driver;
  private final SimulatedCluster cluster;
  private final SimulatedHosts hosts;

  /** One attempt at an action. Actions without an epoch parameter ignore {@code epoch}. */
  interface ActionCall {
    ActorOutcome with(NodeContext context, ProcessState process, long epoch);
  }

  DelayedTransactions(ProcessDriver driver, SimulatedHosts hosts) {
    this.driver = driver;
    this.cluster = driver.cluster();
    this.hosts = hosts;
  }

  /**
   * Retries the action with epochs in which the process may once have owned the actor. Returns whether any of these
   * stale attempts writes to the store.
   */
  boolean writesWithStaleEpoch(ActorAction action, int process, ActorId actor, StoredActors stored, ActionCall step) {
    long incarnation = cluster.process(process).incarnation();
    long latest = latest(actor, stored);
    // If the actor still awaits activation, skip its latest epoch: no process has run the actor in that epoch yet.
    long first = stored.arriving().contains(actor) ? latest - 1 : latest;
    for (long epoch = first; incarnation != 0 && epoch >= Math.max(1, latest - 1); epoch--) {
      if (epoch != hosts.epoch(process, actor) && writes(action, process, incarnation, epoch, step)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Runs the action with a stale incarnation, and returns whether it writes to the store. An incarnation is stale only
   * once the node record no longer contains it. Until then, a crashed process's late commit is equivalent to a commit
   * before the crash.
   */
  boolean writesWithStaleIncarnation(ActorAction action, int process, ActorId actor, StoredActors stored,
      ActionCall step) {
    NodeRecord record = cluster.registry().record(cluster.nodeOf(process));
    long recorded = record == null ? 0 : record.incarnation();
    long stale = stored.placement(actor).host()
        .filter(host -> host.node().equals(cluster.nodeOf(process)) && !host.isReleased())
        .map(ActorHost::incarnation).filter(placed -> placed != recorded).orElse(recorded - 1);
    return stale > ActorHost.RELEASED && writes(action, process, stale, latest(actor, stored), step);
  }

  /**
   * Returns the actor's latest epoch or, if it has no placement record, the upper bound on the epochs of deleted
   * records: TLA+ {@code Latest}.
   */
  private static long latest(ActorId actor, StoredActors stored) {
    PlacementRecord placement = stored.placement(actor);
    return placement.epoch() == 0 ? stored.epochFloor() : placement.epoch();
  }

  /**
   * Runs the delayed transaction, and returns whether it wrote. The process gets a valid lease, because it had one when
   * the transaction began. Only checks of the stored data can then refuse the transaction.
   */
  private boolean writes(ActorAction action, int process, long incarnation, long epoch, ActionCall step) {
    MemorySnapshot before = cluster.stored();
    ActorOutcome outcome = driver.act(action, process, (context, now) -> step.with(context,
        new ProcessState(incarnation, MembershipView.NONE, false, 0,
            Lease.from(context.reading(), context.config().leaseDuration()), 1, HeartbeatHistory.NONE, 0),
        epoch));
    if (outcome instanceof ActorOutcome.Refused refused) {
      driver.refused(action, process, refused.reason());
      return false;
    }
    boolean wrote = !cluster.stored().equals(before);
    if (wrote) {
      driver.addExtraStep(() -> "the transaction was delayed: it has incarnation " + incarnation
          + (epoch == 0 ? "" : " and epoch " + epoch) + " from earlier, and its result is dropped");
    }
    return wrote;
  }
}
