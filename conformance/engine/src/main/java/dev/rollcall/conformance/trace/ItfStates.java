package dev.rollcall.conformance.trace;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonToken;

/** Reads the states of an ITF file one by one. Not thread-safe. */
final class ItfStates {
  private final ItfInput in;
  private final Set<String> ignored;
  /** The variables and paths that the options name. */
  private final Set<String> named;
  private final Set<String> unmatched;
  /** The elements of {@link #named} that lead into a variable. */
  private List<String> paths = List.of();
  private final StepFields stepFields;
  private final Set<String> constantNames;
  private final boolean isDeclared;
  private final Map<String, Value> constants = new LinkedHashMap<>();
  private Set<String> vars = Set.of();
  private long firstIndex;
  private int position;
  private boolean requiresParams;
  private Step step;
  private Optional<SortedSet<String>> enabled;
  private Nondeterminism nondeterminism;

  private record Step(String action, Map<String, Value> params, boolean arePicks) {
    static Step ofPicks(String action, Map<String, Value> picks) {
      return new Step(action, new TreeMap<>(picks), true);
    }
  }

  /** @param declaredVars the declared variables, or null to infer them from the first state */
  ItfStates(ItfInput in, ItfOptions options, Collection<String> declaredVars, Collection<String> constantNames) {
    this.in = in;
    this.ignored = options.ignored();
    this.named = new TreeSet<>(ignored);
    Stream.of(options.action(), options.params()).filter(name -> !name.isEmpty()).forEach(named::add);
    this.unmatched = new TreeSet<>(named);
    this.stepFields = new StepFields(options, declaredVars);
    this.constantNames = Set.copyOf(constantNames);
    this.isDeclared = declaredVars != null;
    if (isDeclared) {
      declare(declaredVars);
    }
  }

  List<String> vars() {
    return List.copyOf(vars);
  }

  /**
   * Returns the trace's constants: the fields of the first state that are not variables. The ITF field "params", which
   * names the constants, may appear only after the states.
   */
  Map<String, Value> constants() {
    return constants;
  }

  int count() {
    return position;
  }

  List<String> paths() {
    return paths;
  }

  /** Returns the variables and paths that the options name, but that no state has had so far. */
  Set<String> unmatched() {
    return Set.copyOf(unmatched);
  }

  /** From now on, fails on a state that has no record in the field of the parameters. */
  void requireParams() {
    requiresParams = true;
  }

  private void declare(Collection<String> names) {
    unmatched.removeAll(names);
    vars = names.stream()
        .filter(name -> !ignored.contains(name) && !constantNames.contains(name) && !stepFields.contains(name))
        .collect(Collectors.toCollection(LinkedHashSet::new));
    if (vars.isEmpty()) {
      throw in.fail("the trace has no variables", "List the spec's variables in \"vars\"");
    }
    paths = named.stream().filter(path -> vars.stream().anyMatch(name -> StatePaths.isInside(path, name))).toList();
  }

  /** Returns the state that starts at the current token. */
  TraceState read() {
    in.enterState(position);
    in.expect(JsonToken.START_OBJECT, "a state as an object");
    step = new Step(position == 0 ? TraceState.INIT : TraceState.NO_ACTION, Map.of(), false);
    enabled = Optional.empty();
    nondeterminism = Nondeterminism.NONE;
    Map<String, Value> fields = new LinkedHashMap<>();
    while (in.next() != JsonToken.END_OBJECT) {
      String name = in.text();
      in.inside(name.equals("#meta") ? name : "variable " + name);
      in.next();
      unmatched.removeIf(path -> path.equals(name) || (ignored.contains(name) && StatePaths.isInside(path, name)));
      if (name.equals("#meta")) {
        readMeta();
      } else if (isWanted(name)) {
        fields.put(name, in.value());
      } else {
        in.skip();
      }
    }
    unmatched.removeIf(path -> StatePaths.find(fields, path).isPresent());
    if (position > 0) {
      step = stepFields.step(fields, in).orElse(step);
      if (requiresParams) {
        stepFields.checkParams(fields, in);
      }
    }
    fields.keySet().removeAll(ignored);
    Map<String, Value> values = complete(fields);
    TraceState state = new TraceState(position, step.action(), step.params(), StatePaths.without(values, paths),
        enabled, step.arePicks(), step.arePicks() ? Nondeterminism.NONE : nondeterminism);
    position++;
    return state;
  }

