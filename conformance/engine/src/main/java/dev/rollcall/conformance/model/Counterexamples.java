package dev.rollcall.conformance.model;

import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Saves and formats TLC's counterexamples as replayable traces. Stateless. */
public final class Counterexamples {
  /** The note of an infinite counterexample that says how it continues. No single step violates its property. */
  public static final String ENDING = "ending";

  private Counterexamples() {}

  /**
   * Writes the counterexample of a violated model.
   *
   * @param run the run in which TLC evaluates why a behaviour may stutter forever
   * @param spec TLC's description of the loaded model
   * @param command the command that checks a model, without the model argument
   * @return the formatted steps and the file's path; empty if there is no counterexample
   */
  public static Optional<String> write(Manifest.Configured model, TlcRun run, SpecInfo spec, Outcome outcome,
      Path directory, String command) throws IOException {
    return write(model, spec, outcome, directory, command, behaviour -> Stuttering.explain(run, behaviour));
  }

  /** Writes the counterexample of a check of safety properties, which needs no further evaluation. */
  public static Optional<String> write(
      Manifest.Configured model, SpecInfo spec, Outcome outcome, Path directory, String command)
      throws IOException {
    return write(model, spec, outcome, directory, command, behaviour -> List.of());
  }

  private static Optional<String> write(Manifest.Configured model, SpecInfo spec, Outcome outcome, Path directory,
      String command, Function<Outcome.Counterexample, List<String>> explain) throws IOException {
    if (!(outcome instanceof Outcome.Violated violated)
        || violated.counterexample().steps().isEmpty()) {
      return Optional.empty();
    }
    TraceHeader header = model.header(spec).withNote("violates", violated.property());
    if (model instanceof Manifest.Model) {
      header = header.withNote("command", command + " " + model.name());
    }
    String ending = String.join("\n", ending(violated.counterexample(), explain));
    Trace trace = new Trace(ending.isEmpty() ? header : header.withNote(ENDING, ending),
        violated.counterexample().steps());
    Path file = file(model, violated, Files.createDirectories(directory));
    ItfWriter.write(trace, file, ItfWriter.Layout.READABLE);
    return Optional.of(text(trace) + "\n" + ending.indent(6) + "counterexample: " + file);
  }

  /** Returns the lines that say how an infinite counterexample continues; none for a finite one. */
  private static List<String> ending(
      Outcome.Counterexample counterexample, Function<Outcome.Counterexample, List<String>> explain) {
    List<TraceState> steps = counterexample.steps();
    List<String> lines = new ArrayList<>();
    if (counterexample.stuttering()) {
      lines.add("then it stutters forever in this state:");
      values(steps.getLast(), _ -> true).forEach(value -> lines.add("  " + value));
    } else if (counterexample.loopStart().isPresent()) {
      lines.add("then back to state " + counterexample.loopStart().getAsInt()
          + counterexample.loopLabel().map(label -> " by " + label.step()).orElse(""));
    }
    if (!lines.isEmpty()) {
      lines.addAll(explain.apply(counterexample));
    }
    return lines;
  }

  /** Formats the initial state of a trace, and each step with the variables that it changes. */
  public static String text(Trace trace) {
    List<String> lines = new ArrayList<>();
    Map<String, Value> before = Map.of();
    for (TraceState state : trace.states()) {
      lines.add(String.format(Locale.ROOT, "%4d  %s", state.index(), state.step()));
      List<String> details = state.index() == 0 ? values(state, _ -> true) : Difference.changes(before, state.vars());
      details.forEach(detail -> lines.add("        " + detail));
      before = state.vars();
    }
    return String.join("\n", lines);
  }

  /**
   * Formats the variables whose values differ between the model's initial states, with their values in {@code first}.
   * Returns an empty list if there is only one initial state.
   */
  public static List<String> initialChoices(TlcRun model, TraceState first) {
    try {
      return Tlc.evaluate(model.withoutProperties(), spec -> {
        List<StateHandle> initial = spec.initialStates();
        return values(first, name -> initial.stream().map(state -> state.values().get(name)).distinct().count() > 1);
      });
    } catch (SpecErrorException e) {
      // TLC may have found the violation before it reached an initial state that it cannot evaluate.
      return values(first, _ -> true);
    }
  }

  private static List<String> values(TraceState state, Predicate<String> isShown) {
    return state.vars().keySet().stream().filter(isShown).map(name -> name + " = " + state.vars().get(name)).toList();
  }

  /** Returns the output file of {@link #write}. Sanitizes the property's name, which may be a source location. */
  public static Path file(Manifest.Configured model, Outcome.Violated violated, Path directory) {
    return OutputFiles.forTrace(directory
        .resolve(model.name() + "." + violated.property().replaceAll("[^A-Za-z0-9_]+", "-") + ItfWriter.SUFFIX));
  }
}
