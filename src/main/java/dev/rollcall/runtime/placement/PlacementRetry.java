package dev.rollcall.runtime.placement;

import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.timing.Backoff;
import java.time.Duration;

/**
 * Decides when candidates are supplied again after the store has failed or refused their placement. The delay grows
 * exponentially until a commit succeeds. An actor that the strategy declines is no such failure, because a backoff
 * would delay the other actors. Not thread-safe.
 */
final class PlacementRetry {
  private final Backoff backoff;
  private final Deadline until;

  PlacementRetry(MemberContext member) {
    this.backoff = member.clock.backoff();
    this.until = member.clock.deadline();
  }

  void failed() {
    until.in(backoff.next());
  }

  void succeeded() {
    backoff.reset();
    until.off();
  }

  /** Returns the time until the next attempt; zero if it may begin. */
  Duration delay() {
    return until.isSet() ? Duration.ofNanos(until.left()) : Duration.ZERO;
  }
}
