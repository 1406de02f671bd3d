package dev.rollcall.conformance.verify.answer;

import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.tlc.Evaluator.TrueConjunct;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.jobs.TraceRegression;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the edited guards that allow the last step of a counterexample. A guard counts as edited if its text is new, or
 * if it uses an edited definition. Stateless.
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
    if (!applyTo(trace) || changes.isEmpty() || entry.isEmpty()) {
      return List.of();
    }
    SuspectEdits suspects = new SuspectEdits(specDir, manifest, entry.get());
    DefinitionEdits edits = new DefinitionEdits(specDir);
    return DivergenceCause.guardsOfLastStep(trace, entry.get().runIn(specDir)).stream()
        .filter(guard -> changes.stream()
            .anyMatch(suspects.ofFormula(guard.formula()).or(change -> edits.hasEdited(change, guard))))
        .toList();
  }
}
