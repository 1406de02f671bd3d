package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.engine.GuardReader.Scoped;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;

/**
 * The normal form of a condition, in which {@code x < y} and {@code y <= x} have the same operands and complementary
 * outcomes. A condition that is no comparison has the outcome "equal" if it is true.
 *
 * @param operands equal for two conditions that compare the same expressions
 * @param outcomes the bit set of the outcomes for which the condition holds
 */
record Comparison(String operands, int outcomes) {
  private static final int LESS = 1;
  private static final int EQUAL = 2;
  private static final int GREATER = 4;
  private static final int ALL = LESS | EQUAL | GREATER;

  static Comparison of(Scoped condition, GuardReader reader, TLCState state) {
    Scoped at = reader.resolved(condition, state);
    if (!(at.formula() instanceof OpApplNode use)) {
      return new Comparison(key(at), EQUAL);
    }
    List<Scoped> args = Arrays.stream(use.getArgs()).map(arg -> new Scoped(arg, at.names())).toList();
    return switch (use.getOperator().getName().toString()) {
      case "\\lnot" -> of(args.get(0), reader, state).negated();
      case "\\in" -> new Comparison(key(args.get(0)) + " in " + key(args.get(1)), EQUAL);
      case "\\notin" -> new Comparison(key(args.get(0)) + " in " + key(args.get(1)), EQUAL).negated();
      case "=" -> equality(args, reader, state);
      case "/=" -> equality(args, reader, state).negated();
      case "<" -> ordered(args.get(0), args.get(1), LESS);
      case ">" -> ordered(args.get(0), args.get(1), GREATER);
      case "\\leq" -> ordered(args.get(0), args.get(1), GREATER).negated();
      case "\\geq" -> ordered(args.get(0), args.get(1), LESS).negated();
      default -> new Comparison(key(at), EQUAL);
    };
  }

  private static Comparison equality(List<Scoped> args, GuardReader reader, TLCState state) {
    return switch (args.get(1).formula() instanceof OpApplNode right ? right.getOperator().getName().toString() : "") {
      case "TRUE" -> of(args.get(0), reader, state);
      case "FALSE" -> of(args.get(0), reader, state).negated();
      default -> ordered(args.get(0), args.get(1), EQUAL);
    };
  }

  private static Comparison ordered(Scoped left, Scoped right, int outcome) {
    String first = key(left);
    String second = key(right);
    return first.compareTo(second) <= 0 ? new Comparison(first + " to " + second, outcome)
        : new Comparison(second + " to " + first, outcome == EQUAL ? EQUAL : outcome ^ (LESS | GREATER));
  }

  /** Spells out an expression, with each parameter replaced by its argument. */
  private static String key(Scoped at) {
    if (at.formula() instanceof StringNode string) {
      return "\"" + string.getRep() + "\"";
    } else if (at.formula() instanceof NumeralNode number) {
      return String.valueOf(number.val());
    }
    if (!(at.formula() instanceof OpApplNode use)) {
      // The OTHER arm of a CASE has null as its condition.
      return at.formula() == null ? "OTHER" : "#" + System.identityHashCode(at.formula());
    }
    Object argument = at.names().lookup(use.getOperator());
    if (argument instanceof LazyValue given) {
      return key(new Scoped(given.expr, given.con));
    } else if (argument instanceof IValue && use.getArgs().length == 0) {
      return argument.toString();
    }
    // Two quantifiers with the same text bind different symbols, so only the name identifies a bound variable.
    String name = use.getOperator().getName()
        + (use.getOperator() instanceof FormalParamNode ? "" : "#" + System.identityHashCode(use.getOperator()));
    return Stream.<SemanticNode>concat(Stream.ofNullable(use.getBdedQuantBounds()).flatMap(Arrays::stream),
        Arrays.stream(use.getArgs())).map(part -> key(new Scoped(part, at.names())))
        .collect(Collectors.joining(", ", name + "(", ")"));
  }

  Comparison negated() {
    return new Comparison(operands, outcomes ^ ALL);
  }

  boolean hasOperandsOf(Comparison other) {
    return operands.equals(other.operands);
  }

  /** Returns whether one of the others holds whenever this condition does not. */
  boolean isCompletedBy(List<Comparison> others) {
    return others.stream().filter(this::hasOperandsOf).mapToInt(Comparison::outcomes)
        .reduce(outcomes, (a, b) -> a | b) == ALL;
  }
}
