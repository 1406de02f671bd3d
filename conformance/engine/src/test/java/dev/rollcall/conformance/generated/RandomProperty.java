package dev.rollcall.conformance.generated;

import static dev.rollcall.conformance.generated.Expr.NODES;
import static dev.rollcall.conformance.generated.Expr.literal;
import static dev.rollcall.conformance.generated.Expr.name;
import static dev.rollcall.conformance.generated.Grammar.pick;
import static java.util.stream.Collectors.joining;

import dev.rollcall.conformance.generated.Logs.Move;
import dev.rollcall.conformance.generated.Model.Variable;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates a property whose condition is false only at the last move of a behaviour, in only one conjunct, and for
 * only one value of each quantifier. So a validator that skips any of these gives the wrong verdict. Single-use.
 */
final class RandomProperty {
  /**
   * A variable that never changes, and holds the number of the only property that can be false. It lets many properties
   * share one specification, which is slow to load.
   */
  static final String SELECTOR = "selected";
  static final List<String> POSITIONS = List.of("first", "middle", "last");

  private static final int ATTEMPTS = 60;
  private static final Expr NEVER = new Expr("(" + SELECTOR + " = 0)", _ -> Value.of(false));
  private static final Expr ONE_TO_THREE = literal(Value.setOf(Value.of(1), Value.of(2), Value.of(3)));

  /** The formula that contains the condition. */
  enum Form {
    /** A state predicate that the configuration lists under INVARIANT. */
    INVARIANT, INITIALLY, ALWAYS,
    /** {@code [][A]_v}, where v is all variables, one that the move changes, or those that it does not change. */
    ACTION, ACTION_ON_CHANGED, ACTION_ON_UNCHANGED;

    boolean isAction() {
      return compareTo(ACTION) >= 0;
    }
  }

  /** What encloses a formula. */
  enum Layer {
    CONJUNCTION, BULLETED_LIST, FOR_ALL, FOR_ALL_PAIRS, LET, CALL,
    /** Writes the formula as the negation of its dual, such as {@code ~<>~P} for {@code []P}. */
    NEGATED_EVENTUALITY, IMPLICATION, DISJUNCTION, IF, CASE, EXISTS, NESTED_ALWAYS;

    boolean isRefused() {
      return compareTo(NEGATED_EVENTUALITY) >= 0;
    }
  }

  /**
   * @param condition makes the innermost formula false
   * @param bound the names that the enclosing layers declare
   * @param isNegated whether the text must be that of the formula's negation
   */
  private record Context(Expr condition, List<String> bound, boolean isNegated) {
    Context where(String variable, String operator, Expr value) {
      return new Context(name(variable).op(operator, value).and(condition),
          Stream.concat(bound.stream(), Stream.of(variable)).toList(), isNegated);
    }

    String either(String plain, String negated) {
      return isNegated ? negated : plain;
    }
  }

  private final SplittableRandom random;
  private final Model model;
  private final int number;
  private final Form form;
  private final List<Layer> layers;
  private final List<Move> moves;
  private final List<String> definitions = new ArrayList<>();
  private final List<String> traits = new ArrayList<>();

  /**
   * @param number the value of {@link #SELECTOR} that selects the property; at least 1
   * @param layers outermost first
   */
  RandomProperty(SplittableRandom random, Model model, int number, Form form, List<Layer> layers, List<Move> moves) {
    this.random = random;
    this.model = model;
    this.number = number;
    this.form = form;
    this.layers = layers;
    this.moves = moves;
  }

  /** Returns empty if no condition is found that tells the last move from the earlier ones. */
  Optional<Property> generate() {
    Expr selected = new Expr("(" + SELECTOR + " = " + number + ")", _ -> Value.of(true));
    return onlyAtLastMove(selected).map(condition -> enclosed(0, new Context(condition, List.of(), false)));
  }

  /** Returns the operators that the generated property uses. */
  String definitions() {
    return String.join("", definitions);
  }

  /** Returns the layers of the generated property, and the positions of the false conjuncts and values. */
  List<String> traits() {
    return List.copyOf(traits);
  }

  private Optional<Expr> onlyAtLastMove(Expr selected) {
    Grammar grammar = new Grammar(random, model, List.of());
    Map<String, Value> last = scope(moves.getLast());
    List<Map<String, Value>> earlier = new ArrayList<>(moves.subList(0, moves.size() - 1).stream().map(this::scope)
        .toList());
    Expr condition = selected;
    for (int i = 0; i < ATTEMPTS && !earlier.isEmpty(); i++) {
      Expr guard = form.isAction() && random.nextBoolean() ? grammar.guard(1).primed() : grammar.guard(1);
      Expr atLast = guard.holds(last) ? guard : guard.not();
      if (earlier.removeIf(scope -> !atLast.holds(scope))) {
        condition = condition.and(atLast);
      }
    }
    return earlier.isEmpty() ? Optional.of(condition) : Optional.empty();
  }

  private Map<String, Value> scope(Move move) {
    return form.isAction() ? model.stepScope(move.from(), move.to()) : model.scope(move.to(), Map.of());
  }

