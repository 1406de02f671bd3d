package dev.rollcall.tools.stress;

import static java.util.concurrent.TimeUnit.MINUTES;

import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.MemberHealth;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits for a cluster to recover from its faults. Reports a wait that times out to the history. Not thread-safe. */
final class Recovery {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final StressCluster cluster;
  private final Duration limit;

  /** @param limit the timeout of each wait */
  Recovery(StressCluster cluster, Duration limit) {
    this.cluster = cluster;
    this.limit = limit;
  }

  /** Waits until the processes form one healthy cluster, in which the last requests have taken effect. */
  void awaitRest() {
    cluster.running().forEach(StressMember::heal);
    awaitOneCluster();
    await(Guarantee.FUTURES_COMPLETE, () -> cluster.liveLoops().stream().map(loop -> loop.getName() + " is blocked"));
    await(this::violationsAtRest);
    // A callback that began during the faults may have left or closed its member since.
    awaitOneCluster();

    for (Name election : StressCluster.OCCASIONAL) {
      cluster.running().forEach(process -> process.call(Method.RESIGN, election));
    }
    await(Guarantee.FUTURES_COMPLETE, this::pendingCalls);
    await(Guarantee.NOTHING_LEFT_BEHIND, () -> StressCluster.OCCASIONAL.stream().flatMap(this::reportedLeader));
    await(this::violationsAtRest);
    await(Guarantee.OBSERVER_CATCHES_UP, this::observerLag);
    cluster.running().forEach(process -> await(Guarantee.RECOVERY, () -> healthIssues(process)));
  }

  /** Lets all members leave and closes them. No request, work or thread may remain. */
  void awaitShutdown() {
    cluster.running().forEach(StressMember::leave);
    await(Guarantee.FUTURES_COMPLETE, this::pendingCalls);
    cluster.running().forEach(StressMember::close);
    await(Guarantee.CLOSE_ENDS_THREADS, () -> cluster.processes().stream()
        .flatMap(process -> TestMembers.threadNames(process.api()).stream()).map(name -> name + " is alive"));
    await(this::violationsAtRest);
  }

  private void awaitOneCluster() {
    await(Guarantee.RECOVERY, () -> {
      repair();
      return Stream.concat(membersOutsideView(), wrongPrimaries());
    });
  }

  /**
   * Does what an operator would: closes duplicates, starts enough processes and a host, and rejoins those that are out.
   * A member may drop out even now, on discovering that another process, since closed, took over its node id.
   */
  private void repair() {
    for (StressMember process : cluster.running()) {
      if (cluster.processesOf(process.node()) > 1) {
        process.close();
      } else if (process.isOut()) {
        process.join();
      }
    }
    // The survivors need not be a majority, but they must have enough votes to mark the others as failed.
    while (cluster.running().size() < Math.min(StressCluster.MAX_VOTES, cluster.shape().nodeCount())) {
      cluster.start(cluster.stoppedNodes().get(0));
    }
    if (cluster.running().stream().noneMatch(StressMember::hostsActors)) {
      startHost();
    }
  }

  /** Starts a process, in place of another if all nodes run. After the faults, every new process has a factory. */
  private void startHost() {
    if (cluster.stoppedNodes().isEmpty()) {
      cluster.running().getFirst().close();
    }
    cluster.start(cluster.stoppedNodes().getFirst());
  }

  private Stream<String> membersOutsideView() {
    Set<NodeId> nodes = cluster.running().stream().map(StressMember::node).collect(Collectors.toSet());
    return cluster.running().stream().map(StressMember::api).filter(member -> !isActiveAmong(member, nodes)).map(
        member -> member.node() + " is not Active among " + nodes + ": " + member.health() + " " + member.view());
  }

  private static boolean isActiveAmong(ClusterMember member, Set<NodeId> nodes) {
    return member.state() == NodeState.ACTIVE && !member.health().leaving() && !member.leaseLeft().isZero()
        && Set.copyOf(member.view().members()).equals(nodes);
  }

  private Stream<String> wrongPrimaries() {
    List<StressMember> primaries = cluster.running().stream().filter(process -> process.api().isPrimary()).toList();
    return primaries.size() == 1 ? Stream.empty() : Stream.of("the primaries are " + primaries);
  }

  private Map<Guarantee, String> violationsAtRest() {
    cluster.processes().forEach(StressMember::recordLateClose);
    return cluster.history().violationsAtRest();
  }

  private Stream<String> pendingCalls() {
    return cluster.processes().stream()
        .flatMap(process -> process.pendingCalls().stream().map(call -> process + " has not answered " + call));
  }

  private Stream<String> reportedLeader(Name election) {
    Object answer = cluster.running().get(0).call(Method.LEADER, election).future()
        .<Object>handle((leader, failure) -> failure == null ? leader : failure)
        .completeOnTimeout("pending", 1, MINUTES).join();
    return answer.equals(Optional.empty()) ? Stream.empty()
        : Stream.of(election + " has no candidates, but leader() is " + answer);
  }

  private Stream<String> observerLag() {
    ClusterMember member = cluster.running().get(0).api();
    ClusterObserver observer = cluster.observer();
    List<Object> known = List.of(member.view(), member.primary());
    List<Object> observed = List.of(observer.view(), observer.primary());
    return observer.isCurrent() && observer.complaint().isEmpty() && observed.equals(known) ? Stream.empty()
        : Stream.of("the observer has " + observed + " instead of " + known + "; " + observer.complaint());
  }

  private static Stream<String> healthIssues(StressMember process) {
    MemberHealth health = process.api().health();
    return health.isHealthy() ? Stream.empty() : Stream.of(process + " is unhealthy: " + health);
  }

  private void await(Guarantee guarantee, Supplier<Stream<String>> problems) {
    await(() -> problems.get().findFirst().map(problem -> Map.of(guarantee, problem)).orElse(Map.of()));
  }

  /** Waits until there are no problems. Returns at once if the round has already failed. */
  private void await(Supplier<Map<Guarantee, String>> problems) {
    long began = System.nanoTime();
    while (!cluster.isViolated()) {
      boolean isLastTry = System.nanoTime() - began >= limit.toNanos();
      Map<Guarantee, String> remaining = problems.get();
      if (remaining.isEmpty()) {
        return;
      } else if (isLastTry) {
        remaining.forEach(cluster::violated);
      }
      Chaos.sleep(POLL_INTERVAL);
    }
  }
}
