package dev.rollcall.conformance.replay;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A step from a trace's list of enabled steps, parsed from text such as {@code Put(k = 1, v = a)}. The trace format
 * does not quote strings there, so a string that contains {@code ", x = "} is misread as two parameters.
 *
 * @param params each parameter with its value, such as {@code k = 1}
 */
public record ListedStep(String action, List<String> params) {
  private static final Pattern BETWEEN_PARAMS = Pattern.compile(", (?=[^ ,]+ = )");

  public ListedStep {
    params = List.copyOf(params);
  }

  public static ListedStep parse(String text) {
    int open = text.indexOf('(');
    return open < 0 || !text.endsWith(")") ? new ListedStep(text, List.of())
        : new ListedStep(text.substring(0, open),
            List.of(BETWEEN_PARAMS.split(text.substring(open + 1, text.length() - 1), -1)));
  }

  /** Returns whether the other step has the same action, and at least this step's parameters with the same values. */
  public boolean isPartOf(ListedStep other) {
    return action.equals(other.action) && other.params.containsAll(params);
  }
}
