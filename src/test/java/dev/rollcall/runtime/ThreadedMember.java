package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import java.util.List;
import java.util.stream.Collectors;

/** A running member of a {@link ThreadedCluster}, its way to the store, and what its listener heard. */
public record ThreadedMember(ClusterMember member, HookedLink link, RecordingListener listener) {
  public NodeId id() {
    return member.node();
  }

  public boolean isPrimary() {
    return member.isPrimary();
  }

  /** A member that the view shows, under a live lease. */
  boolean isIn(int size) {
    return member.state() == NodeState.ACTIVE && member.view().size() == size && !member.leaseLeft().isZero();
  }

  /** The names of its threads that still run. */
  public List<String> threads() {
    return threadsOf(member.cluster(), id());
  }

  static List<String> threadsOf(String cluster, NodeId node) {
    String name = "rollcall-" + cluster + "-" + node;
    return Thread.getAllStackTraces().keySet().stream().filter(Thread::isAlive).map(Thread::getName)
        .filter(n -> n.equals(name) || n.startsWith(name + "-")).sorted().collect(Collectors.toList());
  }

  void awaitComplaint(Complaint.Code code) {
    Await.until(() -> id() + " complains of " + code + ", not of " + member.health(),
        () -> member.health().complainsOf(code));
  }

  void awaitHealthy() {
    Await.until(() -> id() + " is healthy: " + member.health(), () -> member.health().isHealthy());
  }

  public void awaitIn(int size) {
    Await.until(() -> id() + " is in a view of " + size + ", not " + member.health() + member.view() + listener.events(),
        () -> isIn(size));
  }
}
