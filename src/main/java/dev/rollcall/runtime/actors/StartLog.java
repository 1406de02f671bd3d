package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.loop.MemberBasics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Carries the outcomes of starts from the threads of callbacks to the {@link AvailabilityTask}. Thread-safe. */
final class StartLog {
  /** A sample of the failures is enough to judge the node, so the cost does not grow with the number of actors. */
  static final int MOST_FAILURES = 8;

  private final MemberBasics member;
  private final List<Failure> failures = new ArrayList<>();
  private boolean hasStarted;
  private boolean hasArrivals;
  /** Whether a good start would tell nothing new. */
  private boolean wasLatestGood;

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

  void started() {
    boolean isNews;
    synchronized (this) {
      isNews = !wasLatestGood;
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
