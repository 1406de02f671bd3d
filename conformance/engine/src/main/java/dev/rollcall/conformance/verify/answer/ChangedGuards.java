package dev.rollcall.conformance.verify.answer;

import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.Evaluator.TrueConjunct;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.jobs.TraceRegression;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the edited guards that allow the last step of a counterexample. A guard counts as edited if its text is new, or
 * if it uses an edited definition. A new action has no edited guards, because it has no earlier version. Stateless.
 */
public final class ChangedGuards {
  private ChangedGuards() {}

  /** Returns whether a trace is a counterexample of the spec that ends with the violating step. */
  public static boolean applyTo(Trace trace) {
    Map<String, String> notes = trace.header().notes();
    return trace.steps() > 0 && notes.containsKey("violates") && !notes.containsKey(Counterexamples.ENDING);
  }

  /** @param changes the edits since the spec was last accepted */
  public static List<TrueConjunct> ofLastStep(Trace trace, Path specDir, Manifest manifest, List<Change> changes) {
    Optional<Manifest.Configured> entry = TraceRegression.entryOf(trace, manifest);
    if (!applyTo(trace) || changes.isEmpty() || entry.isEmpty()
        || newAction(trace, specDir, manifest, changes).isPresent()) {
      return List.of();
    }
    SuspectEdits suspects = new SuspectEdits(specDir, manifest, entry.get());
    DefinitionEdits edits = new DefinitionEdits(specDir);
    return DivergenceCause.guardsOfLastStep(trace, entry.get().runIn(specDir)).stream()
        .filter(guard -> changes.stream()
            .anyMatch(suspects.ofFormula(guard.formula()).or(change -> edits.hasEdited(change, guard))))
        .toList();
  }

  /** Returns the action of a counterexample's last step, if that action is new. */
  public static Optional<Definition> newAction(Trace trace, Path specDir, Manifest manifest, List<Change> changes) {
    if (!applyTo(trace)) {
      return Optional.empty();
    }
    // TLC names an action of an instantiated module Instance!Action.
    String action = trace.states().getLast().action().replaceFirst(".*!", "");
    return TraceRegression.entryOf(trace, manifest)
        .flatMap(entry -> ModuleFiles.definition(specDir, entry.module(), action))
        .filter(definition -> changes.stream().anyMatch(
            change -> change.isNew() && change.name().equals(action) && change.module().equals(definition.module())));
  }

  /** Says that the last step of a trace takes a {@linkplain #newAction new action}. */
  public static String describeNew(Definition action, Trace trace) {
    return "Step " + trace.steps() + " takes the new action " + action.name() + " (" + action.place() + ").";
  }
}
