package dev.rollcall.conformance.generated;

import static dev.rollcall.conformance.generated.Expr.MSGS;
import static dev.rollcall.conformance.generated.Expr.NODES;
import static dev.rollcall.conformance.generated.Expr.NONE;
import static dev.rollcall.conformance.generated.Expr.literal;
import static dev.rollcall.conformance.generated.Expr.name;
import static dev.rollcall.conformance.generated.Grammar.pick;

import dev.rollcall.conformance.generated.Grammar.Update;
import dev.rollcall.conformance.generated.Model.Action;
import dev.rollcall.conformance.generated.Model.Guard;
import dev.rollcall.conformance.generated.Model.Parameter;
import dev.rollcall.conformance.generated.Model.Place;
import dev.rollcall.conformance.generated.Model.Step;
import dev.rollcall.conformance.generated.Model.VariableType;
import dev.rollcall.conformance.generated.Model.Variable;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates a model. Types, domains, guards and effects are random. The names of variables and actions are fixed,
 * because {@link AnnotatedProgram} has to declare them.
 */
final class RandomModel {
  private static final int MIN_STATES = 8;
  private static final int MAX_STATES = 30;

  private RandomModel() {}

  /** Generates random models until one is small and each of its actions changes the state at least once. */
  static Model of(long seed) {
    return new SplittableRandom(seed).longs().mapToObj(RandomModel::candidate).filter(RandomModel::isUsable).findFirst()
        .orElseThrow();
  }

  private static boolean isUsable(Model model) {
    List<Map<String, Value>> states = model.states(MAX_STATES);
    return states.size() >= MIN_STATES && states.size() <= MAX_STATES && model.actions().size() == model.steps(states)
        .stream().filter(step -> states.stream().anyMatch(in -> !model.next(in, step).orElse(in).equals(in)))
        .map(Step::action).distinct().count();
  }

  static Model candidate(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Variable> variables = Stream.of("x", "y", "z", "msgs").map(name -> variable(name, random)).toList();
    Model model = new Model(seed, constants(random.nextBoolean(), random.nextBoolean(), 2, 2), random.nextBoolean(),
        List.of(), variables, List.of());
    List<Action> actions = new ArrayList<>();
    for (String name : List.of("Tick", "Start", "Stop", "Send", "Receive")) {
      if (name.equals("Send") || name.equals("Receive") || random.nextInt(3) > 0) {
        actions.add(action(name, model, random));
      }
    }
    return new Model(seed, model.constants(), model.quoted(), assumptions(model, random), variables, actions);
  }

  /** Returns the same specification with other constants. */
  static Model resized(Model model, int nodes, int max) {
    Map<String, Value> old = model.constants();
    return model.withConstants(constants(old.get("Home") instanceof Value.Int, old.containsKey("Zone"), nodes, max));
  }

  private static Map<String, Value> constants(boolean numbered, boolean zoned, int count, int max) {
    List<Value> nodes = IntStream.rangeClosed(1, count).mapToObj(i -> numbered ? Value.of(i) : Value.of("n" + i))
        .toList();
    Map<String, Value> constants = new HashMap<>(Map.of("Nodes", Value.setOf(nodes), "Home", nodes.get(0),
        "Admins", Value.setOf(nodes.subList(1, count)), "Max", Value.of(max), "None", Value.of("None")));
    if (zoned) {
      constants.put("Zone", Model.ZONES.value(constants));
    }
    return constants;
  }

  private static List<Expr> assumptions(Model model, SplittableRandom random) {
    List<Expr> assumptions = new ArrayList<>(List.of(name("Home").op("\\in", NODES), NONE.op("\\notin", NODES),
        name("Admins").op("\\subseteq", NODES)));
    if (model.constants().containsKey("Zone")) {
      assumptions.add(name("Zone").op("DOMAIN").op("=", NODES));
    }
    Expr more = new Grammar(random, model, List.of()).assumption();
    if (more.holds(model.constants())) {
      assumptions.add(more);
    }
    return assumptions;
  }

  private static Variable variable(String name, SplittableRandom random) {
    VariableType type = name.equals("msgs") ? VariableType.MESSAGES
        : pick(random, List.copyOf(EnumSet.complementOf(EnumSet.of(VariableType.MESSAGES))));
    return switch (type) {
      case FLAG -> new Variable(name, type, literal(Value.of(false)), name + " \\in BOOLEAN");
      case COUNTER -> new Variable(name, type, literal(random.nextInt(2)), name + " \\in Nat");
      case NODE_OR_NONE -> new Variable(name, type, pick(random, List.of(NONE, name("Home"))),
          name + " \\in Nodes \\cup {None}");
      case SET -> new Variable(name, type, pick(random, List.of(Expr.EMPTY_SET, NODES)), name + " \\subseteq Nodes");
      case SET_OR_NONE -> new Variable(name, type, pick(random, List.of(NONE, NODES, Expr.EMPTY_SET)),
          name + " \\in (SUBSET Nodes) \\cup {None}");
      case QUEUE -> new Variable(name, type, Expr.EMPTY_QUEUE, name + " \\in Seq(Nodes)");
      case FUNCTION -> new Variable(name, type, NODES.mapping("p", literal(0)), name + " \\in [Nodes -> Nat]");
      case MESSAGES -> new Variable(name, type, Expr.EMPTY_SET, "msgs \\subseteq [type : {\"ask\"}, from : Nodes, "
          + "to : Nodes] \\cup [type : {\"vote\"}, from : Nodes, to : Nodes, val : Nodes \\cup {None}]");
    };
  }

  private static Action action(String name, Model model, SplittableRandom random) {
    List<Expr> domains = new ArrayList<>(List.of(NODES, NODES, NODES, name("Admins")));
    model.variables().stream().filter(each -> each.type() == VariableType.SET)
        .forEach(set -> domains.add(name(set.name())));
    Parameter n = new Parameter("n", pick(random, domains));
    List<Parameter> parameters = switch (name) {
      case "Tick" -> List.of();
      case "Send" -> List.of(n, new Parameter("k", NODES));
      case "Receive" -> List.of(n, new Parameter("m", MSGS));
      default -> List.of(n);
    };
    Grammar grammar = new Grammar(random, model, parameters);
    List<Expr> conditions = new ArrayList<>();
    Map<String, Update> updates = new TreeMap<>();
    if (name.equals("Receive")) {
      conditions.add(random.nextBoolean() ? name("m").field("to").op("=", name("n")) : grammar.parameterGuard());
      conditions.add(grammar.about(name("m")));
    } else if (name.equals("Send")) {
      updates.put("msgs", grammar.send(true));
    } else if (!parameters.isEmpty() && random.nextBoolean()) {
      conditions.add(grammar.parameterGuard());
    }
    for (int i = random.nextInt(2); i < 2; i++) {
      Variable variable = pick(random, model.variables());
      updates.putIfAbsent(variable.name(), grammar.update(variable));
    }
    if (random.nextInt(3) > 0) {
      conditions.add(grammar.guard(2));
    }
    updates.values().forEach(update -> conditions.addAll(update.guards()));
    List<Guard> guards = new ArrayList<>();
    parameters.forEach(each -> guards.add(new Guard(Place.BINDER, name(each.name()).op("\\in", each.domain()))));
    conditions.forEach(each -> guards.add(new Guard(random.nextInt(4) == 0 ? Place.NEXT : Place.ACTION, each)));
    Map<String, Expr> effects = new TreeMap<>();
    updates.forEach((variable, update) -> effects.put(variable, update.value()));
    return new Action(name, parameters, guards, effects);
  }
}
