package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Placement;
import dev.rollcall.migration.ActorDirectory;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this node is the cause of the starts that failed since its latest good one. A failure counts
 * against the node only once the actor has started at another. So neither actors that fail everywhere nor an outage of
 * something that all nodes need take a node out. Not thread-safe.
 */
final class FailedStarts {
  /** How many failures in a row make a node failing. */
  static final int LIMIT = 3;

  /** For how many leases it follows an actor, which may have to pass other failing nodes first. */
  private static final int LEASES = 3;

  private final MemberContext member;
  private final ActorDirectory directory;
  private final Map<ActorId, Followed> followed = new TreeMap<>();
  private final Deadline poll;
  private int confirmed;

  /** An actor that failed here. */
  private final class Followed {
    /** How long it must stay at another node to count as started, because a start may take that long to fail. */
    final Duration settling;
    final Deadline end = member.clock.deadline();
    final Deadline settled = member.clock.deadline();
    /** The epoch in which another node has activated it; 0 if none has. */
    long epoch;

    Followed(Duration took) {
      settling = member.settings.pollInterval().plus(took.multipliedBy(2));
      end.in(member.config.leaseDuration().multipliedBy(LEASES).plus(settling));
    }

    boolean hasStarted(@Nullable Placement activated) {
      long now = activated == null || activated.host().node().equals(member.self) ? 0 : activated.epoch();
      if (now != epoch) {
        epoch = now;
        settled.in(settling);
      }
      return epoch != 0 && settled.isDue();
    }
  }

  FailedStarts(MemberContext member, ActorDirectory directory) {
    this.member = member;
    this.directory = directory;
    this.poll = member.clock.deadline();
  }

  void add(StartLog.Failure failure) {
    if (followed.size() < StartLog.MOST_FAILURES) {
      followed.putIfAbsent(failure.actor(), new Followed(failure.took()));
    }
    if (!poll.isSet()) {
      poll.in(member.settings.pollInterval());
    }
  }

  void clear() {
    followed.clear();
    poll.off();
    confirmed = 0;
  }

  /** Reads what has become of the actors, if that is due. Returns the nanoseconds until it is due again. */
  long follow() {
    if (poll.isDue()) {
      Map<ActorId, Placement> activated = directory.activated(followed.keySet(), member.damage::found);
      int before = followed.size();
      followed.entrySet().removeIf(actor -> actor.getValue().hasStarted(activated.get(actor.getKey())));
      confirmed += before - followed.size();
      followed.values().removeIf(actor -> actor.end.isDue());
      poll.in(member.settings.pollInterval());
    }
    if (followed.isEmpty()) {
      poll.off();
    }
    return poll.left();
  }

  boolean isNodeTheCause() {
    return confirmed >= LIMIT;
  }

  /** Returns whether it is still open what becomes of an actor that failed here. */
  boolean isFollowing() {
    return !followed.isEmpty();
  }

  boolean mayNodeBeTheCause() {
    return confirmed + followed.size() >= LIMIT;
  }
}
