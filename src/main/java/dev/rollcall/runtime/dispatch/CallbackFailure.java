package dev.rollcall.runtime.dispatch;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.ownership.Owner;

/** An exception that the application threw for an actor or election, with its monotonic timestamp. */
public record CallbackFailure(ActorId subject, Throwable thrown, long atNanos) {

  public static CallbackFailure now(Owner owner, ActorId subject, Throwable thrown) {
    return new CallbackFailure(subject, thrown, owner.nanos());
  }

  /** Returns whether the exception is still reported as a health issue. It is reported for one failure timeout. */
  public boolean isRecent(MemberBasics member) {
    return member.clock.since(atNanos).compareTo(member.config.failureTimeout()) <= 0;
  }
}
