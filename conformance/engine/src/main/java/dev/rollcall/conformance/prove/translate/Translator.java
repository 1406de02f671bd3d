package dev.rollcall.conformance.prove.translate;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.smt.Connectives;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.SetOps;
import dev.rollcall.conformance.prove.smt.Subsets;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.NameLiteral;
import dev.rollcall.conformance.prove.smt.Term.Sequence;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Type.Basic;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Scope.BoundTerm;
import dev.rollcall.conformance.prove.translate.Scope.Meaning;
import dev.rollcall.conformance.prove.translate.Scope.Substitution;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates TLA+ expressions to terms. An untranslatable formula becomes an uninterpreted predicate, which is sound
 * because a proof must then hold for both of its values. Not thread-safe.
 */
public final class Translator {
  /** The message for a Cardinality that is over-approximated by axioms instead of being computed exactly. */
  public static final String COUNTS = "counts a set that is too large to list";
  private static final Set<String> MIXED = Set.of(":>", "@@", "IsFiniteSet");
  private static final Pattern ABSTRACTION = Pattern.compile("@(\\d+)");

  public final Logic logic;
  public final SetOps sets;
  /** The function, record and tuple constants whose types come from the configuration. */
  final Set<Symbol> structured = new HashSet<>();
  private final ExpressionFinder variables = ExpressionFinder.forVariables();
  private final Map<Symbol, Term> constants = new HashMap<>();
  private final Map<Place, String> unknown = new LinkedHashMap<>();
  /** The location and reason of each over-approximated expression. Its Z3 symbol contains its index in this list. */
  private final List<Map.Entry<Place, String>> abstractions = new ArrayList<>();
  /** The parameterless TLA+ definitions that are known to hold for the current step, such as the step's own action. */
  private Set<Symbol> assumed = Set.of();

  Translator(Logic logic) {
    this.logic = logic;
    this.sets = logic.sets;
  }

  void define(Symbol constant, Term value) {
    constants.put(constant, value);
  }

  public Term constant(Symbol constant) {
    return constants.get(constant);
  }

  /** Returns the location and reason of each untranslatable formula since the last call. */
  public Map<Place, String> takeUnknown() {
    Map<Place, String> taken = new LinkedHashMap<>(unknown);
    unknown.clear();
    return taken;
  }

  private String abstraction(String name, Place at, String reason) {
    abstractions.add(Map.entry(at, reason));
    return "@" + (abstractions.size() - 1) + name;
  }

  /** Returns the location and reason of each over-approximated expression in the formulas. */
  public Map<Place, String> abstractionsIn(List<BoolExpr> formulas) {
    Map<Place, String> found = new LinkedHashMap<>();
    Connectives.applications(formulas).stream()
        .map(part -> ABSTRACTION.matcher(part.getFuncDecl().getName().toString()))
        .filter(Matcher::lookingAt).map(name -> abstractions.get(Integer.parseInt(name.group(1))))
        .forEach(abstraction -> found.putIfAbsent(abstraction.getKey(), abstraction.getValue()));
    return found;
  }

  void assume(Set<Symbol> definitions) {
    assumed = definitions;
  }

  public BoolExpr bool(Expression formula, Scope scope, Valuation state) {
    try {
      Term value = value(formula, scope, state);
      if (logic.withoutName(value) instanceof BoolTerm bool) {
        return bool.value();
      }
      throw logic.unexpected(value, "a formula");
    } catch (Untranslatable e) {
      unknown.putIfAbsent(formula.at(), e.getMessage());
      return ((BoolTerm) logic.any(abstraction("unknown", formula.at(), e.getMessage()), Basic.BOOLEAN)).value();
    }
  }

  public Term value(Expression expression, Scope scope, Valuation state) {
    return switch (expression) {
      case Literal literal -> literal(literal.value());
      case Use use -> applied(use.symbol(), use.args(), scope, scope, state);
      case Instance instance -> value(instance.body(), Scope.with(scope, instance.substitutes()), state);
      case Apply apply -> new Evaluation(apply, scope, state).value();
    };
  }

