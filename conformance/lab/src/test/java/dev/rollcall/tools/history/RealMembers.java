package dev.rollcall.tools.history;

import dev.rollcall.ClusterMember;
import dev.rollcall.runtime.RunningMember;

/** Connects members on real threads to a {@link History}. */
public final class RealMembers {
  private RealMembers() {}

  /** Without a simulator, only the member knows its incarnation and its lease. */
  public static MembershipRequests requests(History history, ClusterMember member) {
    return new MembershipRequests(history, member.node(), false, () -> ((RunningMember) member).process().incarnation(),
        () -> !member.leaseLeft().isZero());
  }
}
