package dev.rollcall.conformance.generated;

import static dev.rollcall.conformance.generated.Expr.EMPTY_QUEUE;
import static dev.rollcall.conformance.generated.Expr.EMPTY_SET;
import static dev.rollcall.conformance.generated.Expr.MSGS;
import static dev.rollcall.conformance.generated.Expr.NODES;
import static dev.rollcall.conformance.generated.Expr.NONE;
import static dev.rollcall.conformance.generated.Expr.literal;
import static dev.rollcall.conformance.generated.Expr.name;

import dev.rollcall.conformance.generated.Model.Parameter;
import dev.rollcall.conformance.generated.Model.Variable;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates random guards and effects from the names in scope. They can be evaluated in any type-correct state. */
final class Grammar {
  private static final Expr MAX = name("Max");

  private final SplittableRandom random;
  private final Model model;
  private final List<Expr> nodes = new ArrayList<>();
  private final List<Expr> messages = new ArrayList<>();
  private int bound;

  /** A variable's next value and its guards. The guards ensure type correctness and a finite state space. */
  record Update(Expr value, List<Expr> guards) {
    Update(Expr value, Expr... guards) {
      this(value, List.of(guards));
    }
  }

  Grammar(SplittableRandom random, Model model, List<Parameter> parameters) {
    this.random = random;
    this.model = model;
    parameters.forEach(each -> (each.domain().equals(MSGS) ? messages : nodes).add(name(each.name())));
  }

