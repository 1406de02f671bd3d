package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.journal.StoreVariables;
import dev.rollcall.tools.operate.JournalSnapshot;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Records a simulation as a trace for display. Captures the ClusterMembership variables after each fault and each
 * change. One trace step may span several protocol steps, so the trace is not a behaviour of the specification. Not
 * thread-safe.
 */
final class FleetTrace {
  private static final String TIME = "time";

  private final Fleet fleet;
  private final List<TraceState> states = new ArrayList<>();
  private final List<Duration> times = new ArrayList<>();
  private final Set<String> happened = new LinkedHashSet<>();
  private Map<String, Value> params = Map.of();
  private Map<String, Value> latest = Map.of();

  FleetTrace(Fleet fleet) {
    this.fleet = fleet;
    fleet.afterEachStep((member, action) -> add(action, List.of(member.node())));
    fleet.afterEachRun(() -> sample(false));
  }

  /** Adds a trace state for a scheduled fault or request, even if no variable has changed. */
  void record(Entry entry) {
    add(entry.action().toString(), entry.nodes());
    sample(true);
  }

  private void add(String what, List<NodeId> nodes) {
    happened.add(what);
    params = nodes.isEmpty() ? Map.of() : Map.of("p", nodes.size() == 1 ? name(nodes.get(0)) : names(nodes));
  }

  private void sample(boolean always) {
    Map<String, Value> now = now();
    if (always || !now.equals(latest)) {
      latest = now;
      Map<String, Value> variables = new LinkedHashMap<>(now);
      variables.put(TIME, Value.of(VirtualTime.seconds(fleet.time().now()) + " s"));
      String action = states.isEmpty() ? TraceState.INIT : happened.isEmpty() ? "Time" : String.join(", ", happened);
      states.add(new TraceState(states.size(), action, states.isEmpty() ? Map.of() : params, variables));
      times.add(fleet.time().now());
    }
    happened.clear();
    params = Map.of();
  }

  /** Returns the trace up to the given time. It always includes the initial state. */
  Trace until(Duration end, String model) {
    int count = Math.max(1, (int) times.stream().filter(time -> time.compareTo(end) <= 0).count());
    TraceHeader header = TraceHeader.of("", model, "simulation", List.copyOf(states.get(0).vars().keySet()));
    return new Trace(header, states.subList(0, count));
  }

  private Map<String, Value> now() {
    List<FleetMember> members = fleet.members();
    Map<String, Value> now = new TreeMap<>(new StoreVariables(
        members.stream().map(FleetMember::node).toList(), JournalSnapshot.read(fleet.store(), fleet.keys()))
        .variables());
    now.put("running", byProcess(member -> Value.of(member.isRunning())));
    now.put("heartbeatReceived", byProcess(member -> Value.of(member.process().lease().isLive(member.reading()))));
    now.put("believesPrimary", byProcess(member -> Value.of(member.process().believesPrimary())));
    now.put("viewNum", byProcess(member -> Value.of(member.process().view().number())));
    now.put("membershipView", byProcess(member -> names(member.process().view().members())));
    now.put("silent", byProcess(member -> names(member.process().silent(member.reading()))));
    Set<Value> cut = new LinkedHashSet<>();
    Set<Value> partitioned = new LinkedHashSet<>();
    for (FleetMember member : members) {
      if (member.isCut()) {
        cut.add(name(member.node()));
      }
      members.stream().filter(other -> fleet.network().isAnyWayPartitioned(member, other))
          .forEach(other -> partitioned.add(names(List.of(member.node(), other.node()))));
    }
    now.put("cut", Value.setOf(cut));
    now.put("partitioned", Value.setOf(partitioned));
    return now;
  }

  /**
   * Returns a TLA+ function from process names to values. A process is named after its node. As in the specification, a
   * second process of the same node gets a letter suffix, such as n1b.
   */
  private Value byProcess(Function<FleetMember, Value> value) {
    Map<String, Value> values = new HashMap<>();
    for (FleetMember member : fleet.members()) {
      String name = member.node().value();
      for (char letter = 'b'; values.containsKey(name); letter++) {
        name = member.node().value() + letter;
      }
      values.put(name, value.apply(member));
    }
    return Value.recOf(values);
  }

  private static Value name(NodeId node) {
    return Value.of(node.value());
  }

  private static Value names(Collection<NodeId> nodes) {
    return Value.setOf(nodes.stream().map(FleetTrace::name).toList());
  }
}
