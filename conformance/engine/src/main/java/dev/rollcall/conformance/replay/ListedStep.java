package dev.rollcall.conformance.replay;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A step as a trace lists it among the enabled ones. The trace format has only its text, such as
 * {@code Put(k = 1, v = a)}, in which strings have no quotes. So a string that contains {@code ", x = "} reads as two
 * parameters.
 *
 * @param params each parameter with its value, such as {@code k = 1}
 */
record ListedStep(String action, List<String> params) {
  private static final Pattern BETWEEN_PARAMS = Pattern.compile(", (?=[^ ,]+ = )");

  static ListedStep parse(String text) {
    int open = text.indexOf('(');
    return open < 0 || !text.endsWith(")") ? new ListedStep(text, List.of())
        : new ListedStep(text.substring(0, open),
            List.of(BETWEEN_PARAMS.split(text.substring(open + 1, text.length() - 1), -1)));
  }

  /** Returns whether the other step is this one, possibly with more parameters. */
  boolean isPartOf(ListedStep other) {
    return action.equals(other.action) && other.params.containsAll(params);
  }
}
