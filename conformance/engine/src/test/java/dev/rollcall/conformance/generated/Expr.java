package dev.rollcall.conformance.generated;

import static java.util.stream.Collectors.joining;

import dev.rollcall.conformance.trace.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An expression in two forms: TLA+ text for the engine, and a Java function for the test oracle. The two forms share no
 * code except {@link Value}.
 *
 * @param meaning evaluates the expression, given the values of constants, variables and bound names
 */
record Expr(String text, Function<Map<String, Value>, Value> meaning) {
  static final Expr NONE = name("None");
  static final Expr NODES = name("Nodes");
  static final Expr MSGS = name("msgs");
  static final Expr EMPTY_SET = literal(Value.setOf());
  static final Expr EMPTY_QUEUE = literal(Value.seqOf());

  static Expr name(String name) {
    return new Expr(name, scope -> Objects.requireNonNull(scope.get(name), name));
  }

  static Expr literal(Value value) {
    return new Expr(value instanceof Value.Str ? "\"" + value + '"' : value.toString(), scope -> value);
  }

  static Expr literal(long number) {
    return literal(Value.of(number));
  }

  static Expr record(Map<String, Expr> fields) {
    return new Expr(new TreeMap<>(fields).entrySet().stream().map(field -> field.getKey() + " |-> " + field.getValue())
        .collect(joining(", ", "[", "]")), scope -> {
          Map<String, Value> values = new HashMap<>();
          fields.forEach((name, field) -> values.put(name, field.value(scope)));
          return Value.recOf(values);
        });
  }

  static Map<String, Value> with(Map<String, Value> scope, Map<String, Value> more) {
    Map<String, Value> both = new HashMap<>(scope);
    both.putAll(more);
    return both;
  }

  Value value(Map<String, Value> scope) {
    return meaning.apply(scope);
  }

  boolean holds(Map<String, Value> scope) {
    return ((Value.Bool) value(scope)).value();
  }

  Expr and(Expr other) {
    return new Expr("(" + this + " /\\ " + other + ")", scope -> Value.of(holds(scope) && other.holds(scope)));
  }

  Expr or(Expr other) {
    return new Expr("(" + this + " \\/ " + other + ")", scope -> Value.of(holds(scope) || other.holds(scope)));
  }

  Expr not() {
    return new Expr("(~" + this + ")", scope -> Value.of(!holds(scope)));
  }

  /** Returns the expression in the next state. The scope must be {@linkplain Model#stepScope that of a step}. */
  Expr primed() {
    return new Expr("(" + this + ")'", scope -> {
      Map<String, Value> next = new HashMap<>(scope);
      next.replaceAll((name, now) -> scope.getOrDefault(name + "'", now));
      return value(next);
    });
  }

  Expr choose(Expr then, Expr otherwise) {
    return new Expr("(IF " + this + " THEN " + then + " ELSE " + otherwise + ")",
        scope -> (holds(scope) ? then : otherwise).value(scope));
  }

  /** Applies an infix operator. */
  Expr op(String symbol, Expr right) {
    return binary("(" + this + " " + symbol + " " + right + ")", right, (a, b) -> switch (symbol) {
      case "=" -> Value.of(a.equals(b));
      case "#" -> Value.of(!a.equals(b));
      case "<" -> Value.of(number(a) < number(b));
      case ">=" -> Value.of(number(a) >= number(b));
      case "+" -> Value.of(number(a) + number(b));
      case "-" -> Value.of(number(a) - number(b));
      case "\\in" -> Value.of(b.parts().contains(a));
      case "\\notin" -> Value.of(!b.parts().contains(a));
      case "\\subseteq" -> Value.of(a instanceof Value.Set && b.parts().containsAll(a.parts()));
      case "\\cup" -> Value.setOf(concat(a, b));
      case "\\" -> Value.setOf(a.parts().stream().filter(element -> !b.parts().contains(element)).toList());
      default -> throw new IllegalArgumentException(symbol);
    });
  }

  /**
   * Applies a prefix operator. Tail of an empty queue is defined as empty, because a faulty program may lack the guard
   * against that case.
   */
  Expr op(String name) {
    return unary("(" + name + "(" + this + "))", value -> switch (name) {
      case "DOMAIN" -> Value.setOf(value.asFunction().keySet());
      case "Len", "Cardinality" -> Value.of(value.parts().size());
      case "Head" -> value.parts().iterator().next();
      case "Tail" -> Value.seqOf(value.parts().stream().skip(1).toList());
      default -> throw new IllegalArgumentException(name);
    });
  }

  Expr singleton() {
    return unary("{" + this + "}", Value::setOf);
  }

  Expr append(Expr last) {
    return binary("Append(" + this + ", " + last + ")", last, (a, b) -> Value.seqOf(concat(a, Value.seqOf(b))));
  }

  Expr field(String name) {
    return unary(this + "." + name, record -> ((Value.Rec) record).fields().get(name));
  }

  Expr at(Expr key) {
    return binary(this + "[" + key + "]", key, (function, argument) -> function.asFunction().get(argument));
  }

  Expr except(Expr key, Expr result) {
    return new Expr("[" + this + " EXCEPT ![" + key + "] = " + result + "]", scope -> {
      Map<Value, Value> entries = new HashMap<>(value(scope).asFunction());
      entries.replace(key.value(scope), result.value(scope));
      return Value.funOf(entries);
    });
  }

  /** Returns the TLA+ function that maps each element of this set to {@code body}. */
  Expr mapping(String name, Expr body) {
    return new Expr("[" + name + " \\in " + this + " |-> " + body + "]", scope -> {
      Map<Value, Value> entries = new HashMap<>();
      value(scope).parts().forEach(each -> entries.put(each, body.value(with(scope, Map.of(name, each)))));
      return Value.funOf(entries);
    });
  }

  Expr exists(String name, Expr body) {
    return mapping(name, body).unary("(\\E " + name + " \\in " + this + " : " + body + ")",
        results -> Value.of(results.parts().contains(Value.of(true))));
  }

  Expr forAll(String name, Expr body) {
    return mapping(name, body).unary("(\\A " + name + " \\in " + this + " : " + body + ")",
        results -> Value.of(!results.parts().contains(Value.of(false))));
  }

  private Expr unary(String written, UnaryOperator<Value> operator) {
    return new Expr(written, scope -> operator.apply(value(scope)));
  }

  private Expr binary(String written, Expr right, BinaryOperator<Value> operator) {
    return new Expr(written, scope -> operator.apply(value(scope), right.value(scope)));
  }

  private static long number(Value value) {
    return ((Value.Int) value).value().longValueExact();
  }

  private static List<Value> concat(Value first, Value second) {
    return Stream.concat(first.parts().stream(), second.parts().stream()).toList();
  }

  @Override
  public String toString() {
    return text;
  }
}