  private boolean isWanted(String name) {
    if (stepFields.areInside(name)) {
      return true;
    } else if (ignored.contains(name) || name.startsWith("#")) {
      return false;
    } else if (position == 0 || vars.contains(name) || stepFields.contains(name)) {
      return true;
    } else if (!isDeclared && !constantNames.contains(name)) {
      throw in.fail("the first state does not have the variable",
          "List the spec's variables in \"vars\", before \"states\"");
    }
    return false;
  }

  /** Returns a state's variables in declaration order. The first state's other fields are saved as constants. */
  private Map<String, Value> complete(Map<String, Value> fields) {
    in.inside("");
    if (vars.isEmpty()) {
      declare(fields.keySet());
    }
    Map<String, Value> ordered = new LinkedHashMap<>();
    for (String name : vars) {
      Value value = fields.remove(name);
      if (value == null) {
        in.inside("variable " + name);
        throw in.fail("the state does not set the variable", "Every state must set every name in \"vars\"");
      }
      ordered.put(name, value);
    }
    if (position == 0) {
      fields.keySet().removeIf(stepFields::contains);
      constants.putAll(fields);
    }
    return ordered;
  }

  /** Reads a state's {@code #meta}. A known key with an unexpected type belongs to another tool and is skipped. */
  private void readMeta() {
    if (in.token() == JsonToken.VALUE_NULL) {
      return;
    }
    in.expect(JsonToken.START_OBJECT, "#meta as an object");
    Map<String, Value> choices = Map.of();
    List<Map<String, Value>> alternatives = List.of();
    while (in.next() != JsonToken.END_OBJECT) {
      String key = in.text();
      JsonToken token = in.next();
      if (key.equals("index") && token != JsonToken.VALUE_NULL) {
        checkIndex(in.value());
      } else if (key.equals("action") && token == JsonToken.VALUE_STRING) {
        step = new Step(in.text(), step.params(), step.arePicks());
      } else if (key.equals("params") && token == JsonToken.START_OBJECT) {
        in.next();
        step = new Step(step.action(), in.fields(), false);
      } else if (key.equals("picks") && token == JsonToken.START_OBJECT) {
        in.next();
        step = Step.ofPicks(step.action(), in.fields());
      } else if (key.equals("enabled") && token == JsonToken.START_ARRAY) {
        enabled = Optional.of(enabled());
      } else if (key.equals("choices") && token == JsonToken.START_OBJECT) {
        in.next();
        choices = in.fields();
      } else if (key.equals("alternatives") && token == JsonToken.START_ARRAY) {
        alternatives = Nondeterminism.read(in.value());
      } else {
        in.skip();
      }
    }
    nondeterminism = new Nondeterminism(choices, alternatives);
  }

  /** Checks that state indices are consecutive. They may start at any number. */
  private void checkIndex(Value index) {
    if (!(index instanceof Value.Int number)) {
      throw in.fail("expected #meta.index as an integer, found " + index.describe(), "Write it as a JSON number");
    } else if (position == 0) {
      firstIndex = number.value().longValue();
    } else if (!index.equals(Value.of(firstIndex + position))) {
      throw in.fail("expected #meta.index " + (firstIndex + position) + ", found " + index,
          "States count up one by one: check whether some are missing or out of order");
    }
  }

  private SortedSet<String> enabled() {
    SortedSet<String> steps = new TreeSet<>();
    for (String step : in.names("an enabled step as a string")) {
      if (!steps.add(step)) {
        throw in.fail("the enabled step \"" + step + "\" is listed twice", "Remove one of them");
      }
    }
    return steps;
  }

  /** Distinguishes step metadata from spec variables among a state's fields. Immutable. */
  private static final class StepFields {
    /** The prefix of Quint's step metadata fields. No spec variable starts with it. */
    private static final String QUINT = "mbt::";
    /**
     * The two step metadata fields of older Quint versions. Quint always declares them together, so either name alone
     * is an ordinary spec variable.
     */
    private static final String OLD_ACTION = "action_taken";
    private static final String OLD_PICKS = "nondet_picks";

