package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.BuilderOption;
import dev.rollcall.tools.simulate.cluster.UnreadableKeys;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of a simulation: a cluster and a timed list of faults and requests. Any subset of the entries is also a
 * valid schedule. Immutable.
 *
 * @param seed determines the remaining random choices, such as jitter and which commits fail
 * @param nodes the initial number of processes, named n1, n2 and so on
 * @param config the configuration of all members; a schedule file stores its votes, lease and failure timeout
 * @param probes whether members probe each other
 * @param lasts the time at which all faults end
 * @param entries the faults and requests, sorted by time
 * @param links the latencies of n1, n2 and so on, repeated for further nodes; they remain after the faults end
 */
public record Schedule(long seed, int nodes, MembershipConfig config, boolean probes, Duration lasts,
    List<Entry> entries, List<Latency> links, Members members) {
  public static final List<Latency> NO_LATENCY = List.of(Latency.NONE);

  public Schedule {
    entries = entries.stream().sorted(Comparator.comparing(Entry::at)).toList();
    links = List.copyOf(links);
  }

  public Schedule(long seed, int nodes, MembershipConfig config, boolean probes, Duration lasts, List<Entry> entries) {
    this(seed, nodes, config, probes, lasts, entries, NO_LATENCY);
  }

  public Schedule(long seed, int nodes, MembershipConfig config, boolean probes, Duration lasts, List<Entry> entries,
      List<Latency> links) {
    this(seed, nodes, config, probes, lasts, entries, links, Members.DEFAULT);
  }

  /**
   * How the applications configure their members.
   *
   * @param allHostActors if false, one in ten simulated applications hosts no actors
   * @param defaults the options that the members leave at their defaults
   */
  public record Members(Duration forgetAfter, boolean allHostActors, List<BuilderOption> defaults) {
    static final Members DEFAULT =
        new Members(MemberSettings.of(MembershipConfig.DEFAULT).forgetAfter(), false, List.of());

    public Members {
      defaults = List.copyOf(defaults);
    }
  }

  /**
   * One fault or request.
   *
   * @param at the time since the start of the simulation
   * @param nodes the affected nodes; empty means all
   * @param argument the argument of the {@link ScheduledAction}, or null if it has none
   */
  public record Entry(Duration at, ScheduledAction action, List<NodeId> nodes, Object argument) {

    public Entry {
      nodes = List.copyOf(nodes);
    }

    double number() {
      return ((Number) argument).doubleValue();
    }

    Duration time() {
      return (Duration) argument;
    }

    ActorId actor() {
      return (ActorId) argument;
    }

    KeyRange keys() {
      return UnreadableKeys.KINDS.get((String) argument);
    }

    ActionRequest request() {
      return (ActionRequest) argument;
    }

    /** Returns the nodes on the other side of a partition. An empty list means all other nodes. */
    @SuppressWarnings("unchecked")
    List<NodeId> peers() {
      return argument == null ? List.of() : (List<NodeId>) argument;
    }

    @Override
    public String toString() {
      String of = nodes.isEmpty() ? "all" : nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
      Object shown = argument instanceof Duration time ? Durations.text(time) : argument;
      return action + " " + of + (argument == null ? "" : " " + action.argument().orElseThrow() + " " + shown);
    }
  }

  /** Returns the votes needed to mark a node as failed, which is also the minimum number of survivors. */
  public int votes() {
    return config.votes();
  }

  /** Returns a copy of this schedule with different cluster settings. */
  public Schedule with(MembershipConfig other, boolean probing) {
    return new Schedule(seed, nodes, other, probing, lasts, entries, links, members);
  }

  /** Returns a copy of this schedule with different entries. */
  public Schedule with(List<Entry> others) {
    return new Schedule(seed, nodes, config, probes, lasts, others, links, members);
  }

  Schedule withNodes(int count) {
    return new Schedule(seed, count, config, probes, lasts, entries, links, members);
  }

  Schedule withLasts(Duration time) {
    return new Schedule(seed, nodes, config, probes, time, entries, links, members);
  }

  public Schedule withLinks(List<Latency> others) {
    return new Schedule(seed, nodes, config, probes, lasts, entries, others, members);
  }

  Schedule withDefaults(List<BuilderOption> defaults) {
    return new Schedule(seed, nodes, config, probes, lasts, entries, links,
        new Members(members.forgetAfter, members.allHostActors, defaults));
  }

  /** Returns the time that the slowest link takes to get a read version. */
  Duration slowestTrip() {
    return links.stream().map(one -> one.roundTrip().plus(one.readVersion())).max(Duration::compareTo).orElseThrow();
  }

  /** Describes each assumption of the protocol that this schedule violates. */
  public List<String> beyondAssumptions() {
    List<String> beyond = new ArrayList<>();
    DoubleSummaryStatistics speeds = entries.stream().filter(entry -> entry.action() == ScheduledAction.DRIFT_CLOCK)
        .mapToDouble(entry -> 1 + entry.number()).summaryStatistics();
    double drift = Math.max(1, speeds.getMax()) / Math.min(1, speeds.getMin()) - 1;
    if (drift > config.maxDrift()) {
      beyond.add(String.format(Locale.ROOT, "clocks run up to %.1f %% faster than others, but maxDrift is %.1f %%",
          100 * drift, 100 * config.maxDrift()));
    }
    entries.stream().filter(entry -> entry.action() == ScheduledAction.SLOW_STORE).map(Entry::time)
        .max(Comparator.naturalOrder()).filter(latency -> latency.compareTo(config.stepTimeout()) > 0)
        .ifPresent(latency -> beyond.add("a call to the store takes up to " + VirtualTime.seconds(latency)
            + " s, but a step may take " + VirtualTime.seconds(config.stepTimeout()) + " s"));
    if (entries.stream().anyMatch(this::mayHideSuspension)) {
      beyond.add("a wall clock is set back on a machine that is also suspended, so both clocks may miss an expiry");
    }
    return beyond;
  }

  /** Returns a copy in which no wall clock is set back on a machine that is also suspended. */
  Schedule withoutHiddenSuspensions() {
    return with(entries.stream().filter(entry -> !mayHideSuspension(entry)).toList());
  }

  private boolean mayHideSuspension(Entry step) {
    return step.action() == ScheduledAction.STEP_CLOCK && step.time().isNegative() && entries.stream()
        .filter(entry -> entry.action() == ScheduledAction.NODE_SUSPEND).map(Entry::nodes)
        .anyMatch(of -> of.isEmpty() || step.nodes().isEmpty() || !Collections.disjoint(of, step.nodes()));
  }

  /** Returns the highest node number (3 for n3) among the initial nodes and the nodes named in schedule entries. */
  public int highestNode() {
    return entries.stream().flatMap(entry -> Stream.concat(entry.nodes().stream(),
        entry.argument() instanceof List<?> ? entry.peers().stream() : Stream.empty()))
        .mapToInt(node -> Integer.parseInt(node.value().substring(1))).reduce(nodes, Math::max);
  }
}
