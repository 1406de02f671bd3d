package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.Difference.VariableDifference;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;

/** Rejects a trace from Quint or Apalache that lacks what a replay needs, and says how to generate it. */
final class ForeignTraces {
  private ForeignTraces() {}

  static void requireAction(TraceState state) {
    if (!state.hasAction() && state.arePicks()) {
      // Picks show that the tool did record the step, so the advice below would not help.
      throw new UnreplayableTraceException("the action that leads here has an empty name. With --mbt, Quint writes"
          + " that for a branch of any { ... } that calls no named action. Name the branch: move it into an action"
          + " of its own, and generate the trace again. If a variable holds the name, set it in every branch");
    } else if (!state.hasAction()) {
      throw new UnreplayableTraceException(
          "the trace does not name the action that leads here. Quint names it if it runs with --mbt. For Apalache,"
              + " keep it in a variable of the spec, and give that to "
              + Remedy.of("--action-from", "ItfOptions.actionFrom") + ". Or record it as"
              + " the string \"action\", and its parameters as the object \"params\", in the state's \"#meta\"");
    }
  }

  /** Throws if a variable differs whose value the tool could not write in full. */
  static void requireComparable(Mismatch mismatch) {
    for (VariableDifference difference : mismatch.details().differences()) {
      if (isUnserializable(difference.expected())) {
        throw new UnreplayableTraceException("variable " + difference.variable()
            + " cannot be compared, because the trace has only part of its value: " + difference.expected()
            + ". Bound the spec's types so that the tool can write the whole value, or leave the variable out with "
            + Remedy.of("--ignore", "ItfOptions.ignoring"));
      }
    }
  }

  private static boolean isUnserializable(Value value) {
    return value instanceof Value.Unserializable || value.parts().stream().anyMatch(ForeignTraces::isUnserializable)
        || (value instanceof Value.Fun function
            && function.entries().keySet().stream().anyMatch(ForeignTraces::isUnserializable));
  }
}
