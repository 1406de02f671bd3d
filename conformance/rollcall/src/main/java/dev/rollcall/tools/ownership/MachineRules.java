package dev.rollcall.tools.ownership;

import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.OwnershipAction;
import java.util.Optional;

/**
 * The two entry points of the ownership state machine, either of which a mutant may replace. Immutable.
 *
 * @param take takes one transition, like an action of the specification
 * @param step handles an event and the automatic transitions that follow it, as a member does
 */
record MachineRules(Call take, Call step) {
  static final MachineRules STANDARD = new MachineRules(MachineState::take,
      (state, event, epoch) -> Machine.step(state.status(), state.entry(), event, epoch));

  interface Call {
    /** Returns the result of the transition, or empty if the state machine refuses it. */
    Optional<Machine.Step> on(MachineState state, OwnershipAction transition, long epoch);
  }
}
