package dev.rollcall.runtime.dispatch;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.ownership.Owner;

/** What the application threw for an actor or an election, and when, on the monotonic clock. */
public record ThrownFor(ActorId subject, Throwable thrown, long atNanos) {

  public static ThrownFor now(Owner owner, ActorId subject, Throwable thrown) {
    return new ThrownFor(subject, thrown, owner.nanos());
  }

  /** Returns whether it is at most a failure timeout old. For that long the member complains of it. */
  public boolean isRecent(MemberBasics member) {
    return member.clock.since(atNanos).compareTo(member.config.failureTimeout()) <= 0;
  }
}
