package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.Scope;
import dev.rollcall.conformance.prove.translate.Valuation;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the atomic formulas for building lemmas. Some are generated from the types of the spec's variables. Others
 * come from the spec's guards, assignments and properties. Each bound variable becomes an anonymous parameter of the
 * same type. Not thread-safe.
 */
final class AtomCollector {
  private static final Place NOWHERE = new Place("", 0);

  /** The candidate atoms, including expressions that are not Boolean or cannot be translated or printed. */
  final List<Expression> all = new ArrayList<>();
  /** The quantifier bounds of the specification, such as {@code n \in Nodes}. */
  final List<Bound> bounds = new ArrayList<>();
  private final Map<Symbol, Type> types = new HashMap<>();
  private final List<Expression> numbers = new ArrayList<>();
  private final Encoding encoding;

  AtomCollector(Spec spec, Encoding encoding) {
    this.encoding = encoding;
    spec.variables().stream().sorted(Comparator.comparing(Symbol::name))
        .forEach(variable -> suggest(use(variable), encoding.logic.typeOf(encoding.before.get(variable))));
    numbers.forEach(a -> numbers.forEach(b -> all.add(apply("\\leq", a, withNewParams(b)))));
    Stream.of(Stream.of(spec.behavior(), spec.next(), spec.init()), spec.invariants().stream(),
        spec.properties().stream()).flatMap(roots -> roots).filter(Objects::nonNull)
        .forEach(root -> visit(substituted(root.body(), Map.of())));
  }

  /** Returns the parameters of an expression, in the order in which they first occur. */
  List<Symbol> params(Expression expression) {
    return symbols(expression).filter(types::containsKey).distinct().toList();
  }

  Type typeOf(Symbol param) {
    return types.get(param);
  }

  static Stream<Symbol> symbols(Expression expression) {
    return Stream.concat(expression instanceof Use use ? Stream.of(use.symbol()) : Stream.empty(),
        expression.parts().flatMap(AtomCollector::symbols));
  }

  /**
   * Translates an expression for Z3 in an arbitrary state, with its parameters renamed to $0, $1 and so on. Returns
   * empty if any part is untranslatable.
   */
  Optional<Term> value(Expression expression) {
    Scope scope = null;
    List<Symbol> params = params(expression);
    try {
      for (Symbol param : params) {
        scope = Scope.with(scope, param, encoding.logic.named("$" + params.indexOf(param), typeOf(param), List.of()));
      }
      encoding.translator.takeUnknown();
      Term value = encoding.translator.value(expression, scope, new Valuation(encoding.before, null));
      return encoding.translator.takeUnknown().isEmpty() ? Optional.of(value) : Optional.empty();
    } catch (Untranslatable e) {
      return Optional.empty();
    }
  }

  private void suggest(Expression term, Type type) {
    switch (type) {
      case Type.Basic.BOOLEAN -> all.add(term);
      case Type.Basic.INTEGER -> {
        all.add(apply(">", term, new Literal(Value.of(0), NOWHERE)));
        numbers.add(term);
      }
      case Type.Function function -> suggest(apply("$FcnApply", term, any(function.from())), function.to());
      case Type.RecordOf record ->
          record.types()
              .forEach((name, of) -> suggest(apply("$RcdSelect", term, new Literal(Value.of(name), NOWHERE)), of));
      case Type.SetOf set -> {
        all.add(apply("\\in", any(set.element()), term));
        all.add(apply("=", term, apply("$SetEnumerate")));
      }
      case Type.Union union -> {
        suggest(term, union.name());
        suggest(term, union.other());
      }
      case Type.Sequence _ -> {
        all.add(apply("=", term, apply("$Tuple")));
        suggest(apply("Len", term), Type.Basic.INTEGER);
      }
      default -> all.add(apply("=", term, any(type)));
    }
  }

  private void visit(Expression expression) {
    if (expression instanceof Use use) {
      // Do not use a parameterless conjunction as an atom: it is an initial predicate, an action or an invariant.
      if (!use.args().isEmpty() || !(use.symbol().body() instanceof Apply and && and.operator().equals("\\land"))) {
        all.add(use);
      }
      if (isCall(use)) {
        visit(inlined(use, Map.of()));
      }
      use.args().forEach(this::visit);
    } else if (expression instanceof Apply apply) {
      switch (apply.operator()) {
        case "=", "/=" -> assign(apply.args().get(0) instanceof Apply primed && primed.operator().equals("'")
            ? primed.args().get(0) : apply.args().get(0), apply.args().get(1));
        case "\\notin" -> all.add(new Apply("\\in", apply.args(), List.of(), NOWHERE));
        default -> all.add(apply);
      }
      Map<Symbol, Expression> params = bind(apply.bounds());
      apply.parts().forEach(part -> visit(params.isEmpty() ? part : substituted(part, params)));
    }
  }

