package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the properties that a module's theorems state to a configuration that asks for them in a comment:
 *
 * <pre>
 * \* INHERITS THEOREMS OF ActorProperties
 * \* INHERITS INVARIANTS OF MembershipProperties
 * </pre>
 *
 * <p>Only a theorem of the form {@code Spec => []Invariant /\ Property} counts: one with hypotheses may be false in the
 * configuration. Stateless.
 */
final class InheritedProperties {
  private static final Pattern REQUEST = Pattern.compile("(?m)^ *\\\\\\* INHERITS (THEOREMS|INVARIANTS) OF (\\w+)");
  private static final Pattern THEOREM = Pattern.compile("\\w+ +(?:\\w+ *== *|)\\w+ *=>(.*)");
  private static final Pattern CONCLUSION = Pattern.compile(" *(\\[]|) *(\\w+) *");
  private static final Pattern THEOREM_ONWARDS = Pattern.compile("(?ms)^THEOREM\\b.*");
  private static final Pattern CONJUNCT = Pattern.compile("(?:=>|/\\\\) *(\\[]|) *(\\w+)");

  private InheritedProperties() {}

  private record Conclusion(String name, boolean isInvariant) {
    boolean isInheritedBy(MatchResult request) {
      return isInvariant || request.group(1).equals("THEOREMS");
    }

    String line() {
      return (isInvariant ? "INVARIANT " : "PROPERTY ") + name;
    }
  }

  /**
   * Returns the configuration, followed by a line for each inherited property that it does not list.
   *
   * @throws IllegalArgumentException if it names a module that has no theorem to inherit
   */
  static String addedTo(String config, Path specDir) {
    List<MatchResult> requests = REQUEST.matcher(config).results().toList();
    if (requests.isEmpty()) {
      return config;
    }
    Set<String> listed = new HashSet<>(ConfigFile.of(config).properties());
    StringBuilder added = new StringBuilder();
    for (MatchResult request : requests) {
      for (Conclusion property : conclusions(specDir.resolve(request.group(2) + ".tla"))) {
        if (property.isInheritedBy(request) && listed.add(property.name)) {
          added.append(property.line()).append('\n');
        }
      }
    }
    return added.isEmpty() ? config : config.stripTrailing() + "\n" + added;
  }

  /**
   * Returns the lines of a configuration without those that {@link #addedTo} could have added. It searches the plain
   * text of the theorems, because their module may have a conflict too.
   */
  static List<String> removedFrom(String config, Path specDir) throws IOException {
    Set<String> added = new HashSet<>();
    for (MatchResult request : REQUEST.matcher(config).results().toList()) {
      String module = TextFile.readSource(specDir.resolve(request.group(2) + ".tla"));
      THEOREM_ONWARDS.matcher(module).results().flatMap(theorems -> CONJUNCT.matcher(theorems.group()).results())
          .map(conjunct -> new Conclusion(conjunct.group(2), !conjunct.group(1).isEmpty()))
          .filter(property -> property.isInheritedBy(request)).forEach(property -> added.add(property.line()));
    }
    return config.lines().filter(line -> !added.contains(line)).toList();
  }

  private static List<Conclusion> conclusions(Path module) {
    if (!Files.isRegularFile(module)) {
      throw new IllegalArgumentException("it inherits from " + module + ", which does not exist; correct the name");
    }
    List<Conclusion> found = new ArrayList<>();
    for (String statement : ModuleFiles.theorems(module)) {
      Matcher theorem = THEOREM.matcher(statement);
      List<Matcher> conjuncts = !theorem.matches() ? List.of() : Pattern.compile("/\\\\")
          .splitAsStream(theorem.group(1)).filter(text -> !text.isBlank()).map(CONCLUSION::matcher).toList();
      if (conjuncts.stream().allMatch(Matcher::matches)) {
        conjuncts.forEach(each -> found.add(new Conclusion(each.group(2), !each.group(1).isEmpty())));
      }
    }
    // TLC reports a lexical error, which can hide the theorems.
    if (found.isEmpty() && ModuleFiles.outline(module).isComplete()) {
      throw new IllegalArgumentException("it inherits from " + module
          + ", which has no theorem of the form Spec => []Invariant /\\ Property; add one, or delete that line");
    }
    return found;
  }
}
