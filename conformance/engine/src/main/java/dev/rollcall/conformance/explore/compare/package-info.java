/**
 * Decides whether steps and state graphs match the spec. A verdict is only as correct as this code, so it is kept apart
 * from the search and the reports. Start at {@link dev.rollcall.conformance.explore.compare.CanonicalHash} for graph
 * digests, and at {@link dev.rollcall.conformance.explore.compare.FaultCheck} for store failures.
 * {@link dev.rollcall.conformance.replay.StepCheck} checks a single fault-free step.
 */
package dev.rollcall.conformance.explore.compare;
