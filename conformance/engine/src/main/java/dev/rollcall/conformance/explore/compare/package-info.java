/**
 * Decides whether steps and state graphs match the spec. Verdicts rely on this code, which is independent of search and
 * reporting. Start at {@link dev.rollcall.conformance.explore.compare.CanonicalHash} for graph digests, and at
 * {@link dev.rollcall.conformance.explore.compare.FaultCheck} for store failures.
 * {@link dev.rollcall.conformance.replay.StepCheck} checks a single fault-free step.
 */
package dev.rollcall.conformance.explore.compare;
