package dev.rollcall.conformance.diff;

import dev.rollcall.conformance.diff.SpecDiff.IdleAction;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Definition;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Warns if a model never takes an action that was added or changed since the spec was last accepted. An action also
 * counts as changed if a definition that it uses has changed. Stateless.
 */
public final class UntakenEdits {
  private UntakenEdits() {}

  /** Returns no warning unless TLC has explored the whole model. */
  public static List<TlcMessage> warnings(Path specDir, Manifest.Model model, CheckResult result) throws IOException {
    List<Change> changes =
        result.passed() ? Definitions.changed(specDir, ModuleFiles.of(specDir, model.module())) : List.of();
    if (changes.isEmpty()) {
      return List.of();
    }
    List<Definition> definitions = Tlc.evaluate(model.runIn(specDir), Evaluator::definitions);
    ActionFiring firing = new ActionFiring(SpecComparison.entryPoints(specDir));
    firing.add(model.name(), changes.stream().map(Change::name).collect(Collectors.toSet()), definitions, result);

    Set<String> added = changes.stream().filter(Change::isNew).map(Change::name).collect(Collectors.toSet());
    Map<Finding, Set<String>> found = new EnumMap<>(Finding.class);
    for (IdleAction action : firing.neverFired()) {
      String name = action.name().replaceFirst("\\(.*", "");
      if (action.inNext()) {
        found.computeIfAbsent(added.contains(name) ? Finding.NEW : Finding.CHANGED, _ -> new TreeSet<>()).add(name);
      } else if (added.contains(name) && isUnused(name, definitions)) {
        // A definition that is in use may be a conjunct beside other actions, for which TLC counts no steps.
        found.computeIfAbsent(Finding.UNUSED, _ -> new TreeSet<>()).add(name);
      }
    }
    return found.entrySet().stream().map(each -> each.getKey().warning(model.name(), each.getValue())).toList();
  }

  private static boolean isUnused(String name, List<Definition> definitions) {
    return definitions.stream().flatMap(definition -> definition.parts().stream())
        .noneMatch(part -> ActionFiring.namesIn(part.text()).contains(name));
  }

  private enum Finding {
    NEW, CHANGED, UNUSED;

    TlcMessage warning(String model, Set<String> actions) {
      boolean isOne = actions.size() == 1;
      String them = isOne ? "it" : "them";
      String remedy = this == UNUSED ? "Add " + them + " to the next-state relation"
          : "Check a model whose constants and bounds enable " + them + ", or correct the guards";
      return TlcMessage.warning(model + " never takes the " + (this == CHANGED ? "changed" : "new")
          + (isOne ? " action " : " actions ") + String.join(", ", actions) + ", so this result says nothing about "
          + them + ". " + remedy);
    }
  }
}
