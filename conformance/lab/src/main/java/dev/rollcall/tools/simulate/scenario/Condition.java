package dev.rollcall.tools.simulate.scenario;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A statement about a running scenario, with its wording for a failure message.
 *
 * @param actuals describe the current values that the statement compares
 */
record Condition(String text, BooleanSupplier test, List<Supplier<String>> actuals) {
  Condition(String text, BooleanSupplier test) {
    this(text, test, List.of());
  }

  boolean holds() {
    return test.getAsBoolean();
  }

  /** Returns the same statement, whose failure also shows this value. */
  Condition showing(String what, Supplier<?> actual) {
    return new Condition(text, test, actualsAnd(List.of(() -> what + " is " + actual.get())));
  }

  Condition and(Condition other) {
    return new Condition(text + ", and " + other.text, () -> holds() && other.holds(), actualsAnd(other.actuals));
  }

  Condition negated() {
    return new Condition("not (" + text + ")", () -> !holds(), actuals);
  }

  /** Returns the actual values as the end of a sentence; empty if there are none. */
  String describeActuals() {
    return actuals.isEmpty() ? ""
        : actuals.stream().map(Supplier::get).collect(Collectors.joining(", and ", "; actual: ", ""));
  }

  private List<Supplier<String>> actualsAnd(List<Supplier<String>> more) {
    return Stream.concat(actuals.stream(), more.stream()).toList();
  }
}
