package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/** Handles a trace's variables that the adapter {@linkplain SystemUnderTest.Factory#unobserved does not read}. */
final class UnobservedVariables {
  private UnobservedVariables() {}

  private static boolean areIn(TraceState state, SystemUnderTest.Factory factory) {
    return !Collections.disjoint(state.vars().keySet(), factory.unobserved());
  }

  static void requireNone(TraceState state, SystemUnderTest.Factory factory) {
    if (areIn(state, factory)) {
      throw new UnreplayableTraceException("the adapter does not observe " + new TreeSet<>(factory.unobserved())
          + ", and one trace does not tell which other values are possible. Explore the model instead. If the steps"
          + " determine these variables, leave them out of the trace with "
          + Remedy.of("--ignore", "ItfOptions.ignoring"));
    }
  }

  /** Returns the variables of a state that can be compared. */
  static Map<String, Value> omittedFrom(TraceState state, SystemUnderTest.Factory factory) {
    if (!areIn(state, factory)) {
      return state.vars();
    }
    Map<String, Value> observed = new LinkedHashMap<>(state.vars());
    observed.keySet().removeAll(factory.unobserved());
    return observed;
  }

  /** Adds a note if the divergence rests on assumed values. */
  static Diverged noted(Diverged found, SystemUnderTest.Factory factory) {
    if (!areIn(found.expected(), factory)) {
      return found;
    }
    Mismatch noted = new Mismatch(found.kind(), found.details()).withNote("Not observed, and assumed to be as in the"
        + " trace: " + String.join(", ", new TreeSet<>(factory.unobserved())) + ". If the implementation may choose"
        + " other values, steer it with @Wanted, or explore the model instead.");
    return new Diverged(found.step(), found.kind(), found.expected(), found.tried(), noted.details());
  }
}
