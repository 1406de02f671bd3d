package dev.rollcall.runtime.membership;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.Lifecycle;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.view.ViewSync;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the current incarnation if the node was marked as failed, or if another process took over the node id. The
 * member may rejoin after a failure, but not after a takeover. TLA+: {@code NodeRecover}.
 */
public final class RecoverTask extends MemberTask {
  private final RejoinDelay rejoinDelay;
  private final ViewSync viewSync;

  public RecoverTask(MemberContext member, ViewSync viewSync, RejoinDelay rejoinDelay) {
    super(member);
    this.rejoinDelay = rejoinDelay;
    this.viewSync = viewSync;
  }

  /**
   * The node's data in the store.
   *
   * @param record the node record; null if the node is in the Left state
   * @param cloned whether a copy of this process, as on a cloned machine, has sent a heartbeat
   * @param evicted whether this process was asked to leave
   */
  private record Own(@Nullable NodeRecord record, boolean cloned, boolean evicted) {}

  @Override
  public boolean waitsForHeartbeat() {
    return false;
  }

  @Override
  protected long run() {
    if (!member.isExpelled()) {
      deadline.now();
      backoff.reset();
      return Deadline.NEVER;
    }
    if (deadline.isDue()) {
      deadline.in(backoff.next());
      long incarnation = member.process().incarnation();
      Own own = member.readLenient(registry -> read(registry, incarnation));
      NodeRecord record = own.record;
      boolean isAlive = record != null && record.incarnation() == incarnation && record.state().isAlive();
      if (record != null && isAlive && !own.cloned) {
        // The node record still belongs to this process, but the stored state differs from the local one.
        member.changeLifecycle(lifecycle -> lifecycle.corrected(record.state()));
        viewSync.pollAgain();
        return 0;
      }
      boolean superseded = isAlive || record != null && record.incarnation() > incarnation;
      if (!superseded && !rejoinDelay.count(incarnation)) {
        return deadline.left();
      }
      MembershipView view = member.process().view();
      member.take(NodeRecover.class, outcome -> recovered(outcome, superseded, own.evicted, incarnation, view));
    }
    return deadline.left();
  }

  private Own read(Registry registry, long incarnation) {
    Keys keys = member.node.keys();
    registry.prefetch(reads -> Stream
        .of(keys.node(member.self), keys.heartbeat(member.self), keys.eviction(member.self)).forEach(reads::key));
    return new Own(registry.record(member.self),
        registry.readable(() -> !member.process().mayHaveSent(registry.heartbeat(member.self)), false),
        registry.readable(() -> registry.evicted(member.self), 0L) == incarnation);
  }

  private void recovered(
      StepOutcome outcome, boolean superseded, boolean evicted, long incarnation, MembershipView view) {
    if (!(outcome instanceof StepOutcome.Performed)) {
      return;
    }
    member.changeLifecycle(Lifecycle::recovered);
    log.warn("expelled {} incarnation={} reason={}", member.logId(), incarnation,
        superseded ? "superseded" : "failed");
    if (superseded) {
      member.events.publish("superseded", MembershipListener::superseded);
    } else {
      member.events.publish("failed", listener -> listener.failed(member.self, view));
    }
    if (!member.wantsMembership()) {
      return;
    }
    if (superseded) {
      staysOut(new Complaint(Code.SUPERSEDED, "another process runs as " + member.self
          + " now, so this one does not rejoin. Stop one of them, or give it another id"));
    } else if (evicted) {
      staysOut(evicted(member.self));
    } else if (!settings.rejoin()) {
      staysOut(new Complaint(Code.REJOIN_OFF,
          member.self + " was marked as failed, and does not rejoin because rejoin is off"));
    }
    if (evicted) {
      member.events.publish("evicted", MembershipListener::evicted);
    }
  }

  private void staysOut(Complaint why) {
    member.changeGoal(goal -> goal.mustStayOut(why));
  }

  public static Complaint evicted(NodeId node) {
    return new Complaint(Code.EVICTED, node + " was asked to leave by an operator, and does not rejoin");
  }
}
