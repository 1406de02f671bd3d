package dev.rollcall.tools.simulate.scenario;

import java.util.function.BooleanSupplier;

/** A statement about a running scenario, with its wording for a failure message. */
record Condition(String text, BooleanSupplier test) {

  boolean holds() {
    return test.getAsBoolean();
  }

  Condition and(Condition other) {
    return new Condition(text + ", and " + other.text, () -> holds() && other.holds());
  }
}
