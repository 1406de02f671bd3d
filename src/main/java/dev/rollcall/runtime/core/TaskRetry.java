package dev.rollcall.runtime.core;

import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.timing.Backoff;
import java.time.Duration;

/**
 * The retry of one task, after exceptions and failed reads alike. Its backoff lasts until the task has had no failure
 * for a while, because a task may fail only in every second run, or succeed merely by having nothing to do. Not
 * thread-safe.
 */
final class TaskRetry {
  private static final int QUIET_POLLS = 3;

  private final MemberContext member;
  private final Backoff pauses;
  private final Deadline retry;
  private Latest latest = Latest.NONE;
  private long failedNanos;
  private long unreadableSinceNanos;

  /** The latest result in the current series of failures. */
  private enum Latest {
    /** There is no series. */
    NONE,
    /** The task has used the store successfully, or an outage has ended. */
    SUCCESS,
    FAILED_READ,
    EXCEPTION
  }

  TaskRetry(MemberContext member) {
    this.member = member;
    this.pauses = member.retryBackoff();
    this.retry = member.clock.deadline();
  }

  /** Records a failed read in the run that began at the given time, and returns whether it begins a series. */
  boolean readFailed(long runBeganNanos) {
    boolean isFirst = latest == Latest.NONE;
    if (latest != Latest.FAILED_READ) {
      unreadableSinceNanos = runBeganNanos;
    }
    failed(Latest.FAILED_READ);
    return isFirst;
  }

  void threw() {
    failed(Latest.EXCEPTION);
  }

  private void failed(Latest how) {
    latest = how;
    failedNanos = member.clock.now();
    retry.in(pauses.next());
  }

  /** @param hasUsedStore whether the run shows that the task's keys are readable */
  void succeeded(boolean hasUsedStore) {
    if (latest == Latest.NONE) {
      return;
    }
    if (member.clock.since(failedNanos).compareTo(member.settings.pollInterval().multipliedBy(QUIET_POLLS)) > 0) {
      latest = Latest.NONE;
      pauses.reset();
    } else if (hasUsedStore) {
      latest = Latest.SUCCESS;
    }
  }

  /**
   * Lets the task run at once, as one that is not failing. The series goes on if it fails again, because heartbeats
   * that often fail would otherwise restart the backoff each time.
   */
  void reset() {
    latest = latest == Latest.NONE ? Latest.NONE : Latest.SUCCESS;
    retry.off();
  }

  boolean hasThrown() {
    return latest == Latest.EXCEPTION;
  }

  /** Returns whether the task's latest use of the store has failed. */
  boolean isUnreadable() {
    return latest == Latest.FAILED_READ;
  }

  long failedNanos() {
    return failedNanos;
  }

  boolean isBackingOff() {
    return retry.isAhead();
  }

  /** Returns the nanoseconds until the retry; 0 if it is due. */
  long left() {
    return retry.left();
  }

  /** Returns whether every use of the store has failed for a failure timeout, which a lossy link does not explain. */
  boolean isUnreadableForLong() {
    if (!isUnreadable()) {
      return false;
    }
    // The keys count as unreadable until the next attempt, which is due within a poll interval.
    long untilRetry = failedNanos - unreadableSinceNanos + member.settings.pollInterval().toNanos();
    Duration lasted = Duration.ofNanos(Math.min(member.clock.now() - unreadableSinceNanos, untilRetry));
    return lasted.compareTo(member.config.failureTimeout()) >= 0;
  }
}