  /** Collects the atomic formulas that an assignment makes true, such as x = 0 for x' = 0. */
  private void assign(Expression term, Expression value) {
    Apply apply = value instanceof Apply built ? built : apply("");
    List<Expression> args = apply.args();
    switch (apply.operator()) {
      case "$IfThenElse" -> args.subList(1, 3).forEach(branch -> assign(term, branch));
      case "$Except" -> args.stream().skip(1).map(Apply.class::cast).forEach(clause -> {
        Expression part = term;
        for (Expression key : ((Apply) clause.args().get(0)).args()) {
          part = apply(value(part).orElse(null) instanceof Term.RecordTerm ? "$RcdSelect" : "$FcnApply", part, key);
        }
        assign(part, clause.args().get(1));
      });
      case "$FcnConstructor" -> {
        Map<Symbol, Expression> params = bind(apply.bounds());
        if (params.size() == 1) {
          assign(apply("$FcnApply", term, params.values().iterator().next()), substituted(args.get(0), params));
        }
      }
      case "\\union" -> args.stream().filter(set -> set instanceof Apply few && few.operator().equals("$SetEnumerate"))
          .flatMap(Expression::parts).forEach(element -> all.add(apply("\\in", element, term)));
      case "+", "-", "\\" -> {
        // Skip a value that refers to the assigned variable: x' = x + 1 would yield the false formula x = x + 1.
        if (symbols(term).limit(1).noneMatch(symbols(value).toList()::contains)) {
          all.add(apply("=", term, value));
        }
      }
      default -> all.add(apply("=", term, value));
    }
  }

  private Map<Symbol, Expression> bind(List<Bound> all) {
    Map<Symbol, Expression> params = new HashMap<>();
    for (Bound bound : all) {
      if (bound.set() != null && !bound.isTuple() && value(bound.set()).orElse(null) instanceof SetTerm set) {
        bounds.add(bound);
        bound.names().forEach(name -> params.put(name, any(set.element())));
      }
    }
    return params;
  }

  /** Returns a new formula parameter of the given type; for a tuple type, a tuple of new parameters. */
  Expression any(Type type) {
    if (type instanceof Type.Tuple tuple) {
      return apply("$Tuple", tuple.parts().stream().map(this::any).toArray(Expression[]::new));
    }
    Symbol param = new Symbol("_", Symbol.Kind.BOUND);
    types.put(param, type);
    return use(param);
  }

  private Expression withNewParams(Expression expression) {
    return substituted(expression,
        params(expression).stream().collect(Collectors.toMap(param -> param, param -> any(typeOf(param)))));
  }

  /** Substitutes symbols, and inlines the definitions that are not visible in the root module. */
  private static Expression substituted(Expression expression, Map<Symbol, Expression> meanings) {
    UnaryOperator<List<Expression>> each = parts -> parts.stream().map(part -> substituted(part, meanings)).toList();
    return switch (expression) {
      case Instance instance -> {
        Map<Symbol, Expression> inner = new HashMap<>(meanings);
        instance.substitutes().forEach((name, meaning) -> inner.put(name, substituted(meaning, meanings)));
        yield substituted(instance.body(), inner);
      }
      case Apply apply ->
          new Apply(apply.operator(), each.apply(apply.args()), apply.bounds().stream().map(bound -> new Bound(
              bound.names(), bound.isTuple(), bound.set() == null ? null : substituted(bound.set(), meanings)))
              .toList(),
              apply.at());
      case Use use -> {
        Expression meaning = meanings.get(use.symbol());
        if (meaning != null && use.args().isEmpty()) {
          yield meaning;
        }
        Use call = new Use(meaning instanceof Use operator ? operator.symbol() : use.symbol(), each.apply(use.args()),
            use.at());
        boolean isInInstance = meanings.keySet().stream().anyMatch(name -> name.kind() != Symbol.Kind.BOUND);
        yield isCall(call) && (isInInstance || !call.symbol().isExported()) ? inlined(call, meanings) : call;
      }
      case Literal _ -> expression;
    };
  }

  /** Returns whether the expression calls a definition, as opposed to passing it as an operator argument. */
  private static boolean isCall(Use use) {
    return use.symbol().body() != null && use.args().size() == use.symbol().params().size();
  }

  private static Expression inlined(Use call, Map<Symbol, Expression> meanings) {
    Map<Symbol, Expression> inner = new HashMap<>(meanings);
    IntStream.range(0, call.args().size()).forEach(i -> inner.put(call.symbol().params().get(i), call.args().get(i)));
    return substituted(call.symbol().body(), inner);
  }

  private static Use use(Symbol symbol) {
    return new Use(symbol, List.of(), NOWHERE);
  }

  static Apply apply(String operator, Expression... args) {
    return new Apply(operator, List.of(args), List.of(), NOWHERE);
  }
}
