package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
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

  private InheritedProperties() {}

  private record Conclusion(String name, boolean isInvariant) {}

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
        if ((property.isInvariant || request.group(1).equals("THEOREMS")) && listed.add(property.name)) {
          added.append(property.isInvariant ? "INVARIANT " : "PROPERTY ").append(property.name).append('\n');
        }
      }
    }
    return added.isEmpty() ? config : config.stripTrailing() + "\n" + added;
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
