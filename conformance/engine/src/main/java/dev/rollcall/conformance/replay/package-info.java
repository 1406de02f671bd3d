/**
 * Replays a spec's traces on an implementation, and reports the first <em>divergence</em>: a step at which the
 * implementation differs from the spec or violates an invariant. Start at
 * {@link dev.rollcall.conformance.replay.Replayer}. {@link dev.rollcall.conformance.replay.StepCheck} compares each
 * step and checks the invariants. An <em>adapter</em> connects the implementation by implementing
 * {@link dev.rollcall.conformance.replay.SystemUnderTest}.
 */
package dev.rollcall.conformance.replay;