  private Term literal(Value value) {
    return switch (value) {
      case Value.Int number -> new IntTerm(logic.z3.mkInt(number.value().toString()));
      case Value.Bool bool -> new BoolTerm(bool.value() ? logic.yes : logic.no);
      case Value.Str literal -> new NameLiteral(literal.value());
      default -> throw new Untranslatable("uses the value " + value + " of the configuration");
    };
  }

  /** Translates a use of a symbol. The symbol is resolved in {@code scope}, and its arguments in the caller's scope. */
  private Term applied(Symbol symbol, List<Expression> args, Scope scope, Scope callers, Valuation state) {
    Meaning meaning = Scope.find(scope, symbol);
    if (meaning instanceof BoundTerm known) {
      return known.value();
    } else if (meaning instanceof Substitution alias) {
      // Resolve an operator argument in the scope that passed it, but evaluate its operands in the caller's scope.
      return args.isEmpty() ? value(alias.expression(), alias.scope(), state)
          : applied(((Use) alias.expression()).symbol(), args, alias.scope(), callers, state);
    } else if (symbol.kind() == Symbol.Kind.VARIABLE && state != null) {
      return state.of(symbol);
    } else if (symbol.kind() == Symbol.Kind.CONSTANT) {
      return constant(symbol, args.stream().map(arg -> value(arg, callers, state)).toList());
    } else if (scope == null && state != null && state.next() != null && assumed.contains(symbol)) {
      return new BoolTerm(logic.yes);
    } else if (symbol.kind() != Symbol.Kind.DEFINITION) {
      throw new Untranslatable("depends on " + symbol);
    } else if (args.size() != symbol.params().size()) {
      throw new Untranslatable("uses the operator " + symbol + " as a value");
    }
    return value(symbol.body(), Scope.with(scope, symbol.params(), args, callers), state);
  }

  private Term constant(Symbol symbol, List<Term> args) {
    Term constant = constants.get(symbol);
    if (constant == null || !args.isEmpty() && !(constant instanceof FunctionTerm)) {
      throw new Untranslatable("uses the constant " + symbol + ", whose type is unknown; state it in an ASSUME");
    } else if (structured.contains(symbol)) {
      logic.noteMixedUse();
    }
    return args.isEmpty() ? constant
        : ((FunctionTerm) constant).at().apply(args.size() == 1 ? args.get(0) : new Tuple(args));
  }

  /** Translates one application of a built-in TLA+ operator. */
  private final class Evaluation {
    private final Apply apply;
    private final Scope scope;
    private final Valuation state;

    Evaluation(Apply apply, Scope scope, Valuation state) {
      this.apply = apply;
      this.scope = scope;
      this.state = state;
    }

    private Term arg(int i) {
      return Translator.this.value(apply.args().get(i), scope, state);
    }

    private BoolExpr bool(int i) {
      return Translator.this.bool(apply.args().get(i), scope, state);
    }

    private SetTerm set(int i) {
      return sets.asSet(arg(i));
    }

    private Expr<IntSort> number(int i) {
      return logic.number(arg(i));
    }

    private Sequence sequence(int i) {
      return logic.sequences.of(arg(i));
    }

    private List<Term> args() {
      return apply.args().stream().map(arg -> Translator.this.value(arg, scope, state)).toList();
    }

