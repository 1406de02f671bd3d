package dev.rollcall.tools.ownership;

import static dev.rollcall.runtime.ownership.OwnershipAction.ACQUIRE;
import static dev.rollcall.runtime.ownership.OwnershipAction.ANSWER;
import static dev.rollcall.runtime.ownership.OwnershipAction.ARRIVE;
import static dev.rollcall.runtime.ownership.OwnershipAction.CANCEL;
import static dev.rollcall.runtime.ownership.OwnershipAction.DENIED;
import static dev.rollcall.runtime.ownership.OwnershipAction.DRAIN_TIMEOUT;
import static dev.rollcall.runtime.ownership.OwnershipAction.FAILED;
import static dev.rollcall.runtime.ownership.OwnershipAction.GRANT;
import static dev.rollcall.runtime.ownership.OwnershipAction.MARK;
import static dev.rollcall.runtime.ownership.OwnershipAction.REFUSE;
import static dev.rollcall.runtime.ownership.OwnershipAction.RELEASE;
import static dev.rollcall.runtime.ownership.OwnershipAction.RETRY;
import static dev.rollcall.runtime.ownership.OwnershipAction.SCHEDULE;
import static dev.rollcall.runtime.ownership.OwnershipAction.STOP;
import static dev.rollcall.runtime.ownership.OwnershipAction.UNKNOWN;

import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.Machine.Effect;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.MemberStatus.Phase;
import dev.rollcall.runtime.ownership.OwnershipAction;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the contract of {@link Machine#step}. The method must first apply the event's transition. It must then apply
 * automatic actions, which need no event, in any order until none is enabled. It must return exactly the side effects
 * of all these transitions.
 */
final class StepContract {
  static final String NAME = "StepIsEventThenAutomatic";

  /** The actions that need no external event: TLA+ {@code Automatic}. */
  static final List<OwnershipAction> AUTOMATIC =
      List.of(ANSWER, GRANT, REFUSE, CANCEL, SCHEDULE, MARK, STOP, RELEASE, ACQUIRE);

  private static final Set<OwnershipAction> BEGIN_ATTEMPT = EnumSet.of(ARRIVE, ACQUIRE, RELEASE, DRAIN_TIMEOUT, RETRY);
  private static final Set<OwnershipAction> END_ATTEMPT = EnumSet.of(DENIED, FAILED, UNKNOWN);

  /** Bounds the search in case automatic actions form a cycle. Real sequences are far shorter. */
  private static final int MAX_AUTOMATIC = 16;

  private StepContract() {}

  /** Returns whether no automatic action is enabled. The state machine receives events only in such states. */
  static boolean isQuiescent(MachineState state) {
    for (OwnershipAction automatic : AUTOMATIC) {
      if (state.take(automatic, 0).isPresent()) {
        return false;
      }
    }
    return true;
  }

  /** Describes how the handling of an event violates the contract, or returns empty if it does not. */
  static Optional<String> violation(MachineRules.Call step, MachineState state, OwnershipAction event, long epoch) {
    Optional<Machine.Step> found = step.on(state, event, epoch);
    boolean holds = found.isPresent() ? leadsTo(found.get(), state, event, epoch, List.of(), MAX_AUTOMATIC)
        : state.take(event, epoch).isEmpty();
    return holds ? Optional.empty() : Optional.of(Machine.class.getName() + ".step "
        + found.map(result -> "handles the event " + OwnershipAdapter.action(event) + " with " + describe(state, result)
            + ". That action, followed by automatic ones, cannot produce this result")
            .orElse("refuses the event " + OwnershipAdapter.action(event) + ", although its action is enabled"));
  }

  private static String describe(MachineState before, Machine.Step result) {
    List<String> changes = Difference.changes(before.variables(), MachineState.after(result).variables());
    return (changes.isEmpty() ? "no change" : "the changes " + String.join(", ", changes)) + " and "
        + (result.effects().isEmpty() ? "no side effect" : "the side effects " + result.effects());
  }

  /** Returns whether the transition, followed by some sequence of automatic actions, produces the result. */
  private static boolean leadsTo(
      Machine.Step result, MachineState state, OwnershipAction transition, long epoch, List<Effect> earlier, int left) {
    Optional<Machine.Step> taken = state.take(transition, epoch);
    if (taken.isEmpty() || left == 0) {
      return false;
    }
    MachineState after = MachineState.after(taken.get());
    List<Effect> effects = new ArrayList<>(earlier);
    effects.addAll(effects(transition, state.entry(), after));
    for (OwnershipAction automatic : AUTOMATIC) {
      if (leadsTo(result, after, automatic, 0, effects, left - 1)) {
        return true;
      }
    }
    return after.equals(MachineState.after(result)) && effects.equals(result.effects()) && isQuiescent(after);
  }

  /**
   * Returns the expected side effects of a transition. The state machine derives side effects from its state. To be an
   * independent check, this method derives them from the kind of transition where possible.
   */
  private static List<Effect> effects(OwnershipAction transition, Entry before, MachineState state) {
    Entry after = state.entry();
    List<Effect> effects = new ArrayList<>();
    boolean works = after.work() != Entry.Work.IDLE && after.work() != Entry.Work.SCHEDULED;
    if (works && before.mayWork() && !after.mayWork()) {
      effects.add(Effect.INTERRUPT);
    }
    if (BEGIN_ATTEMPT.contains(transition) && after.claim() != Entry.Claim.FREE) {
      effects.add(Effect.TRANSACT);
    }
    if (END_ATTEMPT.contains(transition) && after.claim() != Entry.Claim.FREE) {
      effects.add(Effect.PAUSE);
    }
    if (before.mayWork() && state.take(DRAIN_TIMEOUT, 0).isPresent()) {
      effects.add(Effect.DRAIN);
    }
    // If the transition itself fails to stop the work, the comparison with the specification reports that, at its step.
    boolean stopsWithLease = after.work() == Entry.Work.STOPPING
        && state.status().kind() != MemberStatus.Kind.ELECTION && !state.status().lease()
        && ((transition == OwnershipAction.LAPSE && before.work() == Entry.Work.RUNNING)
            || (transition == OwnershipAction.RETURN && before.work() == Entry.Work.STARTING));
    if (transition == SCHEDULE || transition == STOP || stopsWithLease) {
      effects.add(transition == SCHEDULE ? Effect.START : Effect.STOP);
    }
    if (state.status().phase() == Phase.LEAVING && before.ending() == Entry.Ending.LEAVE
        && after.claim() == Entry.Claim.FREE) {
      effects.add(Effect.HAND_OVER);
    }
    if (transition == ANSWER) {
      effects.add(switch (before.request()) {
        case GRANTED -> Effect.GRANT;
        case REFUSED -> Effect.REFUSE;
        default -> Effect.DOUBT;
      });
    }
    return effects;
  }
}
