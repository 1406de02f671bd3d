package dev.rollcall.testkit;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.MemberActivity;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.HostStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the reasons why a cluster has not {@linkplain TestCluster#awaitSettled settled}. Each wait for the cluster uses
 * a new instance.
 */
final class Convergence {
  private static final String NO_LIVE_NODE = "no node is live";

  private final StatusReader reader;
  private final List<TestNode> nodes;
  private final List<TestObserver> observers;
  /**
   * One future per member, completed when the member has dequeued all earlier join and leave requests. Needed because a
   * member's state does not reflect queued requests.
   */
  private final Map<RunningMember, CompletableFuture<Void>> requestsTaken = new HashMap<>();

  Convergence(Store store, String cluster, List<TestNode> nodes, List<TestObserver> observers) {
    this.reader = new StatusReader(store, cluster);
    this.nodes = nodes;
    this.observers = observers;
  }

  private record Live(TestNode node, ClusterMember member, MemberActivity activity) {}

  /** Describes why the cluster has not settled; empty if it has. */
  List<String> unsettled() {
    return obstacles(true);
  }

  /** Explains why the membership view and the leaders have not converged. Omits the reason "no node is live". */
  List<String> notTakenOver() {
    List<String> found = obstacles(false);
    found.remove(NO_LIVE_NODE);
    return found;
  }

  private List<String> obstacles(boolean all) {
    List<String> found = new ArrayList<>();
    List<Live> live = live(found);
    ClusterStatus status = reader.read().orElse(null);
    if (live.isEmpty() || status == null) {
      found.add(live.isEmpty() ? NO_LIVE_NODE : "no node has joined");
      return found;
    }
    checkMembership(live, status, found);
    checkElections(live, found);
    if (all) {
      checkActors(live, status, found);
      checkObservers(status, found);
    }
    return found;
  }

  private List<Live> live(List<String> found) {
    List<Live> live = new ArrayList<>();
    for (TestNode node : nodes) {
      RunningMember member = node.runningMember();
      if (node.link().isConnected()) {
        boolean isTaken = requestsTaken.computeIfAbsent(member, RunningMember::requestsTaken).isDone();
        if (node.link().hasHeldTransactions()) {
          found.add(node + " has not ended a transaction that a fault delayed");
        }
        MemberActivity activity = member.activity();
        if (!isTaken || activity.leaving()) {
          found.add(node + (isTaken ? " is leaving" : " has not processed its latest requests"));
        }
        if (activity.staysMember()) {
          live.add(new Live(node, member, activity));
        }
      }
    }
    return live;
  }

  private static void checkMembership(List<Live> live, ClusterStatus status, List<String> found) {
    Set<NodeId> ids = new TreeSet<>();
    live.forEach(each -> ids.add(each.node().id()));
    if (!ids.equals(status.view().members())) {
      found.add("the view has " + status.view().members() + ", but the live nodes are " + ids);
    }
    if (live.stream().noneMatch(each -> each.member().isPrimary())) {
      found.add("no live node is primary");
    }
    for (Live each : live) {
      ClusterMember member = each.member();
      if (!member.health().isReady()) {
        found.add(each.node() + " is not Active under a valid lease");
      } else if (!member.view().equals(status.view()) || !member.primary().equals(status.primary())) {
        found.add(each.node() + " does not know the latest view or primary");
      }
    }
  }

  private static void checkElections(List<Live> live, List<String> found) {
    Set<ActorId> vacant = new TreeSet<>();
    live.forEach(each -> vacant.addAll(each.activity().campaigns()));
    live.forEach(each -> each.activity().leads().forEach(vacant::remove));
    if (!vacant.isEmpty()) {
      found.add("no live node leads " + ClusterReport.abbreviate(vacant)
          + "; a lock or job that has lost its term must end before its node can lead again");
    }
  }

  private static void checkActors(List<Live> live, ClusterStatus status, List<String> found) {
    if (status.actorsDue() > 0) {
      found.add(status.actorsDue() + " actor(s) wait to move");
    }
    for (Live each : live) {
      MemberActivity activity = each.activity();
      long placed = status.hosts().stream().filter(host -> !host.due() && host.host().node().equals(each.node().id()))
          .mapToLong(HostStatus::placed).sum();
      if (!activity.changing().isEmpty()) {
        found.add(each.node() + " is starting or stopping " + ClusterReport.abbreviate(activity.changing()));
      } else if (placed != activity.started().size()) {
        found.add(each.node() + " has started " + activity.started().size() + " of its " + placed + " actor(s)");
      }
      if (activity.hasRequests()) {
        found.add(each.node() + " has open requests for actors");
      }
      if (activity.hasEvents()) {
        found.add(each.node() + " has callbacks that have not returned");
      }
    }
  }

  private void checkObservers(ClusterStatus status, List<String> found) {
    int number = 0;
    for (TestObserver each : observers) {
      number++;
      ClusterObserver observer = each.observer();
      boolean knows =
          observer.isCurrent() && observer.view().equals(status.view()) && observer.primary().equals(status.primary());
      if (each.link().isConnected() && !knows) {
        found.add("observer " + number + " does not know the latest view or primary");
      }
    }
  }
}
