/**
 * Replays a spec's traces on an implementation, and reports the first divergence. Start at
 * {@link dev.rollcall.conformance.replay.Replayer}; {@link dev.rollcall.conformance.replay.StepCheck} compares each
 * step and checks the invariants.
 */
package dev.rollcall.conformance.replay;
