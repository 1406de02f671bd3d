package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.ownership.Owner;

/** What the application threw for an actor or an election, and when, on the monotonic clock. */
record ThrownFor(ActorId subject, Throwable thrown, long atNanos) {

  static ThrownFor now(Owner owner, ActorId subject, Throwable thrown) {
    return new ThrownFor(subject, thrown, owner.nanos());
  }

  /** Returns whether it is at most a failure timeout old. For that long the member complains of it. */
  boolean isRecent(MemberBasics member) {
    return member.clock.since(atNanos).compareTo(member.config.failureTimeout()) <= 0;
  }
}
