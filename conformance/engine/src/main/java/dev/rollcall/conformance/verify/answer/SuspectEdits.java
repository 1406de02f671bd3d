package dev.rollcall.conformance.verify.answer;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.trace.Trace;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which edited definitions can have caused the failure of one manifest entry. It follows names in the text, so
 * it needs no parse, and keeps an edit if it is in doubt. Immutable.
 */
final class SuspectEdits {
  private static final Pattern NAME = Pattern.compile("\\w+");

  private final Path specDir;
  private final Manifest manifest;
  private final Manifest.Configured entry;
  private final List<Path> modules;
  private final Map<String, List<Definition>> definitions;

  SuspectEdits(Path specDir, Manifest manifest, Manifest.Configured entry) {
    this.specDir = specDir;
    this.manifest = manifest;
    this.entry = entry;
    this.modules = ModuleFiles.of(specDir, entry.module());
    this.definitions = modules.stream().flatMap(module -> ModuleFiles.definitions(module).stream())
        .collect(Collectors.groupingBy(Definition::name));
  }

  /** Accepts the edits of the modules that the entry loads. */
  Predicate<Change> ofEntry() {
    return change -> modules.contains(change.module());
  }

  /**
   * Also rejects the actions that a divergence or a violation of safety does not take or try, the properties that it
   * does not violate, and the definitions that only those use. A deadlock or an infinite counterexample may be due to
   * an action that is not taken.
   */
  Predicate<Change> ofTrace(Trace trace) {
    Map<String, String> notes = trace.header().notes();
    Set<String> properties = entry.config(specDir).properties();
    String violated = notes.getOrDefault("violates", "");
    if (!notes.containsKey("divergence")
        && (!properties.contains(violated) || notes.containsKey(Counterexamples.ENDING))) {
      return ofEntry();
    }
    Set<String> involved = new HashSet<>(List.of(violated, notes.getOrDefault("tried", "").split("\\(", 2)[0]));
    trace.states().forEach(state -> involved.add(state.action()));
    Set<String> others = new HashSet<>(properties);
    manifest.models().forEach(model -> others.addAll(model.actions().keySet()));
    others.removeAll(involved);

    Set<String> innocent = usedBy(others, Set.of());
    innocent.removeAll(usedBy(involved, Set.of()));
    innocent.removeAll(usedBy(namesIn(Configurations.in(specDir).text(entry.cfg())), others));
    return ofEntry().and(change -> !innocent.contains(change.name()));
  }

  /** Accepts the edits of the definitions that a formula uses, directly or not. */
  Predicate<Change> ofFormula(String formula) {
    Set<String> used = usedBy(namesIn(formula), Set.of());
    return ofEntry().and(change -> used.contains(change.name()));
  }

  /** Returns these names and all that their definitions use, directly or not, without entering {@code skipped}. */
  private Set<String> usedBy(Collection<String> names, Set<String> skipped) {
    Set<String> used = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      String name = open.remove();
      if (!skipped.contains(name) && used.add(name)) {
        definitions.getOrDefault(name, List.of())
            .forEach(each -> open.addAll(namesIn(String.join("\n", each.code().subList(each.start(), each.end())))));
      }
    }
    return used;
  }

  private static List<String> namesIn(String code) {
    return NAME.matcher(code).results().map(MatchResult::group).toList();
  }
}
