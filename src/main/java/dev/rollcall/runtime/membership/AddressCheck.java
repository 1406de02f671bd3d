package dev.rollcall.runtime.membership;

import dev.rollcall.Electorate;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.detect.ProbedReachability;
import dev.rollcall.runtime.loop.Deadline;
import java.util.Optional;

/**
 * Remembers that no probe has reached a joining node for a lease, although the cluster was running. Such a node must
 * not join alone when the others restart, because they could not reach it, and so could not join. Not thread-safe.
 */
final class AddressCheck {
  private final MemberContext member;
  private final ProbedReachability reachability;
  private final Deadline probeExpected;
  private Optional<Heartbeat> peerHeartbeat = Optional.empty();
  private boolean hasSeenLivePeer;

  AddressCheck(MemberContext member, ProbedReachability reachability) {
    this.member = member;
    this.reachability = reachability;
    this.probeExpected = member.clock.deadline();
  }

  void begin() {
    probeExpected.in(member.config.leaseDuration());
    peerHeartbeat = Optional.empty();
    hasSeenLivePeer = false;
  }

  /** Records a join without a quorum. Active records may be those of dead nodes, so only a new heartbeat counts. */
  void refusedAmong(Electorate electorate) {
    if (!reachability.awaitsInboundProbe() || !probeExpected.isDue() || electorate.living().isEmpty()) {
      return;
    }
    Optional<Heartbeat> before = peerHeartbeat;
    peerHeartbeat = member.read(registry -> registry.heartbeat(electorate.living().first()));
    boolean isSamePeer = before.map(Heartbeat::incarnation).equals(peerHeartbeat.map(Heartbeat::incarnation));
    hasSeenLivePeer = isSamePeer && !before.equals(peerHeartbeat);
  }

  /** Returns whether the join must wait for a probe, even if it could form a quorum alone. */
  boolean hasFailed() {
    return hasSeenLivePeer && reachability.awaitsInboundProbe();
  }
}
