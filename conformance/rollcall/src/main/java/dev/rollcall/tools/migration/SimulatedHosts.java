package dev.rollcall.tools.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MembershipView;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.migration.HostedActors;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.tools.membership.SimulatedCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The actors that the processes of a cluster run. Not thread-safe. */
final class SimulatedHosts {
  private final SimulatedCluster cluster;
  private final boolean ofElections;

  /** Replaced when it changes, never changed itself, so that snapshots need no copies. */
  private List<Running> running;

  /** The objects that are only looked at: that happens after each step, and there are few different ones. */
  private final Map<Shown, HostedActors> shown = new HashMap<>();

  private record Shown(ActorHost host, long lapses, Map<ActorId, Long> epochs) {}

  /**
   * The actors that a process runs, each with its epoch.
   *
   * @param incarnation the incarnation that runs them
   * @param lapses how often the lease was over before, which matters to elections
   */
  record Running(long incarnation, long lapses, Map<ActorId, Long> epochs) {
    static final Running NOTHING = new Running(0, 0, Map.of());
  }

  /** @param ofElections whether they are elections, which last no longer than a lease */
  SimulatedHosts(SimulatedCluster cluster, boolean ofElections) {
    this.cluster = cluster;
    this.ofElections = ofElections;
    this.running = cluster.processNames().stream().map(process -> Running.NOTHING).toList();
  }

  /** Lets a process take a step that may change what it runs. */
  <T> T change(int process, Function<HostedActors, T> step) {
    Shown before = now(process);
    HostedActors hosted = hosted(before);
    T result = step.apply(hosted);
    Map<ActorId, Long> epochs = hosted.snapshot();
    put(process,
        epochs.isEmpty() ? Running.NOTHING : new Running(hosted.host().incarnation(), before.lapses(), epochs));
    return result;
  }

  /** Takes a step in which a process may begin to leave: it stops its actors before. */
  StepResult leaving(int process, Supplier<StepResult> step) {
    return change(process, hosted -> {
      hosted.pause();
      StepResult result = step.get();
      if (result instanceof StepResult.Performed) {
        hosted.end();
        if (!hosted.isEmpty()) {
          throw new IllegalStateException(hosted.host() + " has begun to leave, but still counts actors as its own");
        }
      } else {
        hosted.resume();
      }
      return result;
    });
  }

  /** Forgets the actors of incarnations that are over, and elections after a time without a lease. */
  void forget() {
    for (int i = 0; i < running.size(); i++) {
      if (running.get(i) != Running.NOTHING && isOver(i)) {
        put(i, Running.NOTHING);
      }
    }
  }

  /** Production decides this, as it does for the runtime, so that the decision is checked against the specification. */
  private boolean isOver(int process) {
    Running since = running.get(process);
    Shown then = new Shown(new ActorHost(cluster.nodeOf(process), since.incarnation()), since.lapses(), since.epochs());
    return !shown.computeIfAbsent(then, this::hosted).isOf(cluster.process(process));
  }

  private void put(int process, Running now) {
    if (!running.get(process).equals(now)) {
      List<Running> changed = new ArrayList<>(running);
      changed.set(process, now);
      running = List.copyOf(changed);
    }
  }

  private ActorHost host(int process) {
    return new ActorHost(cluster.nodeOf(process), cluster.process(process).incarnation());
  }

  /** Returns what the process shows of its actors now; not to be changed. */
  HostedActors shown(int process) {
    return shown.computeIfAbsent(now(process), this::hosted);
  }

  private Shown now(int process) {
    long lapses = ofElections ? cluster.process(process).lapses() : 0;
    return new Shown(host(process), lapses, running.get(process).epochs());
  }

  private HostedActors hosted(Shown of) {
    if (!ofElections) {
      return new HostedActors(of.host(), of.epochs());
    }
    ProcessState then = new ProcessState(
        of.host().incarnation(), MembershipView.NONE, false, 0, Lease.NONE, 0, HeartbeatHistory.NONE, of.lapses());
    return HostedActors.ofElections(of.host().node(), then, of.epochs());
  }

  /** Returns the same object until something changes. */
  List<Running> snapshot() {
    return running;
  }

  void restore(List<Running> earlier) {
    running = earlier;
  }
}
