package dev.rollcall.runtime.membership;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.Lifecycle;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.view.ViewSync;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.timing.Backoff;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the current incarnation if the node was marked as failed, if another process took over the node id, or if the
 * store has lost this process's commits. The member may rejoin, except after a takeover. TLA+: {@code NodeRecover}, and
 * {@code Notices} of {@code LostCommits}.
 */
public final class RecoverTask extends MemberTask {
  /** A loss of commits is reported for this many failure timeouts, so that the report outlasts the rejoin. */
  private static final int TIMEOUTS_OF_REPORT = 10;
  private static final String LOSS =
      "the store has lost commits that it had confirmed, so this member stopped its work."
          + " Fencing tokens may repeat; see docs/recovery.md";

  private final RejoinDelay rejoinDelay;
  private final ViewSync viewSync;
  private final Deadline lossReported = clock.deadline();
  private final Backoff countBackoff = member.retryBackoff();

  public RecoverTask(MemberContext member, ViewSync viewSync, RejoinDelay rejoinDelay) {
    super(member, "the membership data", member.clock.backoff());
    this.rejoinDelay = rejoinDelay;
    this.viewSync = viewSync;
  }

  /**
   * The node's data in the store.
   *
   * @param record the node record; null if the node is in the Left state
   * @param hasOtherHeartbeat whether the stored heartbeat is not this process's latest, as on a cloned machine
   * @param isLost whether the store has lost this process's join or its latest heartbeat
   * @param evicted whether this process was asked to leave
   */
  private record Own(@Nullable NodeRecord record, boolean hasOtherHeartbeat, boolean isLost, boolean evicted) {}

  @Override
  public boolean waitsForHeartbeat() {
    return false;
  }

  /** This is the first step of a rejoin, and an expelled process sends no heartbeats. */
  @Override
  protected boolean findsOutages() {
    return true;
  }

  @Override
  protected long run() {
    if (!member.isExpelled()) {
      deadline.now();
      backoff.reset();
      countBackoff.reset();
      return Deadline.NEVER;
    }
    if (deadline.isDue()) {
      deadline.in(backoff.next());
      long incarnation = member.process().incarnation();
      Own own = member.readLenient(registry -> read(registry, incarnation));
      NodeRecord record = own.record;
      boolean isAlive = record != null && record.incarnation() == incarnation && record.state().isAlive();
      if (record != null && isAlive && !own.hasOtherHeartbeat) {
        // The node record still belongs to this process, but the stored state differs from the local one.
        member.changeLifecycle(lifecycle -> lifecycle.corrected(record.state()));
        viewSync.pollAgain();
        return 0;
      }
      boolean superseded = !own.isLost && (isAlive || record != null && record.incarnation() > incarnation);
      if (!superseded && !countFailure(incarnation)) {
        return deadline.left();
      }
      MembershipView view = member.process().view();
      member.take(NodeRecover.class, outcome -> recovered(outcome, superseded, own, incarnation, view));
    }
    return deadline.left();
  }

  private boolean countFailure(long incarnation) {
    try {
      return rejoinDelay.count(incarnation);
    } catch (StoreUnavailableException e) {
      // The store has just answered, so probably only this key is unreadable. The pace for an outage would flood it.
      deadline.in(countBackoff.next());
      throw e;
    }
  }

  private Own read(Registry registry, long incarnation) {
    Keys keys = member.node.keys();
    registry.prefetch(reads -> Stream
        .of(keys.node(member.self), keys.heartbeat(member.self), keys.eviction(member.self), keys.incarnation())
        .forEach(reads::key));
    Optional<Heartbeat> stored = registry.readable(() -> registry.heartbeat(member.self), Optional.empty());
    boolean isOther = !member.process().mayHaveSent(stored);
    return new Own(registry.record(member.self), isOther,
        (isOther && stored.orElseThrow().counter() < member.process().heartbeat())
            || registry.readable(registry::incarnation, incarnation) < incarnation,
        registry.readable(() -> registry.evicted(member.self), 0L) == incarnation);
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    if (lossReported.isAhead()) {
      found.add(new Complaint(Code.STORE_LOST_COMMITS, LOSS));
    }
  }

  private void recovered(StepOutcome outcome, boolean superseded, Own own, long incarnation, MembershipView view) {
    if (!(outcome instanceof StepOutcome.Performed)) {
      return;
    }
    member.changeLifecycle(Lifecycle::recovered);
    if (superseded) {
      member.events.publishStop("superseded", MembershipListener::superseded);
    } else {
      member.events.publishStop("failed", listener -> listener.failed(member.self, view));
    }
    log.warn("expelled {} incarnation={} reason={}", member.logId(), incarnation,
        superseded ? "superseded" : own.isLost ? "lost-commits" : "failed");
    if (own.isLost) {
      log.error("commits lost {} because=\"{}\"", member.logId(), LOSS);
      lossReported.in(member.config.failureTimeout().multipliedBy(TIMEOUTS_OF_REPORT));
    }
    if (superseded && member.goal().isTemporary()) {
      member.changeGoal(goal -> goal.left(true));
    }
    if (!member.wantsMembership()) {
      return;
    }
    if (superseded) {
      staysOut(new Complaint(Code.SUPERSEDED, "another process runs as " + member.self
          + " now, so this one does not rejoin. Stop one of them, or give it another id"));
    } else if (own.evicted) {
      staysOut(evicted(member.self));
    } else if (!settings.rejoin()) {
      staysOut(new Complaint(Code.REJOIN_OFF,
          member.self + " was marked as failed, and does not rejoin because rejoin is off"));
    }
    if (own.evicted) {
      member.events.publishStop("evicted", MembershipListener::evicted);
    }
  }

  private void staysOut(Complaint why) {
    member.changeGoal(goal -> goal.mustStayOut(why));
  }

  public static Complaint evicted(NodeId node) {
    return new Complaint(Code.EVICTED, node + " was asked to leave by an operator, and does not rejoin");
  }
}
