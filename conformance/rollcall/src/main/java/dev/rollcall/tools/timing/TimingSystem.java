package dev.rollcall.tools.timing;

import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.tools.membership.SpecAdapter;
import dev.rollcall.tools.timing.TimedCluster.StepKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Maps {@code HeartbeatLease.tla} to the implementation's heartbeats, polls and failure votes. Not thread-safe. */
final class TimingSystem extends SpecAdapter {
  private final TimedCluster cluster;
  private final TimingConstants constants;
  private final TimingProjection projection;

  TimingSystem(TimedCluster cluster) {
    this.cluster = cluster;
    this.constants = cluster.constants();
    this.projection = new TimingProjection(cluster);
    Parameter<Integer> process = Parameter.of(
        "p", "processes", IntStream.range(0, constants.processes().size()).boxed().toList(),
        constants.processes()::get);
    Parameter<Integer> watcher = Parameter.of("d", "watchers", constants.watchers(), constants.processes()::get);
    Parameter<Integer> target = process.as("t");

    environment(TimedAction.BeginHeartbeat.name(), process,
        p -> cluster.isDoing(p, StepKind.NOTHING), cluster::beginHeartbeat);
    environment(TimedAction.CommitHeartbeat.name(), process,
        p -> isAt(p, StepKind.HEARTBEAT, false) && !cluster.history().isDown(), cluster::commitHeartbeat);
    environment(TimedAction.ReceiveReply.name(), process,
        p -> isAt(p, StepKind.HEARTBEAT, true), cluster::receiveReply);
    environment(TimedAction.LoseReply.name(), process, p -> cluster.isDoing(p, StepKind.HEARTBEAT), cluster::loseReply);
    environment(TimedAction.Tick.name(), process, this::mayPass, p -> cluster.tick(p, false));
    environment(TimedAction.Suspend.name(), process,
        p -> isFault("suspend") && mayPass(p), p -> cluster.tick(p, true));
    environment(TimedAction.FailPoll.name(), watcher, d -> cluster.isDoing(d, StepKind.POLL), cluster::failPoll);
    BiPredicate<Integer, Integer> isOther = (d, t) -> !d.equals(t);
    environment(TimedAction.BeginPoll.name(), watcher, target,
        isOther.and((d, t) -> cluster.isDoing(d, StepKind.NOTHING)), cluster::beginPoll);
    environment(TimedAction.ReadHeartbeat.name(), watcher, target,
        (d, t) -> isAt(d, StepKind.POLL, false) && isAbout(d, t) && !cluster.history().isDown(),
        (d, t) -> cluster.readHeartbeat(d));
    environment(TimedAction.EndPoll.name(), watcher, target,
        (d, t) -> isAt(d, StepKind.POLL, true) && isAbout(d, t), (d, t) -> cluster.endPoll(d));
    // Only a failure vote can be refused by a guard. Heartbeats and polls always start; only their results vary.
    action(TimedAction.CheckLease.name(), watcher, target, isOther, cluster::checkLease);
    environment(TimedAction.Vote.name(), watcher, target,
        (d, t) -> cluster.isDoing(d, StepKind.VOTE) && isAbout(d, t), (d, t) -> cluster.vote(d));
    environment(TimedAction.StoreDown.name(),
        () -> isFault("outage") && cluster.history().store().equals("up"), () -> cluster.setStore("down"));
    environment(TimedAction.StoreBack.name(), () -> cluster.history().isDown()
        && IntStream.range(0, constants.processes().size()).noneMatch(cluster::isLive), () -> cluster.setStore("back"));
  }

  private boolean isAt(int process, StepKind what, boolean hasReachedStore) {
    return cluster.isDoing(process, what) && hasReachedStore == (cluster.step(process).store() != null);
  }

  private boolean isAbout(int process, int target) {
    return cluster.step(process).target() == target;
  }

  private boolean isFault(String fault) {
    return constants.faults().contains(fault);
  }

  /** The guards of TLA+ {@code Advance} and {@code Pass}. */
  private boolean mayPass(int process) {
    return cluster.history().lead().get(process).stream().allMatch(lead -> lead < constants.fast())
        && (!cluster.isDoing(process, StepKind.VOTE) || constants.pauses());
  }

  @Override
  public VariableMap project() {
    return projection.now();
  }

  /** Checks {@code SilentMeansLeaseOver} on the implementation's leases and heartbeat histories. */
  @Override
  public List<InvariantViolation> violatedInvariants() {
    Registry registry = cluster.registry();
    List<InvariantViolation> violated = new ArrayList<>();
    forEachWatched((d, t) -> {
      boolean silent = registry.heartbeat(cluster.node(t))
          .filter(heartbeat -> cluster.state(d).history().isSilent(cluster.node(t), heartbeat)).isPresent();
      if (silent && cluster.isLive(t)) {
        violated.add(new InvariantViolation("SilentMeansLeaseOver",
            cluster.node(t) + " is silent to " + cluster.node(d)
                + " and has a live lease (checked in TimingSystem.java)"));
      }
    });
    return violated;
  }

  /** Calls the action for each pair of a watcher and a process that it monitors. */
  private void forEachWatched(BiConsumer<Integer, Integer> action) {
    for (int watcher : constants.watchers()) {
      for (int target = 0; target < constants.processes().size(); target++) {
        if (target != watcher) {
          action.accept(watcher, target);
        }
      }
    }
  }

  @Override
  public List<String> constraints() {
    return List.of("OthersSendNothing");
  }

  @Override
  public boolean satisfies(String constraint) {
    return IntStream.range(0, constants.processes().size())
        .allMatch(p -> cluster.isDoing(p, StepKind.NOTHING) || constants.watchers().contains(p));
  }

  @Override
  public Object snapshot() {
    return cluster.snapshot();
  }

  @Override
  public void restore(Object snapshot) {
    cluster.restore((TimedCluster.Snapshot) snapshot);
  }

  /**
   * Returns the stored records, the unprojected local state of each process, and its monitoring timeouts.
   *
   * <p>The following are omitted because they cannot affect a later step:
   * <ul>
   * <li>Heartbeat counters are only compared for equality, and the projection shows which one was seen.
   * <li>Absolute clock values are only used in differences.
   * <li>The time since a lease expired is irrelevant, because it stays expired.
   * <li>Monitoring time beyond the timeout leaves the node silent.
   * <li>Samples of earlier heartbeats never match again, since counters only increase.
   * <li>Obsolete suspicions name an earlier heartbeat.
   * <li>The store snapshot of a step in progress supplies only projected values and records that never change.
   * </ul>
   */
  @Override
  public Object hiddenState() {
    Registry registry = cluster.registry();
    List<Object> hidden = new ArrayList<>();
    hidden.add(registry.records());
    hidden.add(registry.primary());
    for (int i = 0; i < constants.processes().size(); i++) {
      ProcessState state = cluster.state(i);
      hidden.add(List.of(state.incarnation(), state.view(), state.believesPrimary(), state.primaryTerm(),
          state.lease().duration()));
    }
    forEachWatched((d, t) -> hidden.add(projection.isWatched(d, t, registry)
        ? cluster.state(d).history().timeout(cluster.node(t), cluster.state(t).incarnation()) : "not watched"));
    return List.copyOf(hidden);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
