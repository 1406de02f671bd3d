package dev.rollcall.runtime.core;

import dev.rollcall.Complaint;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one task's series of failed reads, for its backoff and its health issue.
 *
 * <p>A failed read counts as an outage, which the next heartbeat ends. If only the task's keys are unreadable, as when
 * their storage server is down, the task would then fail again at once, and cause another heartbeat. So the task backs
 * off if nothing else has failed during its outage. If the heartbeat has failed too, the whole store was unavailable,
 * and the task resumes without delay. Not thread-safe.
 */
final class ReadFailures {
  /** A run may succeed merely by having nothing to do, so a series ends only after this many polls without failure. */
  private static final int QUIET_POLLS = 3;

  private final MemberContext member;
  private final String subject;
  private final Backoff pauses;
  private final Deadline retry;
  private boolean isFailing;
  private long firstNanos;
  private long latestNanos;
  /** The outage that the task has found, until the store is reachable again; otherwise null. */
  private @Nullable Outage outage;

  private record Outage(long runBeganNanos, long foundNanos, long failuresInOutages) {}

  /** @param subject what the task reads, as worded in the health issue */
  ReadFailures(MemberContext member, String subject) {
    this.member = member;
    this.subject = subject;
    this.pauses = member.clock.backoff(member.settings.pollInterval());
    this.retry = member.clock.deadline();
  }

  void foundOutage(long runBeganNanos) {
    outage = new Outage(runBeganNanos, member.clock.now(), member.steps.failuresInOutages());
  }

  /** Begins a backoff if an outage has ended in which only this task has failed. */
  void storeIsReachable() {
    Outage ended = outage;
    outage = null;
    if (ended != null && ended.failuresInOutages == member.steps.failuresInOutages()) {
      failed(ended.runBeganNanos, ended.foundNanos);
      retry.at(ended.foundNanos, pauses.next());
    }
  }

  /** Adds a failure to the series, without a backoff. */
  void failed(long runBeganNanos, long failedNanos) {
    if (!isFailing) {
      isFailing = true;
      firstNanos = runBeganNanos;
    }
    latestNanos = failedNanos;
  }

  /** Records a run that has used a reachable store, or had nothing to do. */
  void succeeded() {
    if (isFailing
        && member.clock.since(latestNanos).compareTo(member.settings.pollInterval().multipliedBy(QUIET_POLLS)) > 0) {
      isFailing = false;
      pauses.reset();
    }
  }

  boolean isBackingOff() {
    return retry.isAhead();
  }

  /** Returns the nanoseconds until the backoff ends, or {@link Deadline#NEVER} if there is none. */
  long left() {
    return isBackingOff() ? retry.left() : Deadline.NEVER;
  }

  /** Returns a health issue if the series has lasted for a failure timeout, and heartbeats keep the lease valid. */
  Optional<Complaint> complaint() {
    if (!isFailing || !member.hasLease()) {
      return Optional.empty();
    }
    // The keys count as unreadable until the next attempt, which is due within a poll interval.
    long untilRetry = latestNanos - firstNanos + member.settings.pollInterval().toNanos();
    Duration lasted = Duration.ofNanos(Math.min(member.clock.now() - firstNanos, untilRetry));
    if (lasted.compareTo(member.config.failureTimeout()) < 0) {
      return Optional.empty();
    }
    return Optional.of(new Complaint(Complaint.Code.STORE_UNREACHABLE, subject
        + " cannot be read, although heartbeats succeed. Check the storage servers of the store"));
  }
}
