package dev.rollcall.runtime.dispatch;

import dev.rollcall.Complaint;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.ownership.Owner;

/**
 * An exception from application code, with its monotonic timestamp.
 *
 * @param summary what has failed, and with which consequence
 */
public record CallbackFailure(String summary, Throwable thrown, long atNanos) {
  public static CallbackFailure now(Owner owner, String summary, Throwable thrown) {
    return new CallbackFailure(summary, thrown, owner.nanos());
  }

  public Complaint issue(Complaint.Code code) {
    return new Complaint(code, summary + ": " + describe(thrown));
  }

  /** Returns the exception's class and message. The message is application code too, so it may throw. */
  public static String describe(Throwable thrown) {
    try {
      return thrown.toString();
    } catch (RuntimeException e) {
      return thrown.getClass().getName();
    }
  }

  /** Returns whether the exception is still reported as a health issue. It is reported for one failure timeout. */
  public boolean isRecent(MemberBasics member) {
    return member.clock.since(atNanos).compareTo(member.config.failureTimeout()) <= 0;
  }
}
