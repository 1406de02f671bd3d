package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints simple expressions as TLA+. The text keeps its meaning when appended to the root module. Immutable. */
final class TlaPrinter {
  /** Maps each relational operator to its TLA+ symbol and, if there is one, the symbol of its negation. */
  private static final Map<String, List<String>> RELATIONS = Map.of("=", List.of("=", "#"),
      "\\in", List.of("\\in", "\\notin"), "\\subseteq", List.of("\\subseteq"), "<", List.of("<", ">="),
      ">", List.of(">", "<="), "\\leq", List.of("<=", ">"), "\\geq", List.of(">=", "<"));
  private static final Set<String> INFIX = Set.of("\\union", "\\intersect", "\\", "+", "-", "*", "\\div", "%", "..");
  private static final Set<String> BUILT_IN =
      Set.of("=", "\\in", "\\subseteq", "\\union", "\\intersect", "\\", "TRUE", "FALSE", "BOOLEAN");

  private final Set<String> names;
  private final List<Symbol> params;

  /**
   * @param names the names that are visible in the root module
   * @param params the symbols to print as {@link #placeholder}s
   */
  TlaPrinter(Set<String> names, List<Symbol> params) {
    this.names = names;
    this.params = params;
  }

  static String placeholder(int param) {
    return "$" + param;
  }

  String negated(Expression formula) {
    if (formula instanceof Apply relation && RELATIONS.containsKey(relation.operator())) {
      List<String> signs = RELATIONS.get(relation.operator());
      return signs.size() > 1 ? infix(relation, signs.get(1)) : "~(" + of(formula) + ")";
    }
    return "~" + of(formula);
  }

  /** @throws Untranslatable if the expression is not simple, or uses a name that the root module cannot use */
  String of(Expression expression) {
    if (expression instanceof Literal literal && literal.value() instanceof Value.Str word) {
      if (word.value().matches("[\\w .:/-]*|\"\\w*\"")) {
        return word.value().startsWith("\"") ? word.value() : '"' + word.value() + '"';
      }
    } else if (expression instanceof Literal literal) {
      return literal.value().toString();
    } else if (expression instanceof Use use && params.contains(use.symbol())) {
      return placeholder(params.indexOf(use.symbol()));
    } else if (expression instanceof Use use && use.symbol().isExported()) {
      return call(use.symbol().name(), use.args());
    } else if (expression instanceof Apply apply && apply.bounds().isEmpty()) {
      return applied(apply);
    }
    throw new Untranslatable("is not simple");
  }

  private String applied(Apply apply) {
    String operator = apply.operator();
    List<Expression> args = apply.args();
    return switch (operator) {
      case "$FcnApply" -> operand(args.get(0)) + "[" + (args.get(1) instanceof Apply key
          && key.operator().equals("$Tuple") && key.args().size() > 1 ? list(key.args()) : of(args.get(1))) + "]";
      case "$RcdSelect" -> operand(args.get(0)) + "." + field(args.get(1));
      case "$Tuple" -> "<<" + list(args) + ">>";
      case "$SetEnumerate" -> "{" + list(args) + "}";
      case "$RcdConstructor" -> args.stream().map(pair -> ((Apply) pair).args())
          .map(pair -> field(pair.get(0)) + " |-> " + of(pair.get(1))).collect(Collectors.joining(", ", "[", "]"));
      case "DOMAIN" -> "(DOMAIN " + operand(args.get(0)) + ")";
      default -> {
        if (!BUILT_IN.contains(operator) && !names.contains(operator)) {
          throw new Untranslatable("is not known in the root module");
        }
        yield RELATIONS.containsKey(operator) ? infix(apply, RELATIONS.get(operator).get(0))
            : INFIX.contains(operator) ? infix(apply, operator) : call(operator, args);
      }
    };
  }

  private String infix(Apply apply, String sign) {
    return apply.args().stream()
        .map(arg -> RELATIONS.containsKey(apply.operator()) && !isOneOf(RELATIONS.keySet(), arg) ? of(arg)
            : operand(arg))
        .collect(Collectors.joining(sign.equals("..") ? sign : " " + sign + " "));
  }

  private String operand(Expression operand) {
    return isOneOf(INFIX, operand) || isOneOf(RELATIONS.keySet(), operand) ? "(" + of(operand) + ")" : of(operand);
  }

  private static boolean isOneOf(Set<String> operators, Expression expression) {
    return expression instanceof Apply apply && operators.contains(apply.operator());
  }

  private String call(String name, List<Expression> args) {
    if (!name.matches("\\w+(!\\w+)*")) {
      throw new Untranslatable("is not simple");
    }
    return args.isEmpty() ? name : name + "(" + list(args) + ")";
  }

  private String list(List<Expression> parts) {
    return parts.stream().map(this::of).collect(Collectors.joining(", "));
  }

  private String field(Expression name) {
    return of(name).replace("\"", "");
  }
}