    Term value() {
      if (MIXED.contains(apply.operator())) {
        logic.noteMixedUse();
      }
      return switch (apply.operator()) {
        case "TRUE" -> new BoolTerm(logic.yes);
        case "FALSE" -> new BoolTerm(logic.no);
        case "\\land" -> new BoolTerm(logic.and(shortCircuit(logic.no)));
        case "\\lor" -> new BoolTerm(logic.or(shortCircuit(logic.yes)));
        case "\\lnot" -> new BoolTerm(logic.not(bool(0)));
        case "=>" -> {
          BoolExpr condition = bool(0);
          yield new BoolTerm(condition.equals(logic.no) ? logic.yes : logic.implies(condition, bool(1)));
        }
        case "\\equiv" -> new BoolTerm(logic.iff(bool(0), bool(1)));
        case "=" -> new BoolTerm(logic.equal(arg(0), arg(1)));
        case "/=" -> new BoolTerm(logic.not(logic.equal(arg(0), arg(1))));
        case "\\in" -> new BoolTerm(set(1).contains().apply(arg(0)));
        case "\\notin" -> new BoolTerm(logic.not(set(1).contains().apply(arg(0))));
        case "\\subseteq" -> new BoolTerm(set(0).each().apply(set(1).contains()));
        case "$BoundedForall" ->
            new BoolTerm(all(0, scope, inner -> Translator.this.bool(apply.args().get(0), inner, state)));
        case "$BoundedExists" -> new BoolTerm(
            logic.not(all(0, scope, inner -> logic.not(Translator.this.bool(apply.args().get(0), inner, state)))));
        case "$IfThenElse" -> ite(bool(0), () -> arg(1), () -> arg(2));
        case "$Case" -> caseFrom(0);
        case "'" -> primed();
        case "UNCHANGED" -> new BoolTerm(logic.equal(arg(0), primed()));
        case "$SetEnumerate" -> sets.of(args());
        case "\\union" -> sets.union(set(0), set(1));
        case "\\intersect" -> sets.intersection(set(0), set(1));
        case "\\" -> {
          SetTerm others = set(1);
          yield sets.filter(set(0), element -> logic.not(others.contains().apply(element)));
        }
        case "$SubsetOf" -> sets.filter(boundSet(0),
            element -> Translator.this.bool(apply.args().get(0), bind(apply.bounds().get(0), element), state));
        case "$SetOfAll" ->
            sets.image(domain(), element -> Translator.this.value(apply.args().get(0), bind(element), state));
        case "$BoundedChoose" -> sets.chosen(abstraction("chosen", apply.at(), "uses CHOOSE"), boundSet(0),
            element -> Translator.this.bool(apply.args().get(0), bind(apply.bounds().get(0), element), state));
        case "SUBSET" -> sets.powerSet(set(0));
        case "UNION" -> sets.unionAll(set(0));
        case "$CartesianProd" -> sets.product(args().stream().map(sets::asSet).toList());
        case "$SetOfFcns" -> sets.functions(set(0), set(1));
        case "$SetOfRcds" -> {
          Map<String, SetTerm> fields = new LinkedHashMap<>();
          pairs().forEach((name, value) -> fields.put(name, sets.asSet(value)));
          yield sets.records(fields);
        }
        case "BOOLEAN" -> logic.set(Basic.BOOLEAN, true, element -> element instanceof BoolTerm ? logic.yes : logic.no);
        case "Int" -> logic.set(Basic.INTEGER, false, element -> element instanceof IntTerm ? logic.yes : logic.no);
        case "Nat" -> sets.naturals();
        case ".." -> {
          SetTerm interval = sets.interval(number(0), number(1));
          if (!variables.in(apply, scope)) {
            logic.subsets.remember(interval);
          }
          yield interval;
        }
        case "Cardinality" -> size(set(0));
        case "IsFiniteSet" -> {
          Subsets.requireFinite(set(0));
          yield new BoolTerm(arg(0) instanceof Term.Union ? set(0).each().apply(element -> logic.yes) : logic.yes);
        }
        case ":>" -> {
          Term value = arg(1);
          yield new FunctionTerm(sets.of(List.of(arg(0))), key -> value);
        }
        case "@@" -> sets.merged(sets.function(arg(0)), sets.function(arg(1)));
        case "DOMAIN" -> sets.domain(arg(0));
        case "$FcnApply", "$RcdSelect" -> sets.apply(arg(0), arg(1));
        case "$FcnConstructor", "$NonRecursiveFcnSpec" ->
            new FunctionTerm(domain(), element -> Translator.this.value(apply.args().get(0), bind(element), state));
        case "$Except" -> updated();
        case "$Tuple" -> new Tuple(args());
        case "$RcdConstructor" -> sets.record(pairs());
        case "Seq" -> logic.sequences.all(set(0));
        case "Len" -> new IntTerm(sequence(0).length());
        case "Append" -> logic.sequences.append(sequence(0), arg(1));
        case "Head" -> sequence(0).at().apply(new IntTerm(logic.z3.mkInt(1)));
        case "Tail" -> {
          Sequence sequence = sequence(0);
          yield logic.sequences.subSeq(sequence, logic.z3.mkInt(2), sequence.length());
        }
        case "SubSeq" -> logic.sequences.subSeq(sequence(0), number(1), number(2));
        case "\\o" -> logic.sequences.concat(sequence(0), sequence(1));
        case "+" -> integer(logic.z3.mkAdd(number(0), number(1)));
        case "-" -> integer(logic.z3.mkSub(number(0), number(1)));
        case "*" -> integer(logic.z3.mkMul(number(0), number(1)));
        case "-." -> integer(logic.z3.mkUnaryMinus(number(0)));
        case "\\div" -> quotient(number(0), number(1));
        case "%" -> integer(logic.z3.mkMod(number(0), number(1)));
        case "<" -> new BoolTerm(logic.z3.mkLt(number(0), number(1)));
        case "\\leq" -> new BoolTerm(logic.z3.mkLe(number(0), number(1)));
        case ">" -> new BoolTerm(logic.z3.mkGt(number(0), number(1)));
        case "\\geq" -> new BoolTerm(logic.z3.mkGe(number(0), number(1)));
        default -> throw new Untranslatable("uses " + apply.operator().replace("$", ""));
      };
    }

