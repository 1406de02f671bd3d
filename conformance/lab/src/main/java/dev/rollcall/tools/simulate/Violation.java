package dev.rollcall.tools.simulate;

import java.time.Duration;

/**
 * Something that did not hold in a simulation.
 *
 * @param at when that was noticed, in virtual time
 * @param promise the name of the property or check
 */
public record Violation(Duration at, String promise, String why) {

  @Override
  public String toString() {
    return promise + ": " + why;
  }
}
