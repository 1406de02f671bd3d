package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.runtime.loop.MemberBasics;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects actors that wait too long to be moved or activated. It reuses the results of existing scans. It tracks only
 * the first waiting actor, until a scan no longer finds that actor. Not thread-safe.
 */
public final class WaitingActors {
  private final MemberBasics member;
  private final String waitFor;
  private final Duration tooLong;
  private @Nullable Waiting first;
  private long count;
  private boolean seenAgain;
  private @Nullable Waiting other;

  private record Waiting(ActorId actor, long sinceNanos, String why) {}

  /** @param waitFor the awaited event as worded in health messages, such as "moved" */
  public WaitingActors(MemberBasics member, String waitFor) {
    this.member = member;
    this.waitFor = waitFor;
    this.tooLong = Duration.ofNanos(TimeUnit.NANOSECONDS.convert(member.settings.drainTimeout()))
        .plus(member.config.leaseDuration().multipliedBy(2));
  }

  public void waits(ActorId actor, String why) {
    Waiting before = first;
    if (before == null || before.actor.equals(actor)) {
      first = new Waiting(actor, before == null ? member.clock.now() : before.sinceNanos, why);
      seenAgain = true;
    } else if (other == null) {
      other = new Waiting(actor, member.clock.now(), why);
    }
  }

  /**
   * Records the end of a poll that read a batch of waiting actors.
   *
   * @param isLast whether the batch completes a full scan
   * @param waiting the number of actors known to be waiting
   */
  public void polled(boolean isLast, long waiting) {
    count = waiting;
    if (isLast) {
      first = seenAgain ? first : other;
      seenAgain = false;
      other = null;
    }
  }

  /** Stops tracking the waiting actors, because this member is no longer responsible for them. */
  public void forget() {
    first = null;
    seenAgain = false;
    other = null;
  }

  /** Returns a health issue if actors have waited too long. */
  public Optional<Complaint> complaint() {
    Waiting longest = first;
    if (longest == null || member.clock.since(longest.sinceNanos).compareTo(tooLong) <= 0) {
      return Optional.empty();
    }
    return Optional.of(new Complaint(Code.MIGRATION_STUCK, "actors wait to be " + waitFor + " (" + Math.max(1, count)
        + "), the longest " + longest.actor + " for " + member.clock.since(longest.sinceNanos).toSeconds()
        + " s: " + longest.why));
  }
}