    private Term primed() {
      if (state == null) {
        throw new Untranslatable("depends on the next state");
      }
      return Translator.this.value(apply.args().get(0), scope, state.primed());
    }

    /** Short-circuits like TLC, because later operands may be ill-typed, as in {@code x # None /\ x > 0}. */
    private Stream<BoolExpr> shortCircuit(BoolExpr deciding) {
      List<BoolExpr> operands = new ArrayList<>();
      while (operands.size() < apply.args().size() && !operands.contains(deciding)) {
        operands.add(bool(operands.size()));
      }
      return operands.stream();
    }

    private Term ite(BoolExpr condition, Supplier<Term> then, Supplier<Term> otherwise) {
      return condition.equals(logic.yes) ? then.get() : condition.equals(logic.no) ? otherwise.get()
          : logic.ite(condition, then.get(), otherwise.get());
    }

    /** Translates Cardinality. For a possibly infinite set, the result tells only whether the set is empty. */
    private IntTerm size(SetTerm set) {
      if (set.isFinite()) {
        return new IntTerm(logic.subsets.size(set, abstraction("counted", apply.at(), COUNTS)));
      }
      unknown.putIfAbsent(apply.at(), Subsets.mayBeInfinite(set));
      Term others = logic.any(abstraction("size", apply.at(), Subsets.mayBeInfinite(set)), Basic.INTEGER);
      return (IntTerm) logic.ite(set.each().apply(element -> logic.no), new IntTerm(logic.z3.mkInt(0)),
          integer(logic.z3.mkAdd(logic.atLeastZero(logic.number(others)), logic.z3.mkInt(1))));
    }

    private IntTerm integer(Expr<?> value) {
      return new IntTerm(Logic.number(value));
    }

    /** Translates floor division. Z3's division rounds down only if the divisor is positive. */
    private Term quotient(Expr<IntSort> number, Expr<IntSort> divisor) {
      return logic.ite(logic.z3.mkGt(divisor, logic.z3.mkInt(0)), integer(logic.z3.mkDiv(number, divisor)),
          integer(logic.z3.mkDiv(logic.z3.mkUnaryMinus(number), logic.z3.mkUnaryMinus(divisor))));
    }

    private Term caseFrom(int i) {
      List<Expression> pair = ((Apply) apply.args().get(i)).args();
      Supplier<Term> value = () -> Translator.this.value(pair.getLast(), scope, state);
      // If no arm is true, the value of the CASE is unspecified.
      return pair.size() == 1 ? value.get() : ite(Translator.this.bool(pair.get(0), scope, state), value,
          () -> i < apply.args().size() - 1 ? caseFrom(i + 1)
              : logic.any(abstraction("none", apply.at(), "has a CASE without OTHER"), logic.typeOf(value.get())));
    }

