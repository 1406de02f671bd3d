package dev.rollcall.runtime.detect;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.text.ControlCharacters;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reports a member that has been on the smaller side of a partition for a lease, such as one with a wrong advertised
 * address. It judges by the probes that the member sends anyway, and never reads the store.
 */
public final class MinorityWatch extends MemberTask {
  private final ProbeTask probes;
  private final ProbedReachability reachability;
  private final HeartbeatWatch heartbeats;
  private final Supplier<Optional<PrimaryInfo>> primary;
  private long sinceNanos;
  private Optional<Complaint> complaint = Optional.empty();

  public MinorityWatch(MemberContext member, ProbeTask probes, ProbedReachability reachability,
      HeartbeatWatch heartbeats, Supplier<Optional<PrimaryInfo>> primary) {
    super(member);
    this.probes = probes;
    this.reachability = reachability;
    this.heartbeats = heartbeats;
    this.primary = primary;
  }

  @Override
  public boolean waitsForHeartbeat() {
    return false;
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    complaint.ifPresent(found::add);
  }

  @Override
  protected long run() {
    complaint = Optional.empty();
    // A primary on the smaller side steps down first.
    boolean isFollower = member.isActive() && member.hasLease() && !member.process().believesPrimary();
    List<NodeId> unreachable = isFollower ? probes.unreachable() : List.of();
    List<NodeId> otherSide = unreachable.isEmpty() ? List.of() : largerSide(unreachable);
    if (otherSide.isEmpty()) {
      deadline.off();
    } else if (!deadline.isSet()) {
      sinceNanos = clock.now();
      deadline.in(member.config.leaseDuration());
    } else if (deadline.isDue()) {
      complaint = Optional.of(new Complaint(Code.PEERS_UNREACHABLE, "probes between this node and "
          + reachability.describeUnreachable(otherSide) + " have failed for over a lease, so it seems cut off from "
          + "the cluster. Check its advertised address \"" + ControlCharacters.escape(member.node.address())
          + "\", their addresses, and the network"));
    }
    return deadline.isAhead() ? deadline.left() : Deadline.NEVER;
  }

  /**
   * Returns the living members among the unreachable peers if theirs is the larger side, and otherwise none. In an even
   * split, or if this member probes too few peers to count the sides, the larger side is that of the primary.
   */
  private List<NodeId> largerSide(List<NodeId> unreachable) {
    Set<NodeId> living = new HashSet<>(member.process().view().members());
    living.removeAll(heartbeats.maybeDead());
    unreachable.stream().filter(this::hasStoppedHeartbeats).forEach(living::remove);
    List<NodeId> others = unreachable.stream().filter(living::contains).toList();
    boolean havePrimary = primary.get().filter(holder -> others.contains(holder.node())).isPresent();
    boolean isUndecided = 2 * others.size() == living.size() || !reachability.knowsAll(living);
    return 2 * others.size() > living.size() || (havePrimary && isUndecided) ? others : List.of();
  }

  /** A crashed peer fails its probes for over a lease before it is silent, but sends no heartbeat in that time. */
  private boolean hasStoppedHeartbeats(NodeId peer) {
    long halfway = sinceNanos + member.config.leaseDuration().toNanos() / 2;
    return deadline.isDue() && member.process().history().unchangedSinceNanos(peer).orElse(halfway) - halfway < 0;
  }
}
