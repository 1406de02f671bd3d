package dev.rollcall.runtime.core;

import dev.rollcall.Complaint;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.Backoff;
import java.time.Duration;
import java.util.Optional;

/**
 * Tracks one task's series of failed reads, for its backoff and its health issue.
 *
 * <p>A failed read counts as an outage, which the next heartbeat ends. If only the task's keys are unreadable, as when
 * their storage server is down, the task would then fail again at once, and cause another heartbeat. So each outage
 * that a task finds lasts longer for that task than the previous one. An outage of the whole store is found only once,
 * and the first delay is a few milliseconds. Not thread-safe.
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

  /** @param subject what the task reads, as worded in the health issue */
  ReadFailures(MemberContext member, String subject) {
    this.member = member;
    this.subject = subject;
    this.pauses = member.clock.backoff(member.settings.pollInterval());
    this.retry = member.clock.deadline();
  }

  /** Records a failure in a run that began at the given time. */
  void failed(long beganNanos) {
    if (!isFailing) {
      isFailing = true;
      firstNanos = beganNanos;
    }
    latestNanos = member.clock.now();
  }

  void backOff() {
    retry.in(pauses.next());
  }

  /** Records a run that found no outage. */
  void ran() {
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