    private Map<String, Term> pairs() {
      Map<String, Term> pairs = new LinkedHashMap<>();
      for (Expression arg : apply.args()) {
        List<Expression> pair = ((Apply) arg).args();
        pairs.put(((Value.Str) ((Literal) pair.get(0)).value()).value(),
            Translator.this.value(pair.get(1), scope, state));
      }
      return pairs;
    }

    private SetTerm boundSet(int i) {
      Expression set = apply.bounds().get(i).set();
      if (set == null) {
        throw new Untranslatable("has an unbounded quantifier");
      }
      return sets.asSet(Translator.this.value(set, scope, state));
    }

    private Scope bind(Bound bound, Term element) {
      return Translator.this.bind(scope, bound, element);
    }

    /** Returns the set that the bound variables range over: a Cartesian product if there are several. */
    private SetTerm domain() {
      List<SetTerm> all = new ArrayList<>();
      for (int i = 0; i < apply.bounds().size(); i++) {
        SetTerm set = boundSet(i);
        (apply.bounds().get(i).isTuple() ? List.of(set) : apply.bounds().get(i).names()).forEach(name -> all.add(set));
      }
      return all.size() == 1 ? all.get(0) : sets.product(all);
    }

    private Scope bind(Term element) {
      if (apply.bounds().size() == 1
          && (apply.bounds().get(0).isTuple() || apply.bounds().get(0).names().size() == 1)) {
        return bind(apply.bounds().get(0), element);
      }
      Scope inner = scope;
      int part = 0;
      for (Bound bound : apply.bounds()) {
        for (Symbol name : bound.isTuple() ? bound.names().subList(0, 1) : bound.names()) {
          Term value = sets.part(element, part++);
          inner = bound.isTuple() ? Translator.this.bind(inner, bound, value) : Scope.with(inner, name, value);
        }
      }
      return inner;
    }

    private BoolExpr all(int from, Scope inner, Function<Scope, BoolExpr> formula) {
      if (from == apply.bounds().size()) {
        return formula.apply(inner);
      }
      Bound bound = apply.bounds().get(from);
      SetTerm set = boundSet(from);
      return bound.isTuple()
          ? set.each().apply(element -> all(from + 1, Translator.this.bind(inner, bound, element), formula))
          : all(from, 0, set, inner, formula);
    }

    private BoolExpr all(int from, int name, SetTerm set, Scope inner, Function<Scope, BoolExpr> formula) {
      List<Symbol> names = apply.bounds().get(from).names();
      return name == names.size() ? all(from + 1, inner, formula)
          : set.each().apply(element -> all(from, name + 1, set, Scope.with(inner, names.get(name), element), formula));
    }

    private Term updated() {
      Term updated = arg(0);
      for (Expression arg : apply.args().subList(1, apply.args().size())) {
        Apply clause = (Apply) arg;
        updated = updated(updated, ((Apply) clause.args().get(0)).args(), clause);
      }
      return updated;
    }

    private Term updated(Term old, List<Expression> path, Apply clause) {
      if (path.isEmpty()) {
        return Translator.this.value(clause.args().get(1),
            clause.bounds().isEmpty() ? scope : bind(clause.bounds().get(0), old), state);
      }
      Term key = Translator.this.value(path.get(0), scope, state);
      return sets.updated(old, key, updated(sets.apply(old, key), path.subList(1, path.size()), clause));
    }
  }

  Scope bind(Scope scope, Bound bound, Term element) {
    if (!bound.isTuple()) {
      return Scope.with(scope, bound.names().get(0), element);
    }
    if (!(logic.withoutName(element) instanceof Tuple tuple) || tuple.parts().size() != bound.names().size()) {
      throw logic.unexpected(element, "a tuple of " + bound.names().size() + " elements");
    }
    Scope inner = scope;
    for (int i = 0; i < bound.names().size(); i++) {
      inner = Scope.with(inner, bound.names().get(i), tuple.parts().get(i));
    }
    return inner;
  }
}
