package dev.rollcall.runtime.ownership;

import dev.rollcall.runtime.ownership.Entry.Claim;
import dev.rollcall.runtime.ownership.Entry.Ending;
import dev.rollcall.runtime.ownership.Entry.Request;
import dev.rollcall.runtime.ownership.Entry.Txn;
import dev.rollcall.runtime.ownership.Entry.Wish;
import dev.rollcall.runtime.ownership.Entry.Work;
import dev.rollcall.runtime.ownership.Situation.Kind;
import dev.rollcall.runtime.ownership.Situation.Phase;

/**
 * The variables of {@code Ownership.tla} during one step, and the operators that several of its actions share. Not
 * thread-safe; lives as long as the step.
 */
public final class Variables {
  final Kind kind;
  final boolean isElection;
  /** The parameter of {@link Transition#ACQUIRED}. */
  final long epoch;
  Phase phase;
  boolean lease;
  Claim claim;
  Txn txn;
  boolean doubt;
  long held;
  Ending ending;
  Wish wish;
  Request request;
  Work work;
  long told;

  Variables(Situation situation, Entry entry, long epoch) {
    this.kind = situation.kind();
    this.isElection = kind == Kind.ELECTION;
    this.epoch = epoch;
    this.phase = situation.phase();
    this.lease = situation.lease();
    this.claim = entry.claim();
    this.txn = entry.txn();
    this.doubt = entry.doubt();
    this.held = entry.held();
    this.ending = entry.ending();
    this.wish = entry.wish();
    this.request = entry.request();
    this.work = entry.work();
    this.told = entry.told();
  }

  Situation situation() {
    return new Situation(kind, phase, lease);
  }

  Entry entry() {
    return new Entry(claim, txn, doubt, held, ending, wish, request, work, told);
  }

  boolean isOpen() {
    return request == Request.WAITING || request == Request.SENT;
  }

  boolean mayWork() {
    return claim == Claim.HELD && ending == Ending.NONE;
  }

  boolean runs() {
    return mayWork() && lease;
  }

  boolean mayBegin() {
    return claim == Claim.HELD && lease && (!isElection || ending == Ending.NONE);
  }

  boolean mayBeApplied() {
    return doubt && (claim == Claim.RELEASING || (wish == Wish.ACQUIRE && !lease));
  }

  Request ifSent(Request answer) {
    return request == Request.SENT ? answer : request;
  }

  void asks(Wish what) {
    wish = what;
    request = Request.WAITING;
  }

  void freed(Request answer) {
    claim = Claim.FREE;
    txn = Txn.NONE;
    doubt = false;
    held = 0;
    ending = Ending.NONE;
    request = answer;
    wish = isElection || answer == Request.WAITING ? wish : Wish.NONE;
  }

  void ends(Ending how) {
    if ((claim == Claim.ACQUIRING || claim == Claim.HELD) && ending == Ending.NONE) {
      ending = how;
    }
  }

  void acquiring() {
    claim = Claim.ACQUIRING;
    txn = wish == Wish.ACQUIRE && ending == Ending.NONE ? Txn.ACQUIRE : Txn.ADOPT;
    request = !isElection && isOpen() ? Request.SENT : request;
  }

  void releasing() {
    if (ending == Ending.LEAVE) {
      freed(request);
      return;
    }
    boolean serves = (wish == Wish.RELEASE && ending == Ending.VACATE) || (wish == Wish.MOVE && ending == Ending.MOVE);
    claim = Claim.RELEASING;
    txn = ending == Ending.VACATE ? Txn.VACATE : ending == Ending.MOVE ? Txn.MOVE : Txn.ABANDON;
    request = !isElection && isOpen() && serves ? Request.SENT : request;
  }

  void abandons(Request answer) {
    txn = Txn.NONE;
    request = answer;
    ending = ending == Ending.MOVE ? Ending.ABANDON : ending;
  }

  void drops() {
    boolean mayPlace = wish == Wish.ACQUIRE && (txn == Txn.ACQUIRE || doubt);
    boolean isInDoubt = request == Request.SENT && (claim == Claim.RELEASING || mayPlace);
    freed(isElection || !isOpen() ? request : isInDoubt ? Request.UNKNOWN : Request.REFUSED);
  }
}
