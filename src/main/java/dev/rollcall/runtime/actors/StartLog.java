package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberBasics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Carries the outcomes of starts from the threads of callbacks to the {@link AvailabilityTask}. Thread-safe. */
final class StartLog {
  /** A sample of the failures is enough to judge the node, so the cost does not grow with the number of actors. */
  static final int MOST_FAILURES = 8;

  /** Half of the time between two rounds of rebalancing, as a part of a lease. */
  private static final int UNPROVEN_PART = 20;

  private final MemberBasics member;
  private final List<Failure> failures = new ArrayList<>();
  private boolean hasStarted;
  private boolean hasArrivals;
  /** Whether a good start would tell nothing new. */
  private boolean wasLatestGood;
  /** How many starts are queued or running, and since when none has succeeded. */
  private int pending;
  private long pendingSinceNanos;

  /** A start that threw after this time. */
  record Failure(ActorId actor, Duration took) {}

  /**
   * @param hasStarted whether a start succeeded
   * @param failures some of the failures after the latest good start
   * @param hasArrivals whether actors were moved here
   */
  record News(boolean hasStarted, List<Failure> failures, boolean hasArrivals) {}

  StartLog(MemberBasics member) {
    this.member = member;
  }

  /** Records that a start was queued. {@link #dequeued} follows, whatever becomes of it. */
  void queued() {
    long now = member.clock.now();
    boolean isNews;
    synchronized (this) {
      isNews = pending == 0 && !wasLatestGood;
      pendingSinceNanos = pending++ == 0 ? now : pendingSinceNanos;
    }
    if (isNews) {
      member.wake.run();
    }
  }

  synchronized void dequeued() {
    pending--;
  }

  /**
   * Returns the nanoseconds until the pending starts count as stalled; 0 if they do. That takes a lease after a good
   * start. Otherwise it comes before rebalancing can send more actors.
   */
  synchronized long untilStalled() {
    Duration patience = member.config.leaseDuration().dividedBy(wasLatestGood ? 1 : UNPROVEN_PART);
    return pending == 0 ? Deadline.NEVER : Math.max(0, patience.minus(member.clock.since(pendingSinceNanos)).toNanos());
  }

  void started() {
    long now = member.clock.now();
    boolean isNews;
    synchronized (this) {
      isNews = !wasLatestGood || untilStalled() == 0;
      pendingSinceNanos = now;
      wasLatestGood = true;
      hasStarted = true;
      failures.clear();
    }
    if (isNews) {
      member.wake.run();
    }
  }

  void failed(ActorId actor, long beganNanos) {
    Failure failure = new Failure(actor, member.clock.since(beganNanos));
    synchronized (this) {
      wasLatestGood = false;
      if (failures.size() == MOST_FAILURES) {
        return;
      }
      failures.add(failure);
    }
    member.wake.run();
  }

  /** Called by the member's driver, which then needs no waking. */
  synchronized void arrived() {
    hasArrivals = true;
  }

  /** Returns what has happened since the previous call. */
  synchronized News take() {
    News news = new News(hasStarted, List.copyOf(failures), hasArrivals);
    hasStarted = false;
    hasArrivals = false;
    failures.clear();
    return news;
  }
}
