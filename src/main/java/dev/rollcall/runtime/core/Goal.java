package dev.rollcall.runtime.core;

import static dev.rollcall.runtime.core.MemberState.transition;

import dev.rollcall.Complaint;
import dev.rollcall.runtime.ownership.LeaveStage;
import java.util.Optional;

/**
 * The desired state of a member, independent of its {@link Lifecycle}: a member that was marked as failed still wants
 * to be a member. A transition from an illegal state throws {@link IllegalStateException}. Immutable.
 */
public sealed interface Goal {
  /** The application has not asked to join yet. */
  record None() implements Goal {}

  /** The application has asked to leave, and the member has left. */
  record Left() implements Goal {}

  /** The member should join the cluster, and rejoin after a failure. */
  record Member() implements Goal {}

  /**
   * @param why the reason why the member enters a terminal state after leaving; empty for an ordinary leave
   * @param isTemporary whether the member leaves only to let others join, and then joins again by itself
   */
  record Leave(Optional<Complaint> why, LeaveStage stage, boolean isTemporary) implements Goal {}

  /** The member was forced out of the cluster, and stays out until the application asks it to join again. */
  record Terminal(Complaint why) implements Goal {}

  /** Handles a join request in any state. A leave that is in progress completes first. */
  default Goal askedToJoin() {
    return this instanceof Leave ? new Leave(Optional.empty(), stage(), isTemporary()) : new Member();
  }

  default Goal askedToLeave() {
    return new Leave(terminal(), stage(), false);
  }

  default Goal leavesTemporarily() {
    return transition(this, new Leave(Optional.empty(), stage(), true), Member.class);
  }

  default boolean isTemporary() {
    return false;
  }

  /** Begins a forced leave, because the member was evicted or has abandoned a join partway through. */
  default Goal mustLeave(Complaint why) {
    return transition(this, new Leave(Optional.of(why), stage(), false), Member.class, Leave.class);
  }

  /** Advances the leave to the given stage. A leave never returns to an earlier stage. */
  default Goal reached(LeaveStage next) {
    LeaveStage furthest = next.compareTo(stage()) > 0 ? next : stage();
    return transition(this, new Leave(terminal(), furthest, isTemporary()), Leave.class);
  }

  default LeaveStage stage() {
    return this instanceof Left || this instanceof Terminal ? LeaveStage.LEFT : LeaveStage.SERVING;
  }

  /** Enters the terminal state, for a process that is out of the cluster and is not allowed to rejoin. */
  default Goal mustStayOut(Complaint why) {
    return transition(this, new Terminal(why), Member.class, Terminal.class);
  }

  /** @param joinsAgain whether the application asked to rejoin while the member was leaving */
  default Goal left(boolean joinsAgain) {
    Goal next = joinsAgain || isTemporary() ? new Member()
        : terminal().<Goal>map(Terminal::new).orElseGet(Left::new);
    return transition(this, next, Leave.class);
  }

  /** Returns the reason for the member's terminal state, even if the member is still leaving. */
  default Optional<Complaint> terminal() {
    if (this instanceof Terminal terminal) {
      return Optional.of(terminal.why());
    }
    return this instanceof Leave leave ? leave.why() : Optional.empty();
  }
}
