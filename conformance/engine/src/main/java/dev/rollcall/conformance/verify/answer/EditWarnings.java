package dev.rollcall.conformance.verify.answer;

import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.SpecVariables;
import dev.rollcall.conformance.report.MessageRow;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Warns about the parts of a spec edit that the run could not check. The warnings never fail the run. Stateless. */
public final class EditWarnings {
  private EditWarnings() {}

  /**
   * Names the witnesses whose committed steps TLC can no longer take, in one warning for each blocked action, and one
   * for each constraint that ends a trace.
   */
  public static List<MessageRow> blockedWitnesses(List<JobFindings.Regression> regressions) {
    Map<String, List<TlcMessage>> byWitness = new TreeMap<>();
    regressions.forEach(each -> each.blocked().forEach((witness, action) -> byWitness.put(witness,
        List.of(TlcMessage.warning("the committed trace can no longer be followed at " + action
            + ". Check that you meant to disable that step; a run of the whole system searches for another trace")))));
    regressions.forEach(each -> each.excluded().forEach((witness, constraint) -> byWitness.put(witness,
        List.of(TlcMessage.warning("the committed trace now leaves the constraint " + constraint
            + ". Check that you meant to tighten it; a run of the whole system searches for another trace")))));
    return MessageRow.of(byWitness);
  }

  /**
   * Warns if an action was edited, but the state graph of every affected model still equals its pin. Does not warn if
   * a model was pinned after the edit, because that pin does not show whether the edit changed the model.
   */
  public static List<MessageRow> unseenEdit(
      SpecEdits edits, List<Manifest.Model> models, JobFindings found, Optional<String> widerCommand) {
    if (edits.changes().isEmpty()) {
      return List.of();
    }
    Path specDir = edits.specDir();
    List<Manifest.Model> edited =
        models.stream().filter(model -> !model.isPinned() || model.isEdited(specDir)).toList();
    boolean isAnyPinnedSince = models.stream().anyMatch(
        model -> !model.specHash().isEmpty() && !edited.contains(model) && edits.changeDefinitionsOf(model.module()));
    if (isAnyPinnedSince || !edited.stream().allMatch(model -> hasPinnedGraph(model, found))) {
      return List.of();
    }
    Set<String> ofActions = definitionsOfActions(edited, specDir);
    List<String> unseen =
        edits.changes().stream().map(Change::name).filter(ofActions::contains).distinct().toList();
    if (unseen.isEmpty()) {
      return List.of();
    }
    String text = "this run did not see the edit of " + Answers.joinFirst(unseen) + ": no state graph changed. "
        + "Unless you only reworded it, "
        + widerCommand.map(command -> "run " + command).orElse("add a model that reaches it");
    return List.of(
        new MessageRow(TlcMessage.Kind.WARNING.label(), text, edited.stream().map(Manifest.Model::name).toList()));
  }

  private static boolean hasPinnedGraph(Manifest.Model model, JobFindings found) {
    return found.models().stream().anyMatch(checked -> checked.row().name().equals(model.name())
        && checked.row().explored() && checked.pin().hasGraphOf(model));
  }

  /** Returns the names of the models' actions, and of all definitions that those use. */
  private static Set<String> definitionsOfActions(List<Manifest.Model> models, Path specDir) {
    Map<String, Manifest.Model> byModule = new TreeMap<>();
    models.forEach(model -> byModule.putIfAbsent(model.module(), model));
    return byModule.values().stream().flatMap(model -> SpecVariables.usedByActions(model.runIn(specDir)).stream())
        .collect(Collectors.toSet());
  }
}
