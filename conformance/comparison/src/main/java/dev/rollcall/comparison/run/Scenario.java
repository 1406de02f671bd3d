package dev.rollcall.comparison.run;

import java.util.Locale;

public enum Scenario {
  IDLE, FAILOVER, HANDOVER, PAUSE, LOCKS;

  /** Returns the scenario's name as it appears in command-line options and progress output. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
