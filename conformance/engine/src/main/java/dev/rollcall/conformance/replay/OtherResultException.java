package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceState;
import java.util.stream.Collectors;

/**
 * Thrown if the spec leaves a choice to the system, and the system's result is not the one in the trace. That shows no
 * divergence. It is no pass either, because the rest of the trace, which might show one, cannot be replayed.
 */
public final class OtherResultException extends UnreplayableTraceException {
  private static final long serialVersionUID = 1L;

  OtherResultException(String message) {
    super(message);
  }

  /** @param verdict a sentence on what the spec allows, without its full stop */
  static OtherResultException of(TraceState state, Mismatch mismatch, String verdict) {
    String parts = mismatch.details().differences().stream().flatMap(variable -> variable.parts().stream())
        .map(part -> part.path() + " is " + part.right() + " instead of " + part.left())
        .collect(Collectors.joining("; "));
    return new OtherResultException(state.step() + " has another result in the implementation than in the trace: "
        + (parts.isEmpty() ? "it returns another value" : parts) + ". " + verdict + ". The rest of the trace cannot be"
        + " replayed. To check an implementation that makes its own choices, use "
        + Remedy.of("explore or verify", "Conformance.check, or steer it with @Wanted"));
  }
}
