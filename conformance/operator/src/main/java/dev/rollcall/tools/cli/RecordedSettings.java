package dev.rollcall.tools.cli;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.SharedSettings;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Reads the settings in the nodes' records. A command uses them as the defaults of its options. */
public final class RecordedSettings {
  private static final Duration DEFAULT_LEASE = MembershipConfig.DEFAULT.leaseDuration();

  private RecordedSettings() {}

  /** Reads the settings that all live nodes share; empty if no such node states them. */
  public static Optional<SharedSettings> shared(Store store, Keys keys) {
    try (Transaction transaction = store.begin()) {
      Registry registry = new Registry(transaction.snapshot(), keys);
      registry.format(); // The records of an unsupported format must not be reported as damaged.
      return registry.settings().values().stream().findFirst();
    }
  }

  /** Returns the longest lease that a live node states, or else the default lease. */
  public static Duration longestLease(ClusterStatus status) {
    return status.nodes().stream().filter(node -> node.state().isAlive())
        .flatMap(node -> node.leaseDuration().stream()).max(Comparator.naturalOrder()).orElse(DEFAULT_LEASE);
  }

  /**
   * Scales a time that was chosen for the default lease by the ratio of {@code lease} to that default. It never
   * shortens the time, because the command may have a higher latency to the store than the members have.
   */
  public static Duration extended(Duration time, Duration lease) {
    return lease.compareTo(DEFAULT_LEASE) <= 0 ? time
        : lease.multipliedBy(time.toMillis()).dividedBy(DEFAULT_LEASE.toMillis());
  }
}