  static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  private <T> T either(Supplier<T>... ways) {
    return ways[random.nextInt(ways.length)].get();
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private Expr node() {
    if (!messages.isEmpty() && random.nextInt(3) == 0) {
      return pick(random, messages).field(one("from", "to"));
    }
    return nodes.isEmpty() || random.nextInt(8) == 0 ? name("Home") : pick(random, nodes);
  }

  private Expr number() {
    return either(() -> literal(random.nextInt(4)), () -> MAX);
  }

  Expr guard(int depth) {
    if (depth == 0) {
      return !messages.isEmpty() && random.nextBoolean() ? about(messages.getLast())
          : about(pick(random, model.variables()));
    }
    return either(() -> guard(0), () -> guard(0), () -> guard(depth - 1).or(guard(depth - 1)),
        () -> guard(depth - 1).and(guard(depth - 1)).not(), () -> quantified(NODES, nodes, p -> guard(depth - 1)));
  }

  /** Returns a guard that depends only on parameters and constants, so its result is the same in every state. */
  Expr parameterGuard() {
    return either(() -> node().op(one("\\in", "\\notin"), name("Admins")), () -> node().op(one("=", "#"), node()),
        () -> model.constants().containsKey("Zone") ? name("Zone").at(node()).op("=", literal(random.nextInt(2)))
            : node().op("#", name("Home")));
  }

  private Expr quantified(Expr set, List<Expr> scope, Function<Expr, Expr> body) {
    String each = "e" + ++bound;
    scope.add(name(each));
    Expr formula = body.apply(name(each));
    scope.removeLast();
    return random.nextBoolean() ? set.exists(each, formula) : set.forAll(each, formula);
  }

  private Expr about(Variable variable) {
    Expr v = name(variable.name());
    return switch (variable.type()) {
      case FLAG -> either(() -> v, v::not);
      case COUNTER -> v.op(one("<", ">=", "=", "#"), number());
      case NODE_OR_NONE -> v.op(one("=", "#"), either(this::node, () -> NONE));
      case SET -> either(() -> node().op(one("\\in", "\\notin"), v), () -> v.op(one("=", "#"), set()));
      case SET_OR_NONE -> either(() -> v.op(one("=", "#"), NONE), () -> v.op("#", NONE).and(node().op("\\in", v)));
      case QUEUE -> either(() -> v.op("Len").op(one("<", ">="), number()),
          () -> v.op("#", EMPTY_QUEUE).and(v.op("Head").op(one("=", "#"), node())));
      case FUNCTION -> either(() -> v.at(node()).op(one("<", ">=", "="), number()),
          () -> quantified(v.op("DOMAIN"), nodes, p -> v.at(p).op(one("=", "<"), number())));
      case MESSAGES -> quantified(MSGS, messages, this::about);
    };
  }

  /** Returns a guard on a message. It reads the field {@code val} only from vote messages, as the others lack it. */
  Expr about(Expr message) {
    Expr isVote = either(() -> message.field("type").op("=", literal(Value.of("vote"))), () -> hasValue(message));
    return either(() -> either(() -> isVote, isVote::not, () -> message.field(one("from", "to")).op("#", node())),
        () -> isVote.and(message.field("val").op(one("=", "#"), either(this::node, () -> NONE))));
  }

  private static Expr hasValue(Expr message) {
    return literal(Value.of("val")).op("\\in", message.op("DOMAIN"));
  }

  private Expr set() {
    return either(() -> EMPTY_SET, () -> NODES, () -> node().singleton(), () -> name("Admins"));
  }

  private Expr nodeOrNone() {
    return either(this::node, () -> guard(0).choose(node(), NONE),
        () -> messages.isEmpty() ? NONE : hasValue(messages.get(0)).choose(messages.get(0).field("val"), NONE));
  }

  Update update(Variable variable) {
    Expr v = name(variable.name());
    Expr n = node();
    return switch (variable.type()) {
      case FLAG -> new Update(either(v::not, () -> literal(Value.of(true)), () -> guard(0)));
      case COUNTER -> step(v);
      case NODE_OR_NONE -> new Update(nodeOrNone());
      case SET -> new Update(either(() -> v.op("\\cup", n.singleton()), () -> v.op("\\", n.singleton()), this::set));
      case SET_OR_NONE -> new Update(either(this::set, () -> guard(0).choose(NONE, set())));
      case QUEUE -> either(() -> new Update(v.append(n), v.op("Len").op("<", MAX)),
          () -> new Update(v.op("Tail"), v.op("#", EMPTY_QUEUE)));
      case FUNCTION -> {
        Update entry = step(v.at(n));
        yield new Update(v.except(n, entry.value), entry.guards);
      }
      case MESSAGES -> messages.isEmpty() ? send(random.nextBoolean())
          : new Update(MSGS.op("\\", messages.get(0).singleton()));
    };
  }

  private Update step(Expr counter) {
    return either(() -> new Update(counter.op("+", literal(1)), counter.op("<", MAX)),
        () -> new Update(counter.op("-", literal(1)), counter.op(">=", literal(1))),
        () -> new Update(literal(random.nextInt(2))));
  }

  Update send(boolean isVote) {
    Expr from = node();
    Expr message = Expr.record(isVote
        ? Map.of("type", literal(Value.of("vote")), "from", from, "to", node(), "val", nodeOrNone())
        : Map.of("type", literal(Value.of("ask")), "from", from, "to", node()));
    return new Update(MSGS.op("\\cup", message.singleton()),
        either(() -> MSGS.op("=", EMPTY_SET), () -> MSGS.forAll("o", name("o").field("from").op("#", from))));
  }

  /**
   * Returns a random state predicate: either a condition without free parameters, or the claim that at most two nodes
   * satisfy a condition.
   */
  Expr invariant() {
    if (random.nextBoolean()) {
      return guard(2);
    }
    long seed = random.nextLong();
    Expr all = Stream.of("a", "b", "c")
        .map(p -> new Grammar(new SplittableRandom(seed), model, List.of(new Parameter(p, NODES))).guard(0))
        .reduce(Expr::and).orElseThrow();
    Expr twoAreEqual = name("a").op("=", name("b")).or(name("b").op("=", name("c"))).or(name("a").op("=", name("c")));
    return NODES.forAll("a", NODES.forAll("b", NODES.forAll("c", all.not().or(twoAreEqual))));
  }

  /** Returns a random ASSUME formula, which the model's constants may or may not satisfy. */
  Expr assumption() {
    return either(() -> MAX.op(one("<", ">="), literal(random.nextInt(5))),
        () -> name("Admins").op(one("=", "#"), set()), () -> NODES.op("Cardinality").op(one("<", ">="), number()),
        () -> quantified(NODES, nodes, p -> parameterGuard()));
  }
}