    private static final List<String> NAMES = List.of("tag", "name", "action", "type");

    private final ItfOptions given;
    /** Maps each of Quint's action fields to the field that holds its nondeterministic picks. */
    private final Map<String, String> quintFields = new LinkedHashMap<>();

    /**
     * @param declared the variables that the trace declares; null if it has declared none before its states
     */
    StepFields(ItfOptions given, Collection<String> declared) {
      this.given = given;
      quintFields.put(QUINT + "actionTaken", QUINT + "nondetPicks");
      if (declared == null || declared.contains(OLD_ACTION) == declared.contains(OLD_PICKS)) {
        quintFields.put(OLD_ACTION, OLD_PICKS);
      }
    }

    boolean contains(String field) {
      return field.startsWith(QUINT) || quintFields.containsKey(field) || quintFields.containsValue(field)
          || field.equals(given.action()) || field.equals(given.params());
    }

    boolean areInside(String field) {
      return StatePaths.isInside(given.action(), field) || StatePaths.isInside(given.params(), field);
    }

    /** Returns the step recorded in a state's fields, if any. */
    Optional<Step> step(Map<String, Value> fields, ItfInput in) {
      if (!given.action().isEmpty()) {
        in.inside("variable " + given.action());
        return Optional.of(step(StatePaths.find(fields, given.action()).orElse(null),
            StatePaths.find(fields, given.params()).orElse(null), in));
      }
      return quintFields.entrySet().stream().filter(names -> fields.get(names.getKey()) instanceof Value.Str)
          .findFirst().map(names -> Step.ofPicks(
              fields.get(names.getKey()).toString(), picked(fieldsOf(fields.get(names.getValue())))));
    }

    void checkParams(Map<String, Value> fields, ItfInput in) {
      Optional<Value> params = StatePaths.find(fields, given.params());
      // In TLA+, the empty record is also the empty function and the empty tuple.
      if (params.filter(value -> value instanceof Value.Rec
          || (value instanceof Value.Seq || value instanceof Value.Fun) && value.parts().isEmpty()).isEmpty()) {
        in.inside("variable " + given.params());
        throw in.fail(
            "the parameters cannot be read from " + params.map(Value::describe).orElse("it: the state does not set it"),
            "Give --params-from a variable, or a path such as s.args, that holds a record with a field for each "
                + "parameter");
      }
    }

    private static Step step(Value action, Value params, ItfInput in) {
      if (action instanceof Value.Str name) {
        return Step.ofPicks(name.value(), fieldsOf(params));
      }
      Map<String, Value> fields = new TreeMap<>(fieldsOf(action));
      for (String key : NAMES) {
        if (fields.get(key) instanceof Value.Str name) {
          fields.remove(key);
          for (String inner : List.of("value", "params")) {
            if (fields.get(inner) instanceof Value.Rec record) {
              fields.remove(inner);
              fields.putAll(record.fields());
            }
          }
          fieldsOf(params).forEach(fields::putIfAbsent);
          return Step.ofPicks(name.value(), fields);
        }
      }
      throw in.fail("the action cannot be read from "
          + (action == null ? "it: the state does not set it" : action.describe()),
          "Name a variable that holds the action's name, or a record with the name as " + String.join(", ", NAMES));
    }

    /** Unwraps Quint's nondeterministic picks: keeps the value of each Some, and drops each None. */
    private static Map<String, Value> picked(Map<String, Value> options) {
      Map<String, Value> picks = new TreeMap<>();
      options.forEach((name, option) -> {
        Value tag = fieldsOf(option).get("tag");
        if (!Value.of("None").equals(tag)) {
          picks.put(name, Value.of("Some").equals(tag) ? fieldsOf(option).get("value") : option);
        }
      });
      return picks;
    }

    private static Map<String, Value> fieldsOf(Value value) {
      return value instanceof Value.Rec record ? record.fields() : Map.of();
    }
  }
}
