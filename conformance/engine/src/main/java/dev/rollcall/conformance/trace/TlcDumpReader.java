package dev.rollcall.conformance.trace;

import dev.rollcall.conformance.trace.TlcDump.State;
import dev.rollcall.conformance.trace.TlcDump.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonToken;

/**
 * Parses a {@link TlcDump}: {@code {"counterexample": {"state": [S, ...], "action": [[S, A, S], ...]}}}, where each S
 * is {@code [number, variables]}. Both arrays are sets, so their order means nothing. Earlier builds of TLC 1.8.0 write
 * the two arrays at the top level. Single-use.
 */
final class TlcDumpReader {
  private static final String WRITE_AGAIN = "Write the file again with TLC's -dumpTrace json";

  private final ItfInput in;
  private final Map<Integer, State> states = new HashMap<>();
  private final Set<Integer> listed = new HashSet<>();
  private final Map<Integer, Step> stepsBySource = new HashMap<>();
  private boolean hasCounterexample;

  private interface Part {
    void read();
  }

  TlcDumpReader(ItfInput in) {
    this.in = in;
  }

  boolean isDump() {
    try {
      return !in.read(this::findItfStates) && hasCounterexample;
    } catch (TraceFormatException e) {
      // The file is malformed. The reader for its format will report the error.
      return hasCounterexample;
    }
  }

  private boolean findItfStates() {
    if (in.next() != JsonToken.START_OBJECT) {
      return false;
    }
    while (in.next() != JsonToken.END_OBJECT) {
      String key = in.text();
      if (key.equals("states")) {
        return true;
      }
      hasCounterexample |= key.equals(TlcDump.COUNTEREXAMPLE);
      if (in.next() == JsonToken.START_ARRAY && (key.equals("state") || key.equals("action"))) {
        // Other JSON files may have fields with these names. Only a dump has arrays as their elements.
        while (in.next() != JsonToken.END_ARRAY) {
          hasCounterexample |= in.token() == JsonToken.START_ARRAY;
          in.skip();
        }
      } else {
        in.skip();
      }
    }
    return false;
  }

  TlcDump read(String name) {
    if (in.next() != JsonToken.START_OBJECT) {
      throw in.fail("the file does not begin with a JSON object", WRITE_AGAIN);
    }
    while (in.next() != JsonToken.END_OBJECT) {
      if (in.text().equals(TlcDump.COUNTEREXAMPLE)) {
        readCounterexample();
      } else {
        readField();
      }
    }
    TlcDump dump = connect(name);
    if (in.next() != null) {
      throw in.fail("something follows the end of the trace", "Keep one trace per file");
    }
    return dump;
  }

  private void readCounterexample() {
    in.next(JsonToken.START_OBJECT, "the counterexample as an object");
    while (in.next() != JsonToken.END_OBJECT) {
      readField();
    }
  }

  private void readField() {
    switch (in.text()) {
      case "state" -> readEach("the states", () -> listed.add(state().number()));
      case "action" -> readEach("the steps", this::readStep);
      default -> skipValue();
    }
  }

  private void readEach(String what, Part element) {
    in.next(JsonToken.START_ARRAY, what + " as an array");
    while (in.next() != JsonToken.END_ARRAY) {
      element.read();
    }
  }

  private void skipValue() {
    in.next();
    in.skip();
  }

  private void readStep() {
    in.expect(JsonToken.START_ARRAY, "a step as [state, action, state]");
    in.next();
    State from = state();
    in.next(JsonToken.START_OBJECT, "an action as an object");
    Map<String, Value> action = fields();
    if (!(action.get("name") instanceof Value.Str name)) {
      throw in.fail("the action has no \"name\"", WRITE_AGAIN);
    }
    if (!(action.getOrDefault("context", Value.recOf(Map.of())) instanceof Value.Rec params)) {
      throw in.fail("the action's \"context\" is not an object", WRITE_AGAIN);
    }
    in.next();
    State to = state();
    in.next(JsonToken.END_ARRAY, "the end of [state, action, state]");
    if (stepsBySource.put(from.number(), new Step(from, name.value(), params.fields(), to)) != null) {
      throw in.fail("two steps leave state " + from.number(), WRITE_AGAIN);
    }
  }

  /** Reads a state. The steps repeat their states in full, and all copies must agree. */
  private State state() {
    in.expect(JsonToken.START_ARRAY, "a state as [number, variables]");
    if (in.next() != JsonToken.VALUE_NUMBER_INT || !in.text().matches("[1-9][0-9]{0,8}")) {
      throw in.unexpected("the number of a state, counted from 1");
    }
    int number = Integer.parseInt(in.text());
    in.enterState(number);
    in.next(JsonToken.START_OBJECT, "the variables as an object");
    State copy = new State(number, fields());
    State first = states.computeIfAbsent(number, _ -> copy);
    if (!first.equals(copy)) {
      throw in.fail("the state has other values earlier in the file", WRITE_AGAIN);
    }
    in.next(JsonToken.END_ARRAY, "the end of [number, variables]");
    in.enterState(-1);
    return first;
  }

  /** Reads plain JSON, in which a key such as {@code #set} is not a tag. */
  private Value value() {
    return switch (in.token()) {
      case START_OBJECT -> Value.recOf(fields());
      case START_ARRAY -> Value.seqOf(elements());
      default -> in.value();
    };
  }

  private Map<String, Value> fields() {
    Map<String, Value> fields = new HashMap<>();
    while (in.next() != JsonToken.END_OBJECT) {
      String name = in.text();
      in.next();
      fields.put(name, value());
    }
    return Map.copyOf(fields);
  }

  private List<Value> elements() {
    List<Value> elements = new ArrayList<>();
    while (in.next() != JsonToken.END_ARRAY) {
      elements.add(value());
    }
    return elements;
  }

  /** Orders the steps, and checks that they form one path through all states. */
  private TlcDump connect(String name) {
    int last = Math.max(1, states.size());
    for (int number = 1; number <= last; number++) {
      if (!listed.contains(number)) {
        throw in.fail("state " + number + " is missing from \"state\"", WRITE_AGAIN);
      }
    }
    List<Step> steps = new ArrayList<>();
    for (int number = 1; number < last; number++) {
      Step step = stepsBySource.get(number);
      if (step == null || step.to().number() != number + 1) {
        throw in.fail("no step leads from state " + number + " to state " + (number + 1), WRITE_AGAIN);
      }
      steps.add(step);
    }
    // TLC writes stuttering as a step from the last state to itself, under the name of the previous action.
    Step closing = stepsBySource.get(last);
    boolean stutters = closing != null && closing.to().number() == last;
    if (closing != null && !stutters) {
      steps.add(closing);
    }
    return new TlcDump(name, states.get(1), steps, stutters);
  }
}
