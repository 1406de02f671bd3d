package dev.rollcall.conformance.validate;

import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.Difference.VariableDifference;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a log was rejected. Compares the first unmatched event with the most similar step of the spec.
 * Immutable.
 *
 * @param recent the preceding events, oldest first
 * @param guards the false conjuncts of the event's action, in the state that came closest to enabling it
 * @param effects the variables that differ between spec and log after the step; empty if a conjunct is false
 * @param mismatch why no action of the spec matches the event, or where a property is violated; otherwise empty
 * @param violated the invariant or action property that is violated, if the spec's steps do match the log
 */
public record Rejection(
    TraceState event, List<TraceState> recent, List<FalseConjunct> guards, List<VariableDifference> effects,
    String mismatch, Optional<String> violated) {
  private static final int WIDTH = 100;
  private static final int MAX_LANES = 6;

  public Rejection {
    recent = List.copyOf(recent);
    guards = List.copyOf(guards);
    effects = List.copyOf(effects);
  }

  /** Returns the explanation as plain text, ending with a newline. */
  public String text() {
    TextLayout out = new TextLayout(WIDTH);
    out.hanging("REJECTED  ", "event " + event.index() + ", " + event.step() + ": "
        + violated.map(property -> property + " is violated").orElse("no behaviour of the spec has it here"));
    out.blank();
    lanes().forEach(out::line);
    out.blank();
    if (!mismatch.isEmpty()) {
      out.hanging("", mismatch);
    } else if (guards.isEmpty() && effects.isEmpty()) {
      out.line("The action is impossible here because of conjuncts that refer to the next state.");
    }
    if (!guards.isEmpty()) {
      out.line("The action needs, but does not have:").blank();
    }
    for (FalseConjunct guard : guards) {
      out.hanging("  ", guard.formula() + "   (" + guard.module() + ".tla, line " + guard.line() + ")");
      guard.values().forEach((text, value) -> out.hanging("    " + text + " = ", value.literal()));
    }
    if (!effects.isEmpty()) {
      TextTable table = new TextTable().texts("After this step", "spec", "log");
      effects.forEach(variable -> variable.parts()
          .forEach(part -> table.row("  " + part.path(), part.left(), part.right())));
      table.lines().forEach(out::line);
    }
    return out.toString();
  }

  /** Formats the latest events in columns, grouped by their first parameter (usually the acting process). */
  private List<String> lanes() {
    List<TraceState> shown = new ArrayList<>(recent);
    shown.add(event);
    TreeSet<String> all = new TreeSet<>(shown.stream().map(Rejection::lane).toList());
    boolean fits = all.size() <= MAX_LANES;
    List<String> lanes = fits ? List.copyOf(all) : List.of("step");
    int width = Stream.concat(lanes.stream(), shown.stream().map(each -> fits ? inLane(each) : each.step()))
        .mapToInt(String::length).max().orElse(0);
    String row = "%-4s%-8s%s";
    List<String> lines = new ArrayList<>();
    lines
        .add(row.formatted("", "event", lanes.stream().map(lane -> padded(lane, width)).collect(Collectors.joining())));
    for (TraceState each : shown) {
      int lane = fits ? lanes.indexOf(lane(each)) : 0;
      lines.add(row.formatted(each == event ? ">>" : "", each.index(),
          padded("", width).repeat(lane) + (fits ? inLane(each) : each.step())));
    }
    return lines;
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width + 2 - text.length());
  }

  private static String lane(TraceState event) {
    return event.params().values().stream().findFirst().map(Value::toString).orElse("");
  }

  private static String inLane(TraceState event) {
    return event.action() + event.params().entrySet().stream().skip(1).map(Map.Entry::getValue).map(Value::toString)
        .collect(Collectors.joining(", ", " ", "")).stripTrailing();
  }

  /** Returns the variables that differ between spec and log after a step. */
  static List<VariableDifference> effects(Map<String, Value> spec, Map<String, Value> log) {
    Map<String, Value> shown = new TreeMap<>();
    log.forEach((name, value) -> {
      Value ofSpec = spec.get(name);
      if (ofSpec == null || !PartialValue.isPart(value, ofSpec)) {
        shown.put(name, ofSpec == null ? value : PartialValue.merged(value, ofSpec));
      }
    });
    Map<String, Value> same = new TreeMap<>(spec);
    same.keySet().retainAll(shown.keySet());
    return Difference.betweenStates(same, shown);
  }
}
