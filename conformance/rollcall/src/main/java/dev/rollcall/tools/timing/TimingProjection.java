package dev.rollcall.tools.timing;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.detector.HeartbeatSample;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.tools.harness.RecentCache;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Projects the implementation's state onto the variables of HeartbeatLease. Not thread-safe. */
final class TimingProjection {
  private static final VariableMap.Names NAMES = new VariableMap.Names(
      List.of("lease", "step", "watch", "suspicions", "lead", "store", "calm", "leased", "silent"));
  static final Set<String> VARIABLES = Set.copyOf(NAMES.list());

  private static final Duration ANY_GAP = Duration.ofNanos(Long.MAX_VALUE);
  private static final Value NO_WATCH = Value.recOf(Map.of("since", Value.of(-1), "silent", Value.of(false)));
  private static final Value IDLE = Value.recOf(Map.of("doing", Value.of("nothing")));

  private final TimedCluster cluster;
  private final TimingConstants constants;
  private final List<Integer> all;
  /** Interns values: there are few distinct ones, and identical objects compare faster. */
  private final Map<Value, Value> shared = new HashMap<>();
  private final RecentCache<Registry, Value> suspicions = new RecentCache<>(this::suspicions);
  private final RecentCache<TimingHistory, HistoryVariables> ofHistory = new RecentCache<>(this::ofHistory);

  /** The variables that come from {@link TimingHistory} instead of the implementation's state. */
  private record HistoryVariables(Value lead, Value store, Value calm, Value leased, Value silent) {}

  TimingProjection(TimedCluster cluster) {
    this.cluster = cluster;
    this.constants = cluster.constants();
    this.all = IntStream.range(0, constants.processes().size()).boxed().toList();
  }

  VariableMap now() {
    Registry registry = cluster.registry();
    HistoryVariables past = ofHistory.of(cluster.history());
    return new VariableMap(NAMES, new Value[] {
        function(all, p -> age(p, cluster.state(p).lease())),
        function(all, p -> step(p, registry)),
        function(constants.watchers(), d -> function(all, t -> watch(d, t, registry))),
        suspicions.of(registry), past.lead, past.store, past.calm, past.leased, past.silent});
  }

  private Value suspicions(Registry registry) {
    return function(all, t -> Value.setOf(
        registry.voters(cluster.node(t)).stream().map(voter -> Value.of(voter.value())).toList()));
  }

  private HistoryVariables ofHistory(TimingHistory history) {
    return new HistoryVariables(function(all, p -> function(all, q -> Value.of(history.lead().get(p).get(q)))),
        Value.of(history.store()),
        function(constants.watchers(), d -> Value.of(history.calm().get(d))),
        function(all, p -> Value.of(history.leased().get(p))),
        function(all, p -> Value.setOf(history.silent().get(p).stream().map(this::name).toList())));
  }

  private Value name(int process) {
    return Value.of(constants.processes().get(process));
  }

  private Value function(List<Integer> domain, IntFunction<Value> result) {
    Map<Value, Value> entries = new HashMap<>();
    domain.forEach(process -> entries.put(name(process), result.apply(process)));
    return shared.computeIfAbsent(Value.funOf(entries), value -> value);
  }

  /** Returns the age of a lease, capped at its duration so that all expired leases look alike. */
  private Value age(int process, Lease lease) {
    ClockReading now = cluster.now(process);
    Duration age = Duration.ofMillis(now.wallMillis() - lease.since().wallMillis());
    return Value.of(lease.isLive(now) ? constants.units(age.toNanos()) : constants.leases().get(process));
  }

  private Value step(int process, Registry registry) {
    TimedCluster.TimedStep step = cluster.step(process);
    return switch (step.doing()) {
      case NOTHING -> IDLE;
      case HEARTBEAT -> Value.recOf(Map.of("doing", Value.of("heartbeat"),
          "began", age(process, cluster.leaseOfStep(process)), "committed", Value.of(step.store() != null)));
      case POLL -> {
        boolean aTickPassed = cluster.now(process).nanos() > step.began().nanos();
        yield Value.recOf(Map.of("doing", Value.of("poll"), "target", name(step.target()),
            "sees", Value.of(sees(process, step, registry)),
            "ago", Value.of(aTickPassed ? constants.granularity() : 0), "long", Value.of(step.found())));
      }
      case VOTE -> Value.recOf(Map.of("doing", Value.of("vote"), "target", name(step.target())));
    };
  }

  private String sees(int process, TimedCluster.TimedStep poll, Registry registry) {
    if (poll.store() == null) {
      return "nothing";
    }
    NodeId target = cluster.node(poll.target());
    Heartbeat read = cluster.registry(poll.store()).heartbeat(target).orElseThrow();
    if (!read.equals(registry.heartbeat(target).orElseThrow())) {
      return "former";
    }
    return isSeen(cluster.state(process).history(), target, read) ? "again" : "first";
  }

  private static boolean isSeen(HeartbeatHistory watch, NodeId target, Heartbeat heartbeat) {
    return watch.watchedNanos(target, heartbeat) >= 0;
  }

  /** Returns whether the watcher has seen the target's current heartbeat. */
  boolean isWatched(int watcher, int target, Registry registry) {
    NodeId node = cluster.node(target);
    return isSeen(cluster.state(watcher).history(), node, registry.heartbeat(node).orElseThrow());
  }

  private Value watch(int watcher, int target, Registry registry) {
    if (!isWatched(watcher, target, registry)) {
      return NO_WATCH;
    }
    NodeId node = cluster.node(target);
    Heartbeat heartbeat = registry.heartbeat(node).orElseThrow();
    HeartbeatHistory watch = cluster.state(watcher).history();
    // Simulate a poll on a copy of the heartbeat history, to learn how long ago the watcher first saw this heartbeat.
    long now = cluster.now(watcher).nanos();
    HeartbeatHistory polled = watch.poll(now, now, ANY_GAP, Map.of(node, new HeartbeatSample(heartbeat, ANY_GAP)));
    int since = constants.units(polled.watchedNanos(node, heartbeat));
    return Value.recOf(Map.of("since", Value.of(Math.min(since, cluster.timeout(target))),
        "silent", Value.of(watch.isSilent(node, heartbeat))));
  }
}
