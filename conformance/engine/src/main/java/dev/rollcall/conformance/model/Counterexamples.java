package dev.rollcall.conformance.model;

import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfWriter;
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
import java.util.function.Predicate;

/** Saves and formats TLC's counterexamples as replayable traces. Stateless. */
public final class Counterexamples {
  private Counterexamples() {}

  /**
   * Writes the counterexample of a violated model.
   *
   * @param spec TLC's description of the loaded model
   * @param command the command that checks a model, without the model argument
   * @return the formatted steps and the file's path; empty if there is no counterexample
   */
  public static Optional<String> write(
      Manifest.Configured model, SpecInfo spec, Outcome outcome, Path directory, String command)
      throws IOException {
    if (!(outcome instanceof Outcome.Violated violated)
        || violated.counterexample().steps().isEmpty()) {
      return Optional.empty();
    }
    TraceHeader header = model.header(spec).withNote("violates", violated.property());
    if (model instanceof Manifest.Model) {
      header = header.withNote("command", command + " " + model.name());
    }
    Trace trace = new Trace(header, violated.counterexample().steps());
    Path file = file(model, violated, Files.createDirectories(directory));
    ItfWriter.write(trace, file, ItfWriter.Layout.READABLE);
    return Optional.of(text(trace) + continuation(violated.counterexample()) + "\ncounterexample: " + file);
  }

  /** Returns the line that says how an infinite counterexample continues; empty for a finite one. */
  private static String continuation(Outcome.Counterexample counterexample) {
    if (counterexample.stuttering()) {
      return "\n      then it stutters forever";
    } else if (counterexample.loopStart().isEmpty()) {
      return "";
    }
    return "\n      then back to state " + counterexample.loopStart().getAsInt()
        + counterexample.loopLabel().map(label -> " by " + label.step()).orElse("");
  }

  /** Formats the initial state of a trace, and each step with the variables that it changes. */
  public static String text(Trace trace) {
    List<String> lines = new ArrayList<>();
    Map<String, Value> before = Map.of();
    for (TraceState state : trace.states()) {
      lines.add(String.format(Locale.ROOT, "%4d  %s", state.index(), state.step()));
      List<String> details = state.index() == 0 ? values(state, any -> true) : Difference.changes(before, state.vars());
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
      return values(first, any -> true);
    }
  }

  private static List<String> values(TraceState state, Predicate<String> isShown) {
    return state.vars().keySet().stream().filter(isShown).map(name -> name + " = " + state.vars().get(name)).toList();
  }

  /** Returns the output file of {@link #write}. Sanitizes the property's name, which may be a source location. */
  public static Path file(Manifest.Configured model, Outcome.Violated violated, Path directory) {
    return directory
        .resolve(model.name() + "." + violated.property().replaceAll("[^A-Za-z0-9_]+", "-") + ItfWriter.SUFFIX);
  }
}
