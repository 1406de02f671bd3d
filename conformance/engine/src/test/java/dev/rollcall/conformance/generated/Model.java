package dev.rollcall.conformance.generated;

import static java.util.stream.Collectors.joining;

import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A generated specification with its constants. It provides TLA+ text for the engine, and an interpreter as the test
 * oracle. It has one initial state, and a step has at most one successor.
 *
 * @param seed the seed from which {@link RandomModel#candidate} regenerates the model
 * @param quoted whether node names are strings rather than model values
 */
record Model(long seed, Map<String, Value> constants, boolean quoted, List<Expr> assumptions,
    List<Variable> variables, List<Action> actions) {

  /**
   * The value of the function constant {@code Zone}. A TLC configuration has no syntax for functions, so the value must
   * be a definition in the module.
   */
  static final Expr ZONES =
      Expr.NODES.mapping("p", Expr.name("p").op("\\in", Expr.name("Admins")).choose(Expr.literal(1), Expr.literal(0)));

  enum VariableType {
    FLAG, COUNTER, NODE_OR_NONE, SET, SET_OR_NONE, QUEUE, FUNCTION, MESSAGES
  }

  record Variable(String name, VariableType type, Expr initial, String typeInvariant) {}

  record Parameter(String name, Expr domain) {}

  /** Where a guard is written: in a quantifier such as {@code \E m \in msgs}, in Next, or in the action. */
  enum Place {
    BINDER, NEXT, ACTION
  }

  record Guard(Place place, Expr formula) {}

  record Action(String name, List<Parameter> parameters, List<Guard> guards, Map<String, Expr> effects) {
    Optional<Guard> firstFalseGuard(Map<String, Value> scope) {
      return guards.stream().filter(guard -> !guard.formula.holds(scope)).findFirst();
    }

    Map<String, Value> apply(Map<String, Value> state, Map<String, Value> scope) {
      Map<String, Value> next = new HashMap<>(state);
      effects.forEach((variable, effect) -> next.put(variable, effect.value(scope)));
      return next;
    }

    String head() {
      return parameters.isEmpty() ? name
          : parameters.stream().map(Parameter::name).collect(joining(", ", name + "(", ")"));
    }

    /** Returns the TLA+ text of this action's disjunct in {@code Next}. */
    String disjunct() {
      return parameters.stream().map(each -> "\\E " + each.name + " \\in " + each.domain + " : ").collect(joining())
          + conjuncts(Place.NEXT).map(guard -> guard + " /\\ ").collect(joining()) + head();
    }

    private Stream<String> conjuncts(Place place) {
      return guards.stream().filter(guard -> guard.place == place).map(guard -> guard.formula.text());
    }
  }

  record Step(String action, Map<String, Value> params) {}

  Model withConstants(Map<String, Value> others) {
    return new Model(seed, others, quoted, assumptions, variables, actions);
  }

  Model assuming(Expr formula) {
    return new Model(seed, constants, quoted, Stream.concat(assumptions.stream(), Stream.of(formula)).toList(),
        variables, actions);
  }

  Map<String, Value> scope(Map<String, Value> state, Map<String, Value> params) {
    Map<String, Value> scope = Expr.with(constants, state);
    scope.putAll(params);
    return scope;
  }

  Map<String, Value> stepScope(Map<String, Value> from, Map<String, Value> to) {
    Map<String, Value> scope = Expr.with(constants, from);
    to.forEach((name, value) -> scope.put(name + "'", value));
    return scope;
  }

  Map<String, Value> initial() {
    Map<String, Value> state = new HashMap<>();
    variables.forEach(variable -> state.put(variable.name, variable.initial.value(constants)));
    return state;
  }

  Optional<Action> action(String name) {
    return actions.stream().filter(action -> action.name.equals(name)).findFirst();
  }

  /** Returns the successor; empty if the step is disabled. */
  Optional<Map<String, Value>> next(Map<String, Value> state, Step step) {
    Map<String, Value> scope = scope(state, step.params);
    return action(step.action).filter(action -> action.firstFalseGuard(scope).isEmpty())
        .map(action -> action.apply(state, scope));
  }

  /** Returns all steps, enabled or not. Each parameter takes every value that its domain has in any of these states. */
  List<Step> steps(List<Map<String, Value>> states) {
    List<Step> steps = new ArrayList<>();
    for (Action action : actions) {
      List<Map<String, Value>> choices = List.of(Map.of());
      for (Parameter parameter : action.parameters) {
        List<Value> values = valuesOf(parameter.domain, states);
        choices = choices.stream().<Map<String, Value>>flatMap(choice -> values.stream().map(value -> {
          Map<String, Value> longer = new LinkedHashMap<>(choice);
          longer.put(parameter.name, value);
          return longer;
        })).toList();
      }
      choices.forEach(choice -> steps.add(new Step(action.name, choice)));
    }
    return steps;
  }

  List<Value> valuesOf(Expr set, List<Map<String, Value>> states) {
    return states.stream().flatMap(state -> set.value(scope(state, Map.of())).parts().stream()).distinct().toList();
  }

  List<Step> enabled(Map<String, Value> state) {
    return steps(List.of(state)).stream().filter(step -> next(state, step).isPresent()).toList();
  }

  /** Returns the reachable states, breadth first. Stops once there are more than {@code limit}. */
  List<Map<String, Value>> states(int limit) {
    List<Map<String, Value>> states = new ArrayList<>(List.of(initial()));
    Set<Map<String, Value>> seen = new HashSet<>(states);
    for (int i = 0; i < states.size() && states.size() <= limit; i++) {
      Map<String, Value> state = states.get(i);
      steps(List.of(state)).forEach(step -> next(state, step).filter(seen::add).ifPresent(states::add));
    }
    return states;
  }

  List<Map<String, Value>> states() {
    return states(Integer.MAX_VALUE);
  }

  /** Writes the module with extra definitions, and its configuration with extra checks. */
  TlcRun write(Path directory, String definitions, String checks) throws IOException {
    return TlcRun.of(Files.writeString(directory.resolve("Generated.tla"), module(definitions)),
        Files.writeString(directory.resolve("Generated.cfg"), config() + checks)).withWorkers(1);
  }

  /**
   * Writes the module with one more variable, which starts with any value from 1 to {@code max} and keeps it. The
   * actions are those of {@link #writeWithChoices}, so some have several successors.
   */
  TlcRun writeWithSelector(Path directory, String name, int max, String definitions, String checks) throws IOException {
    Variable selector = new Variable(name, VariableType.COUNTER, Expr.literal(1), name + " \\in 1.." + max);
    Model extended = new Model(seed, constants, quoted, assumptions,
        Stream.concat(variables.stream(), Stream.of(selector)).toList(), actions);
    TlcRun run = write(directory, "", checks);
    Files.writeString(directory.resolve("Generated.tla"), extended.moduleWithChoices(definitions)
        .replace("/\\ " + name + " = 1\n", "/\\ " + selector.typeInvariant + "\n"));
    return run;
  }

  /** Writes the module with the second parameter of each action as a choice inside that action. */
  TlcRun writeWithChoices(Path directory) throws IOException {
    TlcRun run = write(directory, "", "");
    Files.writeString(directory.resolve("Generated.tla"), moduleWithChoices(""));
    return run;
  }

  private String moduleWithChoices(String definitions) {
    String module = module(definitions);
    for (Action action : actions.stream().filter(each -> each.parameters.size() == 2).toList()) {
      Action outer = new Action(action.name, action.parameters.subList(0, 1), List.of(), Map.of());
      // TLC would turn a quantifier at the start of an action into a parameter.
      String choice = action.disjunct().substring(outer.disjunct().length() - outer.head().length());
      module = module.replace(action.head() + " ==", "With" + action.head() + " ==")
          .replace(action.disjunct(), outer.disjunct()).replace("\nNext ==",
              "\n" + outer.head() + " == TRUE /\\ " + choice.replace(action.head(), "With" + action.head())
                  + "\nNext ==");
    }
    return module;
  }

  private String module(String definitions) {
    List<String> lines = new ArrayList<>(List.of("---- MODULE Generated ----",
        "EXTENDS Integers, FiniteSets, Sequences", "CONSTANTS " + String.join(", ", new TreeMap<>(constants).keySet()),
        "Zones == " + ZONES));
    assumptions.forEach(formula -> lines.add("ASSUME " + formula));
    String names = variables.stream().map(Variable::name).collect(joining(", "));
    lines.addAll(List.of("VARIABLES " + names, "vars == <<" + names + ">>", "TypeOK =="));
    variables.forEach(variable -> lines.add("  /\\ " + variable.typeInvariant));
    lines.add("Init ==");
    variables.forEach(variable -> lines.add("  /\\ " + variable.name + " = " + variable.initial));
    for (Action action : actions) {
      lines.add(action.head() + " ==");
      action.conjuncts(Place.ACTION).forEach(guard -> lines.add("  /\\ " + guard));
      variables.stream().map(Variable::name).forEach(name -> lines.add("  /\\ "
          + (action.effects.containsKey(name) ? name + "' = " + action.effects.get(name) : "UNCHANGED " + name)));
    }
    lines.add("Next ==");
    actions.forEach(action -> lines.add("  \\/ " + action.disjunct()));
    return String.join("\n", lines) + "\nSpec == Init /\\ [][Next]_vars\n" + definitions + "====\n";
  }

  private String config() {
    return new TreeMap<>(constants).entrySet().stream().map(constant -> constant.getKey()
        + (constant.getKey().equals("Zone") ? " <- Zones"
            : " = " + constant.getValue().toString().replaceAll("n\\d", quoted ? "\"$0\"" : "$0")))
        .collect(joining("\n", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nCONSTANTS\n", "\n"));
  }

  @Override
  public String toString() {
    return module("") + config();
  }
}
