package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.util.List;

/** Builds counterexample traces and computes their length. All searches share these helpers. */
public final class Divergences {
  private Divergences() {}

  /** Returns a counterexample's number of steps. A final attempted step counts, although the trace omits it. */
  public static int length(Divergence found) {
    return found.diverged().step() + (found.diverged().tried().isPresent() ? 1 : 0);
  }

  /** Returns the states as a trace, with the model and the constants of the given header. */
  public static Trace trace(TraceHeader of, List<TraceState> states) {
    List<String> variables = List.copyOf(states.getLast().vars().keySet());
    return new Trace(TraceHeader.of(of.module(), of.model(), "exploration", variables).withConstants(of.constants()),
        states);
  }
}
