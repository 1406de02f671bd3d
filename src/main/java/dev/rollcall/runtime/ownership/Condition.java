package dev.rollcall.runtime.ownership;

import dev.rollcall.runtime.ownership.Entry.Claim;
import dev.rollcall.runtime.ownership.Entry.Ending;
import dev.rollcall.runtime.ownership.Entry.Request;
import dev.rollcall.runtime.ownership.Entry.Txn;
import dev.rollcall.runtime.ownership.Entry.Intent;
import dev.rollcall.runtime.ownership.Entry.Work;
import dev.rollcall.runtime.ownership.MemberStatus.Phase;

/** The guards of the {@link OwnershipAction transitions}. Each is a conjunct in {@code Ownership.tla}. */
public enum Condition {
  ACTOR, ELECTION,
  LEASE, NO_LEASE, OUT, ACTIVE, JOINED, NOT_CLOSED,
  FREE, HELD, CLAIMED, MARKED, MAY_WORK, RUNS, MOVABLE, MAY_YIELD, UNMARKED_WISH,
  IN_FLIGHT, ACQUISITION, RELEASE, PAUSED,
  NO_REQUEST, WAITING, OPEN, FULFILLED, HOPELESS, DECIDED,
  IDLE, BUSY, SCHEDULED, STARTING, RUNNING, IN_CALLBACK, OVERDUE, NOT_OVERDUE, MAY_BEGIN, MAY_NOT_BEGIN, MAY_NOT_WORK;

  boolean holds(Variables v) {
    return switch (this) {
      case ACTOR -> !v.isElection;
      case ELECTION -> v.isElection;

      case LEASE -> v.lease;
      case NO_LEASE -> !v.lease;
      case OUT -> v.phase == Phase.OUT;
      case ACTIVE -> v.phase == Phase.ACTIVE;
      case JOINED -> v.phase == Phase.ACTIVE || v.phase == Phase.LEAVING;
      case NOT_CLOSED -> v.phase != Phase.CLOSED;

      case FREE -> v.claim == Claim.FREE;
      case HELD -> v.claim == Claim.HELD;
      case CLAIMED -> v.claim == Claim.HELD || v.claim == Claim.RELEASING;
      case MARKED -> v.ending != Ending.NONE;
      case MAY_WORK -> v.mayWork();
      case RUNS -> v.runs();
      case MOVABLE -> v.claim == Claim.FREE || v.claim == Claim.ACQUIRING || v.runs();
      case MAY_YIELD -> v.isElection || v.intent == Intent.NONE;
      case UNMARKED_WISH ->
          (v.intent == Intent.RELEASE && v.ending != Ending.VACATE)
              || (v.intent == Intent.MOVE && v.ending == Ending.NONE);

      case IN_FLIGHT -> v.txn != Txn.NONE;
      case ACQUISITION -> v.txn == Txn.ACQUIRE || v.txn == Txn.ADOPT;
      case RELEASE -> v.txn == Txn.VACATE || v.txn == Txn.ABANDON || v.txn == Txn.MOVE;
      case PAUSED -> (v.claim == Claim.ACQUIRING || v.claim == Claim.RELEASING) && v.txn == Txn.NONE;

      case NO_REQUEST -> v.request == Request.NONE;
      case WAITING -> v.request == Request.WAITING;
      case OPEN -> v.isOpen();
      case FULFILLED -> v.isElection
          ? v.claim == Claim.FREE || (v.claim != Claim.HELD && !v.lease) : v.intent == Intent.ACQUIRE && v.runs();
      case HOPELESS -> v.claim == Claim.FREE
          ? v.phase != Phase.ACTIVE || (v.intent != Intent.ACQUIRE && v.work != Work.IDLE)
          : v.claim == Claim.HELD && v.intent == Intent.ACQUIRE
              && (v.phase != Phase.ACTIVE || (v.mayWork() && !v.lease));
      case DECIDED -> v.request != Request.NONE && !v.isOpen();

      case IDLE -> v.work == Work.IDLE;
      case BUSY -> v.work != Work.IDLE;
      case SCHEDULED -> v.work == Work.SCHEDULED;
      case STARTING -> v.work == Work.STARTING;
      case RUNNING -> v.work == Work.RUNNING;
      case IN_CALLBACK -> v.work == Work.STARTING || v.work == Work.STOPPING;
      case OVERDUE -> v.overdue;
      case NOT_OVERDUE -> !v.overdue;
      case MAY_BEGIN -> v.mayBegin();
      case MAY_NOT_BEGIN -> !v.mayBegin();
      case MAY_NOT_WORK -> !v.mayWork();
    };
  }
}
