/**
 * TLA+ values and traces, and their JSON encoding, the Informal Trace Format (ITF). Independent of TLC. Start at
 * {@link dev.rollcall.conformance.trace.Trace} and {@link dev.rollcall.conformance.trace.Value}.
 */
package dev.rollcall.conformance.trace;
