package dev.rollcall.protocol.fdb;

import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.ElectPrimary;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.protocol.PrimaryStepDown;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.SyncViews;
import dev.rollcall.protocol.TakeOver;
import java.util.List;
import java.util.Set;

/** A minimal membership loop that joins, sends heartbeats, detects failures and campaigns. Not thread-safe. */
final class ProtocolLoop {
  static final List<String> NODES = List.of("n1", "n2", "n3");

  private static final Set<Refusal> SUPERSEDED = Set.of(Refusal.FENCED, Refusal.NOT_IN_THIS_STATE);

  private final ProtocolProcess member;
  private boolean storeUnavailable;

  ProtocolLoop(ProtocolProcess member) {
    this.member = member;
  }

  /** Runs one iteration. Returns the outcome of its heartbeat, or null if it sent none. */
  StepOutcome runOnce() {
    storeUnavailable = false;
    if (member.hasToSettle()) {
      member.settles();
      return null;
    }
    if (!member.state().isRunning()) {
      join();
      return null;
    }
    StepOutcome heartbeat = member.tries(new SendHeartbeat(), null);
    if (heartbeat instanceof StepOutcome.Performed) {
      maintain();
    } else if (heartbeat instanceof StepOutcome.Refused refused) {
      does(SUPERSEDED.contains(refused.reason()) ? new NodeRecover() : new PrimaryStepDown(), null);
    }
    return heartbeat;
  }

  private void join() {
    member.polls();
    if (!does(new NodeJoin(), null) && !does(new TakeOver(), null)) {
      does(new NodeRecover(), null);
    }
  }

  private void maintain() {
    does(new NodeJoinComplete(), null);
    member.polls();
    for (String node : NODES) {
      NodeId peer = NodeId.of(node);
      if (!peer.equals(member.id) && does(new DetectFailure(), peer)) {
        does(new MarkNodeFailed(), peer);
      }
    }
    does(new ElectPrimary(), null);
    does(new SyncViews(), null);
  }

  /** Leaves the cluster, if the process is a member. */
  void leaves() {
    if (does(new NodeLeave(), null)) {
      does(new NodeLeaveComplete(), null);
    }
  }

  /** Steps down, if the process is primary. */
  void resigns() {
    member.isolated(true);
    does(new PrimaryStepDown(), null);
    member.isolated(false);
  }

  /** Attempts an action. Skips it if a commit outcome is still unknown, or if this loop iteration has hit an outage. */
  private boolean does(ProtocolAction action, NodeId target) {
    if (member.hasToSettle() || storeUnavailable) {
      return false;
    }
    StepOutcome outcome = member.tries(action, target);
    storeUnavailable = outcome instanceof StepOutcome.Refused refused && refused.reason() == Refusal.STORE_UNAVAILABLE;
    return outcome instanceof StepOutcome.Performed;
  }
}
