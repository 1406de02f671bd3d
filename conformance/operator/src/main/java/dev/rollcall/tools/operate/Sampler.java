package dev.rollcall.tools.operate;

import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.tools.cli.CommandClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Polls a cluster repeatedly to measure the age of its heartbeats. Not thread-safe. */
public final class Sampler {
  /** The interval between two polls, which is also the resolution of the measured heartbeat ages. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final StatusReader reader;
  private final CommandClock clock;
  private final Function<ClusterStatus, Duration> sample;
  private HeartbeatAges ages = HeartbeatAges.NONE;

  /** @param sample how long to poll, or zero to poll once; also the maximum age of a recent heartbeat */
  public Sampler(StatusReader reader, CommandClock clock, Duration sample) {
    this(reader, clock, status -> sample);
  }

  /** @param sample derives that time from the latest status */
  Sampler(StatusReader reader, CommandClock clock, Function<ClusterStatus, Duration> sample) {
    this.reader = reader;
    this.clock = clock;
    this.sample = sample;
  }

  /** Polls once. Returns empty if the cluster does not exist. Propagates exceptions from {@link StatusReader#read}. */
  public Optional<ObservedCluster> poll() {
    long began = clock.nanos();
    Optional<ClusterStatus> status = reader.read();
    long ended = clock.nanos();
    ages = ages.poll(began, ended, status.map(ClusterStatus::heartbeats).orElse(Map.of()));
    return status.map(found -> new ObservedCluster(found, ages, sample.apply(found), clock.now()));
  }

  /** Polls until every node has sent a heartbeat, the sample time has passed, or the command is interrupted. */
  public Optional<ObservedCluster> sample() {
    long begun = clock.nanos();
    Optional<ObservedCluster> seen = poll();
    while (seen.isPresent() && !seen.get().allSentHeartbeat() && remaining(begun, seen.get().sample()).toNanos() > 0
        && clock.pause(shorter(POLL_INTERVAL, remaining(begun, seen.get().sample())))) {
      seen = poll();
    }
    return seen;
  }

  /**
   * Polls for the given time.
   *
   * @return the latest result; empty if the cluster does not exist, or the command is interrupted
   */
  public Optional<ObservedCluster> pollFor(Duration time) {
    long begun = clock.nanos();
    Optional<ObservedCluster> seen = Optional.empty();
    while (remaining(begun, time).toNanos() > 0) {
      if (!clock.pause(shorter(POLL_INTERVAL, remaining(begun, time)))) {
        return Optional.empty();
      }
      seen = poll();
    }
    return seen;
  }

  private Duration remaining(long begun, Duration of) {
    return of.minusNanos(clock.nanos() - begun);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
