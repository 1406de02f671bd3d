package dev.rollcall.runtime.membership;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.detect.ProbedReachability;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Remembers that no probe has reached a joining node for a lease, although the cluster was running. Such a node must
 * not join alone when the others restart, because they could not reach it, and so could not join. The check
 * lapses if they do not return, because no peer is left to show that the address works again. Only a probe clears the
 * suspicion, so the node still {@linkplain GiveWayTask gives way} if a majority returns.
 *
 * <p>While probes are being enabled in a cluster, some members send none. So by default, a join awaits a probe only if
 * the live member that precedes this node on the ring sends probes. That member monitors this node, whatever its
 * number of {@code successors}. Not thread-safe.
 */
final class AddressCheck {
  /** The failure timeouts for which the cluster must have no live member. They cover an ordinary restart. */
  private static final int TIMEOUTS_UNTIL_LAPSE = 4;

  private final MemberContext member;
  private final ProbedReachability reachability;
  private final Deadline probeExpected;
  /** Set while the check has failed and the cluster has no live member. */
  private final Deadline lapse;
  private long leaseExpiries;
  private Optional<Heartbeat> peerHeartbeat = Optional.empty();
  private Result result = Result.NOT_SUSPECT;
  private long probedIncarnation;

  private enum Result {
    NOT_SUSPECT,
    /** The join must wait for a probe. */
    FAILED,
    /** No probe has arrived although a peer was running, but the check has lapsed or has not failed yet. */
    SUSPECT
  }

  AddressCheck(MemberContext member, ProbedReachability reachability) {
    this.member = member;
    this.reachability = reachability;
    this.probeExpected = member.clock.deadline();
    this.lapse = member.clock.deadline();
  }

  /** Begins the check for a new incarnation. If the address is still suspect, the check fails at once. */
  void begin() {
    reachability.expectProbe(true);
    restart(isSuspect() ? Result.FAILED : Result.NOT_SUSPECT);
  }

  private void restart(Result initial) {
    result = initial;
    probeExpected.in(member.config.leaseDuration());
    lapse.off();
    peerHeartbeat = Optional.empty();
  }

  /** Clears the suspicion if a probe has arrived, or none is expected. */
  void noteProbe() {
    boolean isOpen = isUnprobed() || (isSuspect() && member.process().isRunning());
    if (isOpen && !reachability.lacksInboundProbe()) {
      probedIncarnation = member.process().incarnation();
      result = Result.NOT_SUSPECT;
    }
  }

  /** Returns whether the process has an incarnation for which no probe has been {@linkplain #noteProbe noted}. */
  boolean isUnprobed() {
    return member.process().isRunning() && member.process().incarnation() != probedIncarnation;
  }

  /** Returns whether this node has waited beside a running peer, and no probe has arrived since. */
  boolean isSuspect() {
    return result != Result.NOT_SUSPECT;
  }

  /** Records a join without a quorum. Active records may be those of dead nodes, so only a new heartbeat counts. */
  void refusedAmong(Electorate electorate) {
    if (!reachability.awaitsInboundProbe() || electorate.living().isEmpty()) {
      return;
    }
    Optional<Heartbeat> before = peerHeartbeat;
    peerHeartbeat = member.read(registry -> registry.heartbeat(electorate.living().first()));
    boolean isSamePeer = before.map(Heartbeat::incarnation).equals(peerHeartbeat.map(Heartbeat::incarnation));
    if (isSamePeer && !before.equals(peerHeartbeat)) {
      result = probeExpected.isDue() ? Result.FAILED : Result.SUSPECT;
    }
  }

  /** Updates the check before an attempt to join. */
  void poll() {
    if (member.process().isRunning() && reachability.dependsOnExpectedProbe()) {
      // Without a live member, the expectation stays, so that a node that was kept out does not join alone.
      member.readLenient(registry -> predecessor(registry).map(node -> sendsProbes(registry, node)))
          .ifPresent(reachability::expectProbe);
    }
    if (hasFailed()) {
      pollLapse();
    }
  }

  /** Lets a failed check lapse once the cluster has had no live member for long enough. */
  private void pollLapse() {
    if (!member.hasLease() || member.readLenient(this::predecessor).isPresent()) {
      lapse.off();
    } else if (!lapse.isSet() || member.process().lapses() != leaseExpiries) {
      // An outage that has cost this node its lease may also have kept the others from returning.
      leaseExpiries = member.process().lapses();
      lapse.in(lapseTime());
    } else if (lapse.isDue()) {
      restart(Result.SUSPECT);
    }
  }

  /**
   * Returns the live member that precedes this node on the ring; empty if the cluster has none. Unlike a quorum, this
   * counts Leaving nodes, which still probe, and whose restart begins only after their drain.
   */
  private Optional<NodeId> predecessor(Registry registry) {
    registry.prefetch(reads -> Reads.electorate(reads, member.node.keys(), member.process()));
    Electorate electorate = registry.electorate(member.config.votes());
    NavigableSet<NodeId> live = new TreeSet<>(registry.records().keySet());
    live.removeIf(node -> !registry.state(node).isMember() || electorate.isDoomed(node));
    return Optional.ofNullable(live.lower(member.self)).or(() -> live.descendingSet().stream().findFirst());
  }

  private static boolean sendsProbes(Registry registry, NodeId node) {
    long incarnation = registry.existingRecord(node).incarnation();
    return registry.readable(() -> Kinds.PROBER.get(registry, node).equals(Optional.of(incarnation)), false);
  }

  boolean isLapsing() {
    return lapse.isSet();
  }

  Duration lapseTime() {
    return member.config.failureTimeout().multipliedBy(TIMEOUTS_UNTIL_LAPSE);
  }

  /** Returns whether the join must wait for a probe, even if it could form a quorum alone. */
  boolean hasFailed() {
    return result == Result.FAILED && reachability.awaitsInboundProbe();
  }
}
