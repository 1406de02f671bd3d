package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.tools.history.Guarantee;
import java.time.Duration;

/**
 * A failed check in a simulation.
 *
 * @param at the virtual time at which the violation was detected
 */
public record Violation(Duration at, Guarantee guarantee, String why) {
  /** Returns the name of the violated property. */
  public String promise() {
    return guarantee.toString();
  }

  @Override
  public String toString() {
    return guarantee + ": " + why;
  }
}
