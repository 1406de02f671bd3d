package dev.rollcall.runtime.membership;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.Goal;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.detect.ProbedReachability;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.text.ControlCharacters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Handles a member that awaits probes, is alone and has never been probed, while other nodes wait to join. They cannot
 * reach it, so they have no quorum. The member reports that. If the {@link AddressCheck} suspects its address, and they
 * are a majority, it also gives way: it leaves, and joins again after they have. It stays for a single joiner, because
 * neither of them can tell which is misconfigured. The first node of a cold start always stays.
 *
 * <p>If no node has joined after one failure timeout, the waiting nodes are unreachable too. The member then returns,
 * and does not give way to the same nodes again. They cannot take turns, because a failed check takes four failure
 * timeouts to lapse.
 */
final class GiveWayTask extends MemberTask {
  /** After its lease of waiting, a joiner needs this many polls to see that this member's heartbeat changes. */
  private static final int POLLS_UNTIL_CHECK_FAILS = 3;

  private final AddressCheck address;
  private final Map<NodeId, Joiner> joiners = new HashMap<>();
  /** The joiners that have sent a heartbeat after waiting for {@link #patience}. */
  private final SortedSet<NodeId> keptOut = new TreeSet<>();
  /** The groups of joiners that did not take over. A larger group may, because joiners also probe each other. */
  private final List<Set<NodeId>> failedGroups = new ArrayList<>();
  private final Deadline successorExpected = clock.deadline();
  private boolean isGivingWay;
  /** The view that this member's leave creates. A later one shows a successor, even if that has left again. */
  private long viewAfterLeave;

  /**
   * @param latestNanos when the latest heartbeat was first seen
   * @param sinceNanos when this incarnation was first seen Joining
   */
  private record Joiner(Heartbeat latest, long latestNanos, long sinceNanos) {}

  GiveWayTask(MemberContext member, AddressCheck address) {
    super(member);
    this.address = address;
  }

  @Override
  public boolean waitsForHeartbeat() {
    return false;
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    if (!keptOut.isEmpty()) {
      found.add(new Complaint(Code.PEERS_UNREACHABLE, describeCause()));
    }
  }

  private String describeCause() {
    return "no probe has arrived at this node's advertised address \"" + ControlCharacters.escape(member.node.address())
        + "\", and these nodes cannot join: " + ProbedReachability.names(keptOut)
        + ". Check that address, the firewall, and that all nodes have the same secret";
  }

  @Override
  protected long run() {
    address.noteProbe();
    if (!address.isSuspect()) {
      failedGroups.clear();
    }
    if (member.goal().isTemporary()) {
      return Deadline.NEVER;
    }
    if (!isAloneAndUnprobed()) {
      joiners.clear();
      keptOut.clear();
      deadline.off();
    } else if (!deadline.isAhead()) {
      deadline.in(settings.pollInterval());
      review(member.readLenient(this::heartbeatsOfJoiners));
      if (address.isSuspect() && isOutnumbered()
          && failedGroups.stream().noneMatch(group -> group.containsAll(keptOut))) {
        giveWay();
        return 0;
      }
    }
    return deadline.left();
  }

  private boolean isAloneAndUnprobed() {
    return address.isUnprobed() && member.wantsMembership() && member.isActive() && mayRead()
        && member.process().view().size() == 1;
  }

  private Map<NodeId, Heartbeat> heartbeatsOfJoiners(Registry registry) {
    registry.prefetch(reads -> Reads.electorate(reads, member.node.keys(), member.process()));
    Map<NodeId, Heartbeat> heartbeats = new HashMap<>(registry.heartbeats());
    heartbeats.keySet().retainAll(registry.electorate(member.config.votes()).joining());
    return heartbeats;
  }

  private void review(Map<NodeId, Heartbeat> heartbeats) {
    joiners.keySet().retainAll(heartbeats.keySet());
    keptOut.retainAll(heartbeats.keySet());
    heartbeats.forEach((node, heartbeat) -> {
      Joiner known = joiners.get(node);
      if (known == null || known.latest.incarnation() != heartbeat.incarnation()) {
        joiners.put(node, new Joiner(heartbeat, clock.now(), clock.now()));
        keptOut.remove(node);
      } else if (!known.latest.equals(heartbeat)) {
        joiners.put(node, new Joiner(heartbeat, clock.now(), known.sinceNanos));
        if (clock.since(known.sinceNanos).compareTo(patience()) >= 0) {
          keptOut.add(node);
        }
      }
    });
  }

  /** Counts only running joiners, because the record of a crashed one can outlast the wait of its replacement. */
  private boolean isOutnumbered() {
    return joiners.entrySet().stream().filter(joiner -> keptOut.contains(joiner.getKey())
        && clock.since(joiner.getValue().latestNanos).compareTo(member.config.leaseDuration()) < 0).count() > 1;
  }

  /** By this time, the check of an unreachable joiner has failed, so it cannot take the place of this member. */
  private Duration patience() {
    return member.config.leaseDuration().plus(settings.pollInterval().multipliedBy(POLLS_UNTIL_CHECK_FAILS));
  }

  private void giveWay() {
    failedGroups.add(Set.copyOf(keptOut));
    isGivingWay = true;
    viewAfterLeave = member.process().view().number() + 1;
    successorExpected.off();
    if (settings.rejoin()) {
      member.changeGoal(Goal::leavesTemporarily);
    } else {
      member.changeGoal(goal -> goal.mustLeave(new Complaint(Code.REJOIN_OFF,
          member.self + " has left so that others can join, and does not rejoin because rejoin is off")));
    }
    String cause = describeCause();
    member.diagnostics.execute(() -> log.warn("leaves for joiners {} because=\"{}\"", member.logId(), cause));
  }

  /** Returns whether the next join must wait. With no other Active node, it would make this one Active at once. */
  boolean awaitsSuccessor() {
    if (!isGivingWay) {
      return false;
    }
    // An outage also keeps the others from joining, so their time begins again afterwards.
    if (!successorExpected.isSet() || !member.steps.isStoreReachable()) {
      successorExpected.in(member.config.failureTimeout());
    }
    boolean hasSuccessor = member.read(Registry::viewNumber) > viewAfterLeave;
    member.steps.storeAnswered();
    if (hasSuccessor) {
      failedGroups.clear();
    }
    isGivingWay = !hasSuccessor && !successorExpected.isDue();
    return isGivingWay;
  }
}
