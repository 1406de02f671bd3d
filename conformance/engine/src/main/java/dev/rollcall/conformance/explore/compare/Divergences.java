package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.util.List;

/** Helpers that all searches share to build a counterexample trace and to compute its length. */
public final class Divergences {
  private Divergences() {}

  /** Returns the number of steps of a counterexample, including a final attempted step that is not in its trace. */
  public static int length(Divergence found) {
    return found.diverged().step() + (found.diverged().tried().isPresent() ? 1 : 0);
  }

  /** Returns the states as a trace, with the model and the constants of the given header. */
  public static Trace trace(TraceHeader of, List<TraceState> states) {
    List<String> variables = List.copyOf(states.get(states.size() - 1).vars().keySet());
    return new Trace(TraceHeader.of(of.module(), of.model(), "exploration", variables).withConstants(of.constants()),
        states);
  }
}
