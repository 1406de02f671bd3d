package dev.rollcall.detector;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Heartbeat;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long each monitored heartbeat has been unchanged, on the observer's own monotonic clock. A gap in polling
 * restarts the measurement, so unobserved time never counts. Immutable.
 *
 * <p>A node's timeout exceeds its lease duration on any clock. So if its heartbeat stays unchanged for the whole
 * timeout, its lease has expired. TLA+: {@code silent}.
 */
public final class HeartbeatHistory {
  /** The empty history, for a process that is not polling heartbeats. */
  public static final HeartbeatHistory NONE = new HeartbeatHistory(false, 0, Collections.emptyMap());

  private record Sighting(HeartbeatSample observed, long sinceNanos) {}

  private static final long NOT_WATCHED = -1;

  private final boolean polling;
  private final long lastPollNanos;
  private final Map<NodeId, Sighting> sightings;

  private HeartbeatHistory(boolean polling, long lastPollNanos, Map<NodeId, Sighting> sightings) {
    this.polling = polling;
    this.lastPollNanos = lastPollNanos;
    this.sightings = sightings;
  }

  /**
   * Returns this history updated with the heartbeats from one poll.
   *
   * <p>A heartbeat's age is measured conservatively. The interval starts at the end of the first poll that saw the
   * heartbeat, because the write may have happened during that poll. The interval ends at the start of the latest poll,
   * when the heartbeat was certainly still unchanged.
   *
   * @param beganNanos the process's monotonic time before the store was read
   * @param endedNanos the process's monotonic time after the store was read
   * @param gap the maximum time between polls; a longer pause restarts all measurements
   */
  public HeartbeatHistory poll(long beganNanos, long endedNanos, Duration gap,
      Map<NodeId, HeartbeatSample> observations) {
    boolean unbroken = isUnbroken(beganNanos, gap);
    Map<NodeId, Sighting> next = new TreeMap<>();
    observations.forEach((node, observed) -> {
      Sighting before = unbroken ? sightings.get(node) : null;
      long since = before != null && before.observed.heartbeat().equals(observed.heartbeat())
          ? before.sinceNanos : endedNanos;
      next.put(node, new Sighting(observed, since));
    });
    return new HeartbeatHistory(true, beganNanos, next);
  }

  /**
   * Returns whether at most {@code gap} has passed since the last poll. A longer pause restarts all heartbeat timeouts.
   */
  public boolean isUnbroken(long nowNanos, Duration gap) {
    return polling && nowNanos - lastPollNanos <= gap.toNanos();
  }

  /**
   * Returns whether the node's heartbeat has been observed unchanged for its entire timeout.
   *
   * @param current the node's heartbeat, as read by the calling transaction
   */
  public boolean isSilent(NodeId node, Heartbeat current) {
    Sighting sighting = sightings.get(node);
    return sighting != null && sighting.observed.heartbeat().equals(current) && isSilent(sighting);
  }

  private boolean isSilent(Sighting sighting) {
    return watchedNanos(sighting) >= sighting.observed.timeout().toNanos();
  }

  /**
   * Returns the heartbeat timeout of a node's incarnation, or empty if the last poll saw no heartbeat of that
   * incarnation. The age of the poll does not matter.
   */
  public Optional<Duration> timeout(NodeId node, long incarnation) {
    return Optional.ofNullable(sightings.get(node)).map(Sighting::observed)
        .filter(observed -> observed.heartbeat().incarnation() == incarnation).map(HeartbeatSample::timeout);
  }

  /** Returns the local time at which the node's heartbeat was first seen; empty if the node is not watched. */
  public OptionalLong unchangedSinceNanos(NodeId node) {
    Sighting sighting = sightings.get(node);
    return sighting == null ? OptionalLong.empty() : OptionalLong.of(sighting.sinceNanos);
  }

  /** Returns how long the given heartbeat had been unchanged at the last poll; negative if that poll did not see it. */
  public long watchedNanos(NodeId node, Heartbeat current) {
    Sighting sighting = sightings.get(node);
    return sighting != null && sighting.observed.heartbeat().equals(current) ? watchedNanos(sighting) : NOT_WATCHED;
  }

  private long watchedNanos(Sighting sighting) {
    return Math.max(0, lastPollNanos - sighting.sinceNanos);
  }

  /**
   * Returns the nanoseconds until the next heartbeat timeout of a monitored node expires, assuming no new heartbeats.
   * Returns {@link Long#MAX_VALUE} if no timeout is pending.
   */
  public long nextSilentInNanos(long nowNanos) {
    long next = Long.MAX_VALUE;
    for (Sighting each : sightings.values()) {
      next = isSilent(each) ? next : Math.min(next, each.observed.timeout().toNanos() - (nowNanos - each.sinceNanos));
    }
    return Math.max(0, next);
  }

  /**
   * Returns the nodes whose heartbeat had been unchanged for their whole timeout at the last poll. Before acting on
   * such a node, a transaction must reread its heartbeat and call {@link #isSilent}. The set is immutable, and sorted
   * by id so that simulations are deterministic across processes.
   */
  public Set<NodeId> silent() {
    Set<NodeId> silent = new LinkedHashSet<>();
    sightings.forEach((node, sighting) -> {
      if (isSilent(sighting)) {
        silent.add(node);
      }
    });
    return Collections.unmodifiableSet(silent);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || other instanceof HeartbeatHistory that && polling == that.polling
        && lastPollNanos == that.lastPollNanos && sightings.equals(that.sightings);
  }

  @Override
  public int hashCode() {
    return Objects.hash(polling, lastPollNanos, sightings);
  }

  @Override
  public String toString() {
    return polling ? "polled at " + lastPollNanos + ": " + sightings : "not polling";
  }
}
