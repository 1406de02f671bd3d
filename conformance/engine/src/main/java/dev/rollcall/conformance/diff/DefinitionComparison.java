package dev.rollcall.conformance.diff;

import dev.rollcall.conformance.diff.SpecDiff.DefinitionChange;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Definition;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the definitions of two versions of a spec, accumulated over several models. Not thread-safe. */
final class DefinitionComparison {
  /** The number of context characters shown on each side of a difference. */
  private static final int CONTEXT = 40;

  private final Map<String, Definition> before = new TreeMap<>();
  private final Map<String, Definition> after = new TreeMap<>();
  private final Set<String> actions = new HashSet<>();
  private final Set<String> properties = new HashSet<>();

  void add(SpecComparison.Module old, SpecComparison.Module now, ConfigFile... configs) {
    old.definitions().forEach(each -> before.put(each.module() + "!" + each.name(), each));
    now.definitions().forEach(each -> after.put(each.module() + "!" + each.name(), each));
    Stream.of(old, now).flatMap(each -> each.spec().actions().stream()).forEach(action -> actions.add(action.name()));
    Stream.of(configs).forEach(config -> properties.addAll(config.properties()));
  }

  List<DefinitionChange> changes() {
    Set<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
    return names.stream().map(name -> change(before.get(name), after.get(name))).toList();
  }

  private DefinitionChange change(Definition was, Definition is) {
    Definition either = is == null ? was : is;
    String role = actions.contains(either.name()) ? "action"
        : properties.contains(either.name()) ? "property" : "definition";
    boolean isInBoth = was != null && is != null;
    return new DefinitionChange(isInBoth ? "changed" : is == null ? "removed" : "added", role, either.module(),
        either.head(), isInBoth ? narrowed(changes(texts(was), texts(is))) : List.of());
  }

  private static List<String> texts(Definition definition) {
    return Stream.concat(Stream.of(definition.head()), definition.parts().stream().map(part -> switch (part.kind()) {
      case GUARD -> "guard  " + part.text();
      case EFFECT -> "effect " + part.text();
      case FORMULA -> part.text();
    })).toList();
  }

  /** Returns the removed texts prefixed with "- ", then the added texts prefixed with "+ ". */
  static List<String> changes(Collection<String> old, Collection<String> now) {
    return Stream.concat(old.stream().filter(text -> !now.contains(text)).map(text -> "- " + text),
        now.stream().filter(text -> !old.contains(text)).map(text -> "+ " + text)).toList();
  }

  /** If a diff replaces exactly one line, trims both versions of the line to the changed text and its context. */
  private static List<String> narrowed(List<String> changes) {
    if (changes.size() != 2 || !changes.get(0).startsWith("-") || !changes.get(1).startsWith("+")) {
      return changes;
    }
    String old = changes.get(0).substring(1);
    String now = changes.get(1).substring(1);
    int start = Arrays.mismatch(old.toCharArray(), now.toCharArray());
    int end = 0;
    while (end < Math.min(old.length(), now.length()) - start
        && old.charAt(old.length() - 1 - end) == now.charAt(now.length() - 1 - end)) {
      end++;
    }
    int from = start <= CONTEXT ? 0 : old.lastIndexOf(' ', start - CONTEXT) + 1;
    int left = end <= CONTEXT ? 0 : end - CONTEXT;
    return List.of("- " + cut(old, from, left), "+ " + cut(now, from, left));
  }

  private static String cut(String text, int from, int left) {
    int to = text.indexOf(' ', text.length() - left);
    return (from == 0 ? "" : "... ") + (left == 0 || to < 0 ? text.substring(from) : text.substring(from, to) + " ...")
        .strip();
  }
}