  private Property enclosed(int depth, Context context) {
    if (depth == layers.size()) {
      return innermost(context);
    }
    Layer layer = layers.get(depth);
    traits.add(layer.name());
    return switch (layer) {
      case CONJUNCTION -> conjunction(enclosed(depth + 1, context), context);
      case BULLETED_LIST -> {
        List<Property> conjuncts = amongTrueOnes(enclosed(depth + 1, context), context);
        String bullet = context.either("\n  /\\ ", "\n  \\/ ");
        String body = conjuncts.stream().map(each -> bullet + each).collect(joining());
        yield Property.allOf(define(context.bound, body) + arguments(context.bound), conjuncts);
      }
      case FOR_ALL, FOR_ALL_PAIRS -> forAll(depth, context, layer == Layer.FOR_ALL_PAIRS);
      case LET, CALL -> binding(depth, context, layer == Layer.LET);
      case NEGATED_EVENTUALITY -> inside("(~", depth, new Context(context.condition, context.bound, true), ")");
      case IMPLICATION -> inside("(Home \\in Nodes => ", depth, context, ")");
      case DISJUNCTION -> inside("([]" + NEVER + " \\/ ", depth, context, ")");
      case IF -> inside("(IF Home \\notin Nodes THEN <>" + NEVER + " ELSE ", depth, context, ")");
      case CASE -> inside("(CASE Home \\in Nodes -> ", depth, context, " [] OTHER -> <>" + NEVER + ")");
      case EXISTS -> inside("(\\E unused \\in Nodes : ", depth, context, ")");
      case NESTED_ALWAYS -> inside("([]", depth, context, ")");
    };
  }

  private Property inside(String before, int depth, Context context, String after) {
    Property inner = enclosed(depth + 1, context);
    return inner.writtenAs(before + inner + after);
  }

  private Property innermost(Context context) {
    Expr allowed = context.condition.not();
    List<String> variables = model.variables().stream().map(Variable::name).toList();
    Move move = moves.getLast();
    List<String> unchanged = variables.stream().filter(v -> move.from().get(v).equals(move.to().get(v))).toList();
    return switch (form) {
      case INVARIANT -> Property.always(allowed.text(), allowed);
      // A property that is only a state predicate is refused.
      case INITIALLY -> conjunction(Property.initially(allowed.text(), allowed), context);
      case ALWAYS -> Property.always(context.either("([]" + allowed, "(<>" + context.condition) + ")", allowed);
      case ACTION -> action(context, "vars", variables);
      case ACTION_ON_CHANGED -> {
        String changed = pick(random, variables.stream().filter(v -> !unchanged.contains(v)).toList());
        yield action(context, changed, List.of(changed));
      }
      case ACTION_ON_UNCHANGED -> action(context, "<<" + String.join(", ", unchanged) + ">>", unchanged);
    };
  }

  private static Property action(Context context, String subscript, List<String> variables) {
    Expr allowed = context.condition.not();
    Expr stutters = variables.stream().map(v -> name(v).primed().op("=", name(v)))
        .reduce(literal(Value.of(true)), Expr::and);
    return Property.onSteps(context.either("([][" + allowed + "]_", "(<><<" + context.condition + ">>_") + subscript
        + ")", allowed.or(stutters));
  }

  private Property conjunction(Property decisive, Context context) {
    List<Property> conjuncts = amongTrueOnes(decisive, context);
    return Property.allOf(
        conjuncts.stream().map(Property::text).collect(joining(context.either(" /\\ ", " \\/ "), "(", ")")), conjuncts);
  }

  private List<Property> amongTrueOnes(Property decisive, Context context) {
    List<Property> conjuncts = new ArrayList<>(List.of(decisive, neverViolated(context), neverViolated(context)));
    Collections.shuffle(conjuncts, random);
    traits.add(POSITIONS.get(conjuncts.indexOf(decisive)) + " conjunct");
    return conjuncts;
  }

  /** In a refused property, the other conjuncts are liveness conditions, so that they give no reason to refuse it. */
  private Property neverViolated(Context context) {
    if (layers.stream().anyMatch(Layer::isRefused) || random.nextInt(3) == 0) {
      String text = pick(random, List.of("<>" + NEVER, "[]<>" + NEVER, "~[]" + NEVER.not(), "WF_vars(Next)",
          NEVER.not() + " ~> " + NEVER));
      return Property.liveness(context.either("(", "(~(") + text + context.either(")", "))"));
    }
    return random.nextBoolean() ? Property.always("([]" + NEVER.not() + ")", NEVER.not())
        : Property.onSteps("([][" + NEVER.not() + "]_vars)", NEVER.not());
  }

  private Property forAll(int depth, Context context, boolean hasPairs) {
    String index = "i" + depth;
    String node = "node" + depth;
    int position = random.nextInt(POSITIONS.size());
    traits.add(POSITIONS.get(position) + " value");
    Context inner = context.where(index, "=", literal(position + 1L));
    Property body =
        enclosed(depth + 1, hasPairs ? inner.where(node, pick(random, List.of("=", "#")), name("Home")) : inner);
    String bounds = index + " \\in " + ONE_TO_THREE + (hasPairs ? ", " + node + " \\in Nodes" : "");
    return body.quantified(context.either("(\\A ", "(\\E ") + bounds + " : " + body + ")",
        part -> ONE_TO_THREE.forAll(index, hasPairs ? NODES.forAll(node, part) : part));
  }

  private Property binding(int depth, Context context, boolean isLet) {
    String variable = "i" + depth;
    Expr value = literal(random.nextInt(10));
    Context inner = context.where(variable, "=", value);
    Property body = enclosed(depth + 1, inner);
    String text = isLet ? "(LET " + variable + " == " + value + " IN " + body + ")"
        : define(inner.bound, " " + body)
            + arguments(Stream.concat(context.bound.stream(), Stream.of(value.text())).toList());
    return body.quantified(text, part -> value.singleton().forAll(variable, part));
  }

  /** Adds an operator to the definitions, and returns its name. */
  private String define(List<String> parameters, String body) {
    String operator = "Part" + number + "_" + definitions.size();
    definitions.add(operator + arguments(parameters) + " ==" + body + "\n");
    return operator;
  }

  private static String arguments(List<String> values) {
    return values.isEmpty() ? "" : "(" + String.join(", ", values) + ")";
  }
}
