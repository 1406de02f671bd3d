package dev.rollcall.conformance.exec;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ListedStep;
import dev.rollcall.conformance.trace.TraceFormatException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The steps that the traces of one model list as enabled in some state. If the model is unknown, they stand in for its
 * {@link ModelSteps}: a program must refuse each in the states that do not list it.
 *
 * <p>A list has only the text of a step, which does not tell {@code 1} from {@code "1"}. So a step that no trace takes
 * is sent only if the traces take its action, and have each of its arguments as a constant or an argument, or in one.
 * Not thread-safe while it is built.
 */
final class ListedSteps {
  private final SortedSet<String> listed = new TreeSet<>();
  /** The disabled steps on which the traces of failures end. */
  private final Set<String> tried = new TreeSet<>();
  private final Map<String, ActionInstance> taken = new HashMap<>();
  private final Set<String> takenActions = new HashSet<>();
  private final Map<String, Set<Value>> valuesByText = new HashMap<>();
  private final List<ActionInstance> steps = new ArrayList<>();

  /** Identifies the model of a trace. A step of one model need not exist in another. */
  record Model(String module, String name, Map<String, Value> constants) {
    static Model of(TraceHeader header) {
      return new Model(header.module(), header.model(), header.constants());
    }
  }

  private ListedSteps() {}

  /** Reads all traces, and returns the steps of each of their models. */
  static Map<Model, ListedSteps> of(List<TraceSource> traces) {
    Map<Model, ListedSteps> byModel = new HashMap<>();
    for (TraceSource source : traces) {
      try (TraceStream trace = source.open()) {
        ListedSteps found = byModel.computeIfAbsent(Model.of(trace.header()), _ -> new ListedSteps());
        Optional.ofNullable(trace.header().notes().get("tried")).ifPresent(found.tried::add);
        trace.forEachRemaining(found::add);
      } catch (TraceFormatException e) {
        // The replay of this trace reports it. Thrown from here, it would count as a crash of the program.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    byModel.forEach((model, found) -> found.resolve(model));
    return byModel;
  }

  private void add(TraceState state) {
    state.enabled().ifPresent(listed::addAll);
    if (state.index() > 0) {
      taken.putIfAbsent(state.step(), new ActionInstance(state.action(), state.params()));
      takenActions.add(state.action());
    }
  }

  private void resolve(Model model) {
    model.constants().values().forEach(this::addValue);
    taken.values().forEach(step -> step.params().values().forEach(this::addValue));
    for (String text : tried) {
      // Its text may include choices, which the lists omit.
      ListedStep step = ListedStep.parse(text);
      if (listed.stream().map(ListedStep::parse).noneMatch(other -> other.isPartOf(step))) {
        listed.add(text);
        takenActions.add(step.action());
      }
    }
    for (String text : listed) {
      Optional.ofNullable(taken.get(text)).or(() -> parse(text)).ifPresent(steps::add);
    }
  }

  private void addValue(Value value) {
    if (valuesByText.computeIfAbsent(value.toString(), _ -> new HashSet<>()).add(value)) {
      value.parts().forEach(this::addValue);
    }
  }

  private Optional<ActionInstance> parse(String text) {
    ListedStep step = ListedStep.parse(text);
    Map<String, Value> params = new LinkedHashMap<>();
    for (String param : step.params()) {
      String[] sides = param.split(" = ", 2);
      Set<Value> values = valuesByText.getOrDefault(sides[sides.length - 1], Set.of());
      if (values.size() == 1) {
        params.put(sides[0], values.iterator().next());
      }
    }
    // An action that is never taken may be a stuttering step without a name, which programs do not implement.
    return Optional.of(new ActionInstance(step.action(), params))
        .filter(found -> takenActions.contains(found.action()) && found.step().equals(text));
  }

  List<ActionInstance> steps() {
    return List.copyOf(steps);
  }

  /** Describes the disabled steps that are not tried. */
  String notChecked() {
    return "disabled steps that the traces " + (steps.size() < listed.size() ? "never take" : "never list")
        + ", because their model is not known, or has other constants";
  }
}
