package dev.rollcall.conformance.diagram;

import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.trace.Json;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Renders a trace as a ShiViz log with vector clocks. The trace's total order is reduced to a happens-before relation:
 * a step that reads the shared state follows all earlier steps that wrote it. Not thread-safe.
 */
public final class ShivizLog {
  /** The log's first line, which tells ShiViz how to parse events. Line 2, the execution delimiter, stays empty. */
  private static final String PARSER = "(?<host>\\S+) (?<clock>\\S+) (?<event>.*) \\| (?<changes>.*)";
  private static final String ENVIRONMENT = "environment";

  /**
   * The variables that processes share.
   *
   * @param variables the variables through which a process observes the steps of others
   * @param alone the actions whose steps count as local to their process, unless they change a shared variable
   */
  public record SharedState(Set<String> variables, Set<String> alone) {}

  private final SharedState shared;
  private final Processes processes;
  private final Map<String, Map<String, Integer>> clocks = new HashMap<>();
  /** The vector clock of the latest write to the shared state. */
  private final Map<String, Integer> latestChange = new TreeMap<>();

  private ShivizLog(Trace trace, SharedState shared) {
    this.shared = shared;
    this.processes = Processes.of(trace);
  }

  /** Returns the log. If the trace has none of the shared variables, all its variables are treated as shared. */
  public static String of(Trace trace, SharedState shared) {
    boolean isOther = trace.header().vars().stream().noneMatch(shared.variables()::contains);
    ShivizLog log =
        new ShivizLog(trace, isOther ? new SharedState(Set.copyOf(trace.header().vars()), Set.of()) : shared);
    List<String> lines = new ArrayList<>(List.of(PARSER, ""));
    for (TraceState step : trace.states().subList(1, trace.states().size())) {
      lines.add(log.line(trace.states().get(step.index() - 1).vars(), step));
    }
    return String.join("\n", lines) + "\n";
  }

  private String line(Map<String, Value> before, TraceState step) {
    List<String> actors = processes.actors(step);
    String host = actors.isEmpty() ? ENVIRONMENT : host(actors.get(0));
    Map<String, Integer> clock = clock(host);
    boolean changes = shared.variables().stream().anyMatch(
        variable -> before.containsKey(variable) && !before.get(variable).equals(step.vars().get(variable)));
    List<Map<String, Integer>> concerned =
        actors.isEmpty() ? processes.mentioned(step).stream().map(process -> clock(host(process))).toList() : List.of();
    concerned.forEach(other -> merge(clock, other));
    if (changes || !shared.alone().contains(step.action())) {
      merge(clock, latestChange);
    }
    clock.merge(host, 1, Integer::sum);
    concerned.forEach(other -> merge(other, clock));
    if (changes) {
      merge(latestChange, clock);
    }
    List<String> changed = Difference.changes(before, step.vars());
    return host + " " + Json.mapper().writeValueAsString(clock) + " " + oneLine(step.step()) + " | "
        + oneLine(changed.isEmpty() ? "(nothing)" : String.join("; ", changed));
  }

  private Map<String, Integer> clock(String host) {
    return clocks.computeIfAbsent(host, name -> new TreeMap<>());
  }

  private static void merge(Map<String, Integer> clock, Map<String, Integer> seen) {
    seen.forEach((host, time) -> clock.merge(host, time, Math::max));
  }

  /** Encodes a process name, because ShiViz host names cannot contain spaces. */
  private static String host(String process) {
    return URLEncoder.encode(process, StandardCharsets.UTF_8);
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Z}\\p{C}]+", " ");
  }
}
