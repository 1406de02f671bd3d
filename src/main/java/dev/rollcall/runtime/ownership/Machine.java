package dev.rollcall.runtime.ownership;

import dev.rollcall.runtime.ownership.Entry.Claim;
import dev.rollcall.runtime.ownership.Entry.Ending;
import dev.rollcall.runtime.ownership.Entry.Request;
import dev.rollcall.runtime.ownership.Entry.Txn;
import dev.rollcall.runtime.ownership.Entry.Work;
import dev.rollcall.runtime.ownership.MemberStatus.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ownership state machine of one actor or election, as pure functions. TLA+: {@code Ownership}.
 *
 * <p>{@link Entry.Claim} tracks ownership in the store, with at most one transaction in flight. {@link Entry.Work}
 * tracks the application's code, with at most one callback in flight. Three rules connect them:
 *
 * <ol>
 *   <li>Start only when the claim is held and the lease is valid.
 *   <li>Stop as soon as the claim must be given up. An election's claim ends with the lease. An actor also stops
 *       then, but keeps its claim, so the first rule restarts it.
 *   <li>Release only when the work is idle, or after the drain timeout.
 * </ol>
 *
 * <p>After an unknown outcome, the transaction is retried, and later requests queue behind it. A claim also ends in a
 * leaving member's batched handover, and when the node has left or is marked as failed.
 */
public final class Machine {
  /**
   * The transitions that need no event, in priority order. SCHEDULE (queue the start callback) precedes MARK (mark for
   * release), so that an actor starts before it is released.
   */
  private static final List<OwnershipAction> AUTOMATIC = List.of(
      OwnershipAction.ANSWER, OwnershipAction.GRANT, OwnershipAction.REFUSE,
      OwnershipAction.CANCEL, OwnershipAction.SCHEDULE, OwnershipAction.MARK,
      OwnershipAction.STOP, OwnershipAction.RELEASE, OwnershipAction.ACQUIRE);

  private Machine() {}

  /** A side effect that the caller must perform after a step. */
  public enum Effect {
    /** Run the acquire or release transaction that the entry specifies, and report its result. */
    TRANSACT,
    /** Set the timer for {@link OwnershipAction#RETRY}. */
    PAUSE,
    /** Set the timer for {@link OwnershipAction#DRAIN_TIMEOUT}. */
    DRAIN,
    /** On an executor, apply the transition {@link OwnershipAction#BEGIN} and invoke the start callback. */
    START,
    /** Invoke the stop callback. */
    STOP,
    /** Interrupt the application's running jobs, without waiting for a callback to return. */
    INTERRUPT,
    /** Hand the stopped actor over to another member, because this member is leaving. */
    HAND_OVER,
    /** Complete the request's future. */
    GRANT,
    /** Fail the request's future, reporting that the request had no effect. */
    REFUSE,
    /** Fail the request's future, reporting that the outcome of the request is unknown. */
    DOUBT
  }

  /** The state after a step, and its effects in order. */
  public record Step(MemberStatus status, Entry entry, List<Effect> effects) {
    public Step {
      effects = List.copyOf(effects);
    }
  }

  /**
   * Applies an event's transition, followed by all enabled automatic transitions.
   *
   * @param epoch the parameter of {@link OwnershipAction#ACQUIRED}
   * @return empty if a guard does not hold
   */
  public static Optional<Step> step(MemberStatus status, Entry entry, OwnershipAction event, long epoch) {
    Variables variables = new Variables(status, entry, epoch);
    if (!holdAll(event.guards(), variables)) {
      return Optional.empty();
    }
    List<Effect> effects = new ArrayList<>(2);
    Entry now = take(event, variables, entry, effects);
    for (int next = 0; next < AUTOMATIC.size(); next++) {
      if (holdAll(AUTOMATIC.get(next).guards(), variables)) {
        now = take(AUTOMATIC.get(next), variables, now, effects);
        next = -1;
      }
    }
    return Optional.of(new Step(variables.status(), now, effects));
  }

  /** Applies a single transition, like an action of the specification, if the given guards hold. */
  public static Optional<Step> take(
      MemberStatus status, Entry entry, OwnershipAction transition, List<Condition> guards, long epoch) {
    Variables variables = new Variables(status, entry, epoch);
    if (!holdAll(guards, variables)) {
      return Optional.empty();
    }
    List<Effect> effects = new ArrayList<>(2);
    Entry after = take(transition, variables, entry, effects);
    return Optional.of(new Step(variables.status(), after, effects));
  }

  private static boolean holdAll(List<Condition> guards, Variables variables) {
    for (int i = 0; i < guards.size(); i++) {
      if (!guards.get(i).holds(variables)) {
        return false;
      }
    }
    return true;
  }

  /** Derives the side effects by comparing the old and the new state, so that no transition can omit one. */
  private static Entry take(OwnershipAction transition, Variables variables, Entry before, List<Effect> effects) {
    transition.effect(variables);
    Entry after = variables.entry();
    if (before.mayWork() && !after.mayWork() && after.startedEpoch() > 0) {
      effects.add(Effect.INTERRUPT);
    }
    if (before.txn() == Txn.NONE && after.txn() != Txn.NONE) {
      effects.add(Effect.TRANSACT);
    }
    if (!before.isPaused() && after.isPaused()) {
      effects.add(Effect.PAUSE);
    }
    if (!before.isDraining() && after.isDraining()) {
      effects.add(Effect.DRAIN);
    }
    if (before.work() != after.work() && (after.work() == Work.SCHEDULED || after.work() == Work.STOPPING)) {
      effects.add(after.work() == Work.SCHEDULED ? Effect.START : Effect.STOP);
    }
    if (before.ending() == Ending.LEAVE && after.claim() == Claim.FREE && variables.phase == Phase.LEAVING) {
      effects.add(Effect.HAND_OVER);
    }
    if (before.request() != Request.NONE && after.request() == Request.NONE) {
      effects.add(before.request() == Request.GRANTED ? Effect.GRANT
          : before.request() == Request.REFUSED ? Effect.REFUSE : Effect.DOUBT);
    }
    return after;
  }
}
