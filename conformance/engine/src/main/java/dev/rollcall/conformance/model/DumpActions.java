package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Definition;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.trace.TlcDump;
import dev.rollcall.conformance.trace.TlcJson;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps the action names in a {@link TlcDump} to the engine's action names, which are more specific. For
 * {@code Next == \E t \in open : Close(t)}, TLC writes only "Next", where the engine has "Close". Immutable.
 */
final class DumpActions {
  private static final String UNNAMED = "UnnamedAction";

  private final Set<String> actions;
  private final Map<String, Set<String>> wordsByDefinition = new HashMap<>();

  DumpActions(Evaluator spec) {
    this.actions = spec.spec().actions().stream().filter(action -> action.unnamedAt().isEmpty())
        .map(action -> unqualified(action.name())).collect(Collectors.toSet());
    for (Definition definition : spec.definitions()) {
      Set<String> words =
          wordsByDefinition.computeIfAbsent(definition.head().replaceFirst("\\(.*", ""), _ -> new HashSet<>());
      definition.parts().forEach(part -> words.addAll(List.of(part.text().split("\\W+"))));
    }
  }

  /**
   * Returns the actions that a step of the dump may denote. Those with the same name and parameters come first,
   * followed by those that the named definition uses.
   */
  List<ActionLabel> denotedBy(TlcDump.Step step, List<ActionLabel> labels) {
    String name = unqualified(step.action());
    Map<Boolean, List<ActionLabel>> byHasName =
        labels.stream().collect(Collectors.partitioningBy(label -> unqualified(label.action()).equals(name)));
    Set<String> used = usedBy(name);
    // A definition that only groups actions may denote any action, because the configuration can override its parts.
    boolean isGroup = name.equals(UNNAMED) || (wordsByDefinition.containsKey(name) && !actions.contains(name));
    return Stream.concat(byHasName.get(true).stream().filter(label -> hasParameters(label, step)),
        byHasName.get(false).stream().filter(label -> isGroup || used.contains(unqualified(label.action())))).toList();
  }

  private static boolean hasParameters(ActionLabel label, TlcDump.Step step) {
    return step.params().entrySet().stream().allMatch(param -> label.params().containsKey(param.getKey())
        && TlcJson.matches(label.params().get(param.getKey()), param.getValue()));
  }

  private Set<String> usedBy(String definition) {
    Set<String> used = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(definition));
    while (!open.isEmpty()) {
      wordsByDefinition.getOrDefault(open.remove(), Set.of()).stream().filter(used::add).forEach(open::add);
    }
    return used;
  }

  /** Removes the prefix of an INSTANCE, which TLC does not always write. */
  private static String unqualified(String name) {
    return name.substring(name.lastIndexOf('!') + 1);
  }
}
