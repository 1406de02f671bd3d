package dev.rollcall.conformance.report;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A property that a run has found to be violated, by any check. Immutable.
 *
 * @param byImplementation false if TLC found the violation in the specification
 */
public record ViolatedProperty(String name, boolean byImplementation) {
  /** The first line of a problem from a simulation or from TLC. Only TLC says after how many steps. */
  private static final Pattern HEADLINE = Pattern.compile("\\A.*?([\\w!]+) is violated( after \\d)?");
  /** The paragraph of a divergence report that lists violations, and one of its entries. */
  private static final Pattern PARAGRAPH =
      Pattern.compile("(?s)\nViolated in the implementation [^\n]*\n\n(.*?)\n\n");
  private static final Pattern ENTRY = Pattern.compile("(?m)^  (\\w+): ");

  /** Returns the properties that a verdict's problems name as violated, in their order. */
  public static List<ViolatedProperty> in(List<String> problems) {
    return problems.stream().flatMap(ViolatedProperty::namedBy).distinct().toList();
  }

  private static Stream<ViolatedProperty> namedBy(String problem) {
    return Stream.concat(
        HEADLINE.matcher(problem).results().map(found -> new ViolatedProperty(found.group(1), found.group(2) == null)),
        PARAGRAPH.matcher(problem).results().flatMap(found -> ENTRY.matcher(found.group(1)).results())
            .map(entry -> new ViolatedProperty(entry.group(1), true)));
  }
}
