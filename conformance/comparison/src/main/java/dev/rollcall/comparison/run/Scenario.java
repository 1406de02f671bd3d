package dev.rollcall.comparison.run;

import java.util.Locale;

public enum Scenario {
  IDLE, FAILOVER, HANDOVER, PAUSE, LOCKS;

  /** Returns the name in options and progress lines. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
