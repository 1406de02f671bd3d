package dev.rollcall.runtime;

import dev.rollcall.ActorId;

/** What the application threw for an actor or an election, and when, on the monotonic clock. */
record ThrownFor(ActorId subject, Throwable thrown, long atNanos) {

  static ThrownFor now(MemberContext member, ActorId subject, Throwable thrown) {
    return new ThrownFor(subject, thrown, member.owner.nanos());
  }

  /** Returns whether it is at most a failure timeout old. For that long the member complains of it. */
  boolean isRecent(MemberContext member) {
    return member.clock.since(atNanos).compareTo(member.config.failureTimeout()) <= 0;
  }
}
