package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the guards of the specification that forbid a step which the implementation took. Stateless. */
public final class BrokenGuards {
  private BrokenGuards() {}

  /** Returns a line for each guard, followed by the values that it read. */
  public static List<String> lines(List<FalseConjunct> guards) {
    List<String> lines = new ArrayList<>();
    for (FalseConjunct guard : guards) {
      lines.add("Broken guard: " + describe(guard));
      guard.values().forEach((name, value) -> lines.add("    " + name + " = " + value));
    }
    return lines;
  }

  /** Returns a guard's formula and location, on one line. */
  public static String describe(FalseConjunct guard) {
    return guard.formula().replaceAll("\\s+", " ") + " (" + guard.module() + ".tla, line " + guard.line() + ")";
  }

  /** Returns the guards that forbid a step in the last state of a trace; empty if TLC cannot evaluate them. */
  public static List<FalseConjunct> find(TlcRun run, Trace trace, String tried) {
    try {
      return Tlc.evaluate(run, spec -> falseConjuncts(spec, trace.states().get(trace.steps()), tried));
    } catch (SpecErrorException | IllegalArgumentException e) {
      return List.of();
    }
  }

  private static List<FalseConjunct> falseConjuncts(Evaluator spec, TraceState last, String tried) {
    StateHandle state = spec.with(spec.initialStates().get(0), last.vars());
    return spec.actions(state).stream().filter(label -> state.choices(label, Optional.empty()).stream()
        .anyMatch(all -> label.step().equals(tried) || TraceState.step(label.action(), all).equals(tried)))
        .findFirst().map(label -> spec.falseConjuncts(state, label)).orElse(List.of());
  }
}
