/**
 * Reconstructs and shortens the trace of a failed check. Start at
 * {@link dev.rollcall.conformance.explore.counterexample.TraceReconstruction}.
 */
package dev.rollcall.conformance.explore.counterexample;
