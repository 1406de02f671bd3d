package dev.rollcall.tools.simulate;

import java.time.Duration;

/**
 * A failed check in a simulation.
 *
 * @param at the virtual time at which the violation was detected
 * @param promise the name of the violated property
 */
public record Violation(Duration at, String promise, String why) {

  @Override
  public String toString() {
    return promise + ": " + why;
  }
}
