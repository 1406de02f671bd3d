package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.TraceState;
import java.util.List;

/**
 * The result of random walks, which stop at the first violation.
 *
 * @param spec the spec, or {@link SpecInfo#NONE} if it could not be loaded
 * @param outcome {@code Passed} when all traces satisfy all invariants and action properties; temporal properties are
 *     not checked on a finite walk
 * @param traces the completed traces, each starting with its initial state
 */
public record WalkResult(SpecInfo spec, Outcome outcome, List<List<TraceState>> traces) {}
