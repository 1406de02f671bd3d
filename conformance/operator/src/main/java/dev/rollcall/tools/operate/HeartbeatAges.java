package dev.rollcall.tools.operate;

import dev.rollcall.NodeId;
import dev.rollcall.status.HeartbeatStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Estimates the age of heartbeats. The store holds counters, not timestamps, so the caller polls the heartbeats and
 * measures with its own monotonic clock. An age consists of a lower and an upper bound; frequent polls bring them
 * closer together. Immutable.
 */
public final class HeartbeatAges {
  /** The state before the first poll. */
  public static final HeartbeatAges NONE = new HeartbeatAges(0, 0, false, Collections.emptyMap());

  /** A heartbeat, the end of the first poll that saw it, and the beginning of the last poll that saw another one. */
  private record Sighting(HeartbeatStatus heartbeat, long firstSeenNanos, OptionalLong notYetSeenNanos) {}

  private final long beganNanos;
  private final long endedNanos;
  private final boolean polled;
  private final Map<NodeId, Sighting> sightings;

  private HeartbeatAges(long beganNanos, long endedNanos, boolean polled, Map<NodeId, Sighting> sightings) {
    this.beganNanos = beganNanos;
    this.endedNanos = endedNanos;
    this.polled = polled;
    this.sightings = sightings;
  }

  /**
   * The age of a heartbeat at the latest poll.
   *
   * @param still the heartbeat is at least this old
   * @param beatWithin the heartbeat is at most this old; empty if it has not changed since the first poll
   */
  public record Age(Duration still, Optional<Duration> beatWithin) {}

  /**
   * Returns the ages after another poll.
   *
   * @param beganNanos the monotonic clock, read before the store was read
   * @param endedNanos the same clock, read after the store was read
   */
  public HeartbeatAges poll(long beganNanos, long endedNanos, Map<NodeId, HeartbeatStatus> heartbeats) {
    Map<NodeId, Sighting> next = new TreeMap<>();
    heartbeats.forEach((node, heartbeat) -> {
      Sighting before = sightings.get(node);
      next.put(node, before != null && before.heartbeat().equals(heartbeat) ? before
          : new Sighting(heartbeat, endedNanos, polled ? OptionalLong.of(this.beganNanos) : OptionalLong.empty()));
    });
    return new HeartbeatAges(beganNanos, endedNanos, true, next);
  }

  /** Returns the age of the node's heartbeat; empty if the node had none at the latest poll. */
  public Optional<Age> age(NodeId node) {
    return Optional.ofNullable(sightings.get(node)).map(sighting -> new Age(
        Duration.ofNanos(Math.max(0, beganNanos - sighting.firstSeenNanos())),
        sighting.notYetSeenNanos().isEmpty() ? Optional.empty()
            : Optional.of(Duration.ofNanos(endedNanos - sighting.notYetSeenNanos().getAsLong()))));
  }

  /** Returns whether the node has sent a heartbeat since the first poll. */
  public boolean hasBeaten(NodeId node) {
    return age(node).flatMap(Age::beatWithin).isPresent();
  }
}
