package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.Goal;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.OwnershipTable;
import java.util.List;

/**
 * A member's work in progress, for the test kit. The components are not read atomically. Immutable.
 *
 * @param staysMember whether it is a member or is trying to become one
 * @param leaving whether it has begun to leave and has not left yet
 * @param hasEvents whether a callback or the completion of a future is queued or running
 * @param hasRequests whether a request for an actor is incomplete, or a required actor may have no host
 * @param changing the actors that it is acquiring, starting, stopping or releasing
 * @param started the actors whose start callback has returned, and that are not being released
 * @param campaigns the elections for which it is a candidate
 * @param leads the elections that it leads, and whose listeners have been notified
 */
public record MemberActivity(boolean staysMember, boolean leaving, boolean hasEvents, boolean hasRequests,
    List<ActorId> changing, List<ActorId> started, List<ActorId> campaigns, List<ActorId> leads) {

  public MemberActivity {
    changing = List.copyOf(changing);
    started = List.copyOf(started);
    campaigns = List.copyOf(campaigns);
    leads = List.copyOf(leads);
  }

  /** Takes a snapshot. Reads the components from upstream to downstream, so that no operation in transit is missed. */
  static MemberActivity of(MemberContext member, ActorPolicy actors, OwnershipTable elections, boolean closed,
      boolean hasMissingActors) {
    Goal goal = closed ? new Goal.None() : member.goal();
    return new MemberActivity(goal instanceof Goal.Member, goal instanceof Goal.Leave, !member.events.isIdle(),
        hasMissingActors || actors.hasRequests(),
        actors.table().names(entry -> !entry.isIdle() && !isStarted(entry)),
        actors.table().names(MemberActivity::isStarted),
        elections.names(entry -> entry.intent() == Entry.Intent.ACQUIRE),
        elections.names(MemberActivity::isStarted));
  }

  private static boolean isStarted(Entry entry) {
    return entry.mayWork() && entry.work() == Entry.Work.RUNNING;
  }
}
