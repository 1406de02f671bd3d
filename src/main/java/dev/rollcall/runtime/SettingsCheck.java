package dev.rollcall.runtime;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.text.Durations;
import java.time.Duration;

/** Checks a member's settings against the cluster-wide settings. Stateless. */
final class SettingsCheck {
  private SettingsCheck() {}

  /**
   * @throws IllegalArgumentException if {@code heartbeatInterval} exceeds half of {@code leaseDuration}, or
   *     {@code pollInterval} exceeds half of {@code pollGap}
   */
  static void requireCompatible(MemberSettings settings, MembershipConfig config) {
    requireAtMostHalf("heartbeatInterval", settings.heartbeatInterval(), "leaseDuration", config.leaseDuration(),
        "one late heartbeat lets the lease expire");
    requireAtMostHalf(
        "pollInterval", settings.pollInterval(), "pollGap", config.pollGap(), "one late poll restarts the watch");
  }

  private static void requireAtMostHalf(String name, Duration value, String limitName, Duration limit, String harm) {
    if (value.multipliedBy(2).compareTo(limit) > 0) {
      throw new IllegalArgumentException(name + " is " + Durations.text(value) + ", but must be at most " + limitName
          + " / 2 = " + Durations.text(limit) + " / 2 = " + Durations.text(limit.dividedBy(2)) + ", or " + harm);
    }
  }
}
