package dev.rollcall.runtime.dispatch;

import dev.rollcall.Complaint;
import dev.rollcall.runtime.loop.MemberBasics;

/** The health issue about an exception from application code, with its monotonic timestamp. */
public record CallbackFailure(Complaint issue, long atNanos) {
  /** Returns whether the exception is still reported as a health issue. It is reported for one failure timeout. */
  public boolean isRecent(MemberBasics member) {
    return member.clock.since(atNanos).compareTo(member.config.failureTimeout()) <= 0;
  }
}
