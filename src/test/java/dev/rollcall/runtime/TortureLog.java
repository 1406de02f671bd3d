package dev.rollcall.runtime;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The fault counts, latest events per node, and violations of a {@link Torture} run. Thread-safe. */
final class TortureLog {
  /** The number of events to keep per node. */
  private static final int MAX_EVENTS = 40;
  private static final int MAX_FINDINGS = 100;

  /** Matches the node ids in the description of a violation. */
  private static final Pattern NODE = Pattern.compile("\\bt\\d+\\b");

  /** The faults and outcomes that must each occur at least once in a run. */
  enum Trouble {
    // Store faults
    CALL_DELAYED, REPLY_DELAYED, UNAVAILABLE, CONFLICT, UNKNOWN_COMMITTED, UNKNOWN_NOT_COMMITTED, COMMITTED_LATE,
    WATCH_LOST, WATCH_FAILED,
    // Process and machine faults
    STARTED, CRASHED, LEFT, REJOINED, CUT, VANISHED, PAUSED, TWIN, CLOCKS_DRIFTED, SUSPENDED, RESIGNED,
    // Faults in application code
    LISTENER_THROWS, LISTENER_BLOCKS, LISTENER_CALLS_BACK, LISTENER_WAITS, DRAIN_HANGS, METRICS_THROW, PLACEMENT_THROWS,
    PLACEMENT_BLOCKS, PLACEMENT_IS_NONSENSE, TASK_REFUSED, TASK_DELAYED, TASK_LOST, TASK_DONE_BY_CALLER,
    JOB_THROWS, JOB_OUTLASTS_TERM,
    // Listener callbacks that the faults trigger
    SUSPECTED, FAILED, SUPERSEDED, LEASE_LOST, LEASE_REGAINED, ELECTED, ACTIVATED, DEACTIVATED, LEAD_GAINED, LEAD_LOST,
    // Outcomes of lock requests
    LOCK_ACQUIRED, LOCK_BUSY, LOCK_TIMED_OUT, LOCK_INTERRUPTED, LOCK_CANCELLED,
    // Outcomes of fenced writes
    WRITTEN_BY_PRIMARY, WRITTEN_BY_ACTOR, STALE_PRIMARY_REFUSED, STALE_ACTOR_REFUSED
  }

  private record Event(long millis, String text) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%8d ms  %s", millis, text);
    }
  }

  private final long beganNanos = System.nanoTime();
  private final Map<Trouble, AtomicLong> counts = new ConcurrentHashMap<>();
  private final Map<String, Deque<Event>> latest = new ConcurrentHashMap<>();
  private final List<String> findings = new CopyOnWriteArrayList<>();

  void count(Trouble trouble) {
    counts.computeIfAbsent(trouble, any -> new AtomicLong()).incrementAndGet();
  }

  private long millis() {
    return (System.nanoTime() - beganNanos) / 1_000_000;
  }

  /** Appends an event to the node's recent history. */
  void event(String node, String what) {
    Deque<Event> events = latest.computeIfAbsent(node, any -> new ArrayDeque<>());
    synchronized (events) {
      events.add(new Event(millis(), what));
      if (events.size() > MAX_EVENTS) {
        events.remove();
      }
    }
  }

  /** Records a violation, with the latest events of each node that its description names. */
  void violation(String what) {
    if (findings.size() >= MAX_FINDINGS) {
      return;
    }
    StringBuilder text = new StringBuilder("at " + millis() + " ms: " + what);
    Matcher nodes = NODE.matcher(what);
    for (Set<String> reported = new TreeSet<>(); nodes.find();) {
      if (reported.add(nodes.group())) {
        text.append("\n  latest of ").append(nodes.group()).append(':');
        latestOf(nodes.group()).forEach(event -> text.append("\n  ").append(event));
      }
    }
    findings.add(text.toString());
  }

  private List<Event> latestOf(String node) {
    Deque<Event> events = latest.getOrDefault(node, new ArrayDeque<>());
    synchronized (events) {
      return List.copyOf(events);
    }
  }

  List<String> findings() {
    return List.copyOf(findings);
  }

  /** Returns the faults and outcomes that have not occurred yet. */
  Set<Trouble> missing() {
    return Arrays.stream(Trouble.values()).filter(trouble -> !counts.containsKey(trouble))
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Trouble.class)));
  }

  /** Returns the count of each fault and outcome. */
  @Override
  public String toString() {
    return new TreeMap<>(counts).entrySet().stream()
        .map(e -> e.getKey().name().toLowerCase(Locale.ROOT) + " " + e.getValue()).collect(Collectors.joining(", "));
  }
}
