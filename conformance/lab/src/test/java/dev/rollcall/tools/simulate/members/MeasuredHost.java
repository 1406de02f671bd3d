package dev.rollcall.tools.simulate.members;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An application on a node of a {@link Fleet}. It hosts idle workers, and records what its member reports. */
final class MeasuredHost implements MemberMetrics, MembershipListener {
  final FleetMember machine;
  final ClusterMember api;
  final Set<ActorId> open = new HashSet<>();
  final List<Step> steps = new ArrayList<>();
  int leasesLost;
  int elected;

  /** @param outcome the action and its result, such as {@code SendHeartbeat performed} */
  record Step(String outcome, Duration began, Duration took) {}

  private MeasuredHost(FleetMember machine, Consumer<MemberBuilder> options) {
    this.machine = machine;
    this.api =
        machine.launch(builder -> options.accept(builder.metrics(this).listener(this).executor(this::inBackground)
            .actorFactory((actor, fence) -> openWorker(actor)))).api();
  }

  /** Starts hosts on new nodes, one after another, and waits until they are idle. */
  static List<MeasuredHost> join(Fleet fleet, int count, Consumer<MemberBuilder> options) {
    Duration lease = fleet.config().leaseDuration();
    List<MeasuredHost> hosts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      MeasuredHost host = new MeasuredHost(fleet.add(), options);
      hosts.add(host);
      Fleets.timeUntil(fleet, host.api.join()::isDone);
      fleet.passUpTo(lease.dividedBy(4));
    }
    fleet.time().pass(lease.multipliedBy(3));
    return hosts;
  }

  static List<MeasuredHost> join(Fleet fleet, int count) {
    return join(fleet, count, builder -> {});
  }

  static Stream<MeasuredHost> living(List<MeasuredHost> hosts) {
    return hosts.stream().filter(host -> host.machine.isRunning());
  }

  /** Returns the steps of all the hosts, by their outcome. */
  static Map<String, List<Step>> stepsOf(List<MeasuredHost> hosts) {
    return hosts.stream().flatMap(host -> host.steps.stream()).collect(Collectors.groupingBy(Step::outcome));
  }

  private void inBackground(Runnable callback) {
    if (machine.isRunning()) {
      machine.simulated().inBackground(callback);
    }
  }

  private AutoCloseable openWorker(ActorId actor) {
    open.add(actor);
    return () -> open.remove(actor);
  }

  @Override
  public void leaseLost() {
    leasesLost++;
  }

  @Override
  public void step(String action, String result, Duration took) {
    steps.add(new Step(action + " " + result, Duration.ofNanos(machine.clock().nanos()).minus(took), took));
  }

  @Override
  public void elected(String election) {
    elected++;
  }
}
