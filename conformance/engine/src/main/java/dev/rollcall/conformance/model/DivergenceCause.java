package dev.rollcall.conformance.model;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.PrefixShrinker;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.Conjunct;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Evaluator.TrueConjunct;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The likely cause of a divergence: the false guards and the action at fault. The commands, the JUnit tests and the
 * HTML report all use this class. Immutable.
 *
 * @param guards the guards of the specification that forbid the step; empty if it is allowed, or TLC cannot tell. Also
 *     empty if the step violates a rule, because the implementation may then have refused it correctly
 * @param action the action at fault. Empty if the step matched the spec but a property is violated, because the bug may
 *     then be in other code, such as a fence
 */
public record DivergenceCause(List<FalseConjunct> guards, Optional<String> action) {
  /** @param model the trace's model, in which TLC evaluates the guards */
  public static DivergenceCause of(PrefixShrinker.Failure failure, Optional<TlcRun> model) {
    return of(failure.trace(), failure.diverged().tried().map(ActionInstance::step).orElse(""),
        failure.diverged().kind().name(), model);
  }

  /** Finds the cause in a saved trace, whose notes describe the divergence. */
  public static DivergenceCause ofSaved(Trace trace, Optional<TlcRun> model) {
    Map<String, String> notes = trace.header().notes();
    return of(trace, notes.getOrDefault("tried", ""), notes.getOrDefault("kind", ""), model);
  }

  private static DivergenceCause of(Trace trace, String tried, String kind, Optional<TlcRun> model) {
    if (kind.equals(ReplayResult.Kind.INVARIANT_VIOLATED.name())) {
      return new DivergenceCause(List.of(), Optional.empty());
    }
    TraceState last = trace.states().get(trace.steps());
    String action = tried.isEmpty() ? last.action() : tried.replaceFirst("(?s)\\(.*", "");
    return new DivergenceCause(
        tried.isEmpty() || model.isEmpty() ? List.of() : brokenGuards(model.get(), last, tried), Optional.of(action));
  }

  /** Finds a model in a directory's manifest. A missing or invalid manifest must not hide the divergence. */
  public static Optional<TlcRun> listedModel(Path specDir, String name) {
    try {
      return Manifest.readIgnoringUnlisted(specDir).entry(name).map(entry -> entry.runIn(specDir));
    } catch (BadManifestException e) {
      return Optional.empty();
    }
  }

  /** Returns the broken guards and the Java class, each line with its newline. Empty if neither is known. */
  public String text(Function<String, Optional<String>> classOfAction) {
    return Stream.concat(guardLines().stream(), classLine(classOfAction).stream()).map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /** Returns a line for each guard, followed by the values that it read. */
  public List<String> guardLines() {
    return guardLines("Broken guard", guards);
  }

  /** Like {@link #guardLines()}, for any guards. */
  public static List<String> guardLines(String heading, List<? extends Conjunct> guards) {
    List<String> lines = new ArrayList<>();
    for (Conjunct guard : guards) {
      lines.add(heading + ": " + describe(guard));
      guard.values().forEach((name, value) -> lines.add("    " + name + " = " + value));
    }
    return lines;
  }

  public Optional<String> classLine(Function<String, Optional<String>> classOfAction) {
    return action.flatMap(classOfAction).map(name -> "Java class: " + name);
  }

  /** Returns a guard's formula and location, on one line. */
  public static String describe(Conjunct guard) {
    return guard.formula().replaceAll("\\s+", " ") + " (" + guard.module() + ".tla, line " + guard.line() + ")";
  }

  private static List<FalseConjunct> brokenGuards(TlcRun model, TraceState last, String tried) {
    try {
      return Tlc.evaluate(model, spec -> falseGuards(spec, last, tried::equals)).orElse(List.of());
    } catch (SpecErrorException | IllegalArgumentException e) {
      return List.of();
    }
  }

  /**
   * Returns the false guards of a step in a state of a trace; empty if the spec has no such step in that state.
   *
   * @param isStep recognizes the step's text, which may include the values that the action chooses
   */
  static Optional<List<FalseConjunct>> falseGuards(Evaluator spec, TraceState at, Predicate<String> isStep) {
    StateHandle state = spec.with(spec.initialStates().get(0), at.vars());
    return labelOf(spec, state, isStep).map(label -> spec.falseConjuncts(state, label));
  }

  /** Returns the guards that allow the last step of a trace; none if TLC cannot tell. */
  public static List<TrueConjunct> guardsOfLastStep(Trace trace, TlcRun model) {
    TraceState last = trace.states().getLast();
    try {
      return Tlc.evaluate(model, spec -> {
        StateHandle from = spec.with(spec.initialStates().get(0), trace.states().get(trace.steps() - 1).vars());
        return labelOf(spec, from, last.step()::equals)
            .map(label -> spec.trueConjuncts(from, label, spec.with(from, last.vars()))).orElse(List.of());
      });
    } catch (SpecErrorException | IllegalArgumentException e) {
      return List.of();
    }
  }

  private static Optional<ActionLabel> labelOf(Evaluator spec, StateHandle state, Predicate<String> isStep) {
    return spec.actions(state).stream()
        .filter(label -> isStep.test(label.step()) || state.choices(label, Optional.empty()).stream()
            .anyMatch(all -> isStep.test(TraceState.step(label.action(), all))))
        .findFirst();
  }
}
