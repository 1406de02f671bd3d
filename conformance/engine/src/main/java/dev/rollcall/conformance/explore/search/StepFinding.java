package dev.rollcall.conformance.explore.search;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.tlc.StateHandle;
import java.util.Optional;

/**
 * A failed check, before its trace is reconstructed.
 *
 * @param in the source state of the step, or the initial state that did not match
 * @param step the failing step; empty for an initial state
 * @param to the expected next state, if the check compared the system with one
 */
public record StepFinding(
    Check check, StateHandle in, Optional<ActionInstance> step, Optional<StateHandle> to, Mismatch mismatch) {}
