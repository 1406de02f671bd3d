package dev.rollcall.tools.ownership;

import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.OwnershipAction;
import java.util.Optional;

/**
 * The two ways into the machine, each of which a mutant may replace. Immutable.
 *
 * @param take takes one transition, as an action of the specification does
 * @param step takes an event and all that follows by itself, as a member does
 */
record MachineRules(Call take, Call step) {
  /** As shipped. */
  static final MachineRules STANDARD = new MachineRules(MachineState::take,
      (state, event, epoch) -> Machine.step(state.status(), state.entry(), event, epoch));

  interface Call {
    /** Returns empty if the machine refuses. */
    Optional<Machine.Step> on(MachineState state, OwnershipAction transition, long epoch);
  }
}
