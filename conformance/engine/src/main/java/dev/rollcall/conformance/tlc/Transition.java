package dev.rollcall.conformance.tlc;

/**
 * An outgoing edge of a state in the spec's state graph.
 *
 * @param to the target state; two actions with the same target are separate transitions
 * @param isNew whether this transition is the first in the run to reach the target
 * @param isExcluded whether a CONSTRAINT excludes the target: the spec allows the step, but TLC neither counts it nor
 *     expands the target
 */
public record Transition(StateHandle to, ActionLabel label, boolean isNew, boolean isExcluded) {}
