package dev.rollcall.conformance.diff;

import dev.rollcall.conformance.diff.SpecDiff.IdleAction;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Definition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds changed actions that never fire in any model. They make a spec comparison inconclusive. Not thread-safe. */
final class ActionFiring {
  private static final Pattern NAME = Pattern.compile("\\w+");
  /** Matches temporal operators, except the {@code []} that separates the arms of a CASE. */
  private static final Pattern TEMPORAL = Pattern.compile("^(?!.*\\bCASE\\b).*\\[]|<>(?!>)|~>|\\b[WS]F_");

  private final Set<String> entryPoints;
  /** Actions that did not fire in some model, keyed by {@code Module!Name} like {@link #fired}. */
  private final Map<String, IdleAction> idle = new TreeMap<>();
  private final Set<String> fired = new HashSet<>();

  /** @param entryPoints the definitions that a configuration or the manifest names; they always count as used */
  ActionFiring(Set<String> entryPoints) {
    this.entryPoints = entryPoints;
  }

  static Set<String> namesIn(String text) {
    return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  /** Adds a model of the new version. An incomplete run can show that an action fires, but not that it never does. */
  void add(String model, List<Definition> before, List<Definition> after, CheckResult result) {
    add(model, after.stream().filter(each -> !before.contains(each)).map(Definition::name).collect(Collectors.toSet()),
        after, result);
  }

  /** @param changed the names of the new and changed definitions */
  void add(String model, Set<String> changed, List<Definition> after, CheckResult result) {
    Map<String, Long> taken = new HashMap<>();
    // TLC names an action of an instantiated module Instance!Action. Strip the prefix to match its definition.
    result.coverage().forEach(row -> taken.merge(row.action().replaceFirst(".*!", ""), row.taken(), Long::sum));
    Uses uses = new Uses(after, taken.keySet());
    for (Definition definition : after) {
      String name = definition.name();
      String key = definition.module() + "!" + name;
      boolean isAction = taken.containsKey(name);
      if (taken.getOrDefault(name, 0L) > 0 || !isAction && uses.isPartOfAnAction(name)) {
        fired.add(key);
      } else if (result.passed() && (isAction ? uses.reachedFrom(name).stream().anyMatch(changed::contains)
          : changed.contains(name) && !entryPoints.contains(name) && uses.isLeftOutOfNext(name))) {
        IdleAction known = idle.get(key);
        List<String> models = new ArrayList<>(known == null ? List.of() : known.models());
        models.add(model);
        idle.put(key, new IdleAction(definition.module(), definition.head(),
            isAction || known != null && known.inNext(), List.copyOf(models)));
      }
    }
  }

  List<IdleAction> neverFired() {
    return idle.entrySet().stream().filter(each -> !fired.contains(each.getKey())).map(Map.Entry::getValue).toList();
  }

  /** The dependency graph of a model's definitions. */
  private static final class Uses {
    private final Map<String, Set<String>> mentions = new HashMap<>();
    private final Set<String> aboveStateLevel = new HashSet<>();
    private final Set<String> temporal = new HashSet<>();
    private final Set<String> actions;
    private final Set<String> partsOfActions = new HashSet<>();

    Uses(List<Definition> definitions, Set<String> actions) {
      this.actions = actions;
      for (Definition definition : definitions) {
        for (Definition.Part part : definition.parts()) {
          mentions.computeIfAbsent(definition.name(), _ -> new HashSet<>()).addAll(namesIn(part.text()));
          if (part.kind() == Definition.Kind.EFFECT) {
            aboveStateLevel.add(definition.name());
            if (TEMPORAL.matcher(part.text()).find()) {
              temporal.add(definition.name());
            }
          }
        }
      }
      actions.forEach(action -> partsOfActions.addAll(reachedFrom(action)));
    }

    boolean isPartOfAnAction(String name) {
      return partsOfActions.contains(name);
    }

    /** Returns the definition and its transitive dependencies. */
    Set<String> reachedFrom(String name) {
      Set<String> reached = new HashSet<>(Set.of(name));
      for (Deque<String> open = new ArrayDeque<>(reached); !open.isEmpty();) {
        mentions.getOrDefault(open.remove(), Set.of()).stream().filter(reached::add).forEach(open::add);
      }
      return reached;
    }

    /**
     * Returns whether the definition is an action that TLC never instantiates: it is unused, or the next-state relation
     * quantifies it over an empty set.
     */
    boolean isLeftOutOfNext(String name) {
      List<String> users = mentions.keySet().stream()
          .filter(user -> !user.equals(name) && mentions.get(user).contains(name)).toList();
      return isOfStep(name) && (users.isEmpty()
          || !hasActions(name) && users.stream().anyMatch(user -> isOfStep(user) && hasActions(user)));
    }

    private boolean isOfStep(String name) {
      return aboveStateLevel.contains(name) && reachedFrom(name).stream().noneMatch(temporal::contains);
    }

    private boolean hasActions(String name) {
      return reachedFrom(name).stream().anyMatch(actions::contains);
    }
  }
}
