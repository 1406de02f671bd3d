package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.Scope.Known;
import dev.rollcall.conformance.prove.Scope.Meaning;
import dev.rollcall.conformance.prove.Scope.Put;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Mapping;
import dev.rollcall.conformance.prove.Term.Sequence;
import dev.rollcall.conformance.prove.Term.Truth;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Term.Word;
import dev.rollcall.conformance.prove.Type.Basic;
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
 * Evaluates expressions to terms. A formula that cannot be said to Z3 may be true or false: a proof then holds whatever
 * it is, so nothing that is false is proved. Not thread-safe.
 */
final class Translator {
  /** The reason of a size that is known only by the laws of finite sets. */
  static final String COUNTS = "counts a set that is too large to list";
  private static final Set<String> MIXED = Set.of(":>", "@@", "IsFiniteSet");
  private static final Pattern ABSTRACTION = Pattern.compile("@(\\d+)");

  final Logic logic;
  final Sets sets;
  /** The functions, records and tuples that have their types from the configuration. */
  final Set<Symbol> structured = new HashSet<>();
  private final Search variables = Search.forVariables();
  private final Map<Symbol, Term> constants = new HashMap<>();
  private final Map<Place, String> unknown = new LinkedHashMap<>();
  /** What symbols stand for that may have other values than in TLA+; {@link #abstraction} names them by position. */
  private final List<Map.Entry<Place, String>> abstractions = new ArrayList<>();
  /** Definitions without parameters that are true of the step that is looked at. */
  private Set<Symbol> assumed = Set.of();

  Translator(Logic logic) {
    this.logic = logic;
    this.sets = logic.sets;
  }

  void define(Symbol constant, Term value) {
    constants.put(constant, value);
  }

  Term constant(Symbol constant) {
    return constants.get(constant);
  }

  /** Returns where formulas that may be true or false stand, with why; from now on there are none. */
  Map<Place, String> takeUnknown() {
    Map<Place, String> taken = new LinkedHashMap<>(unknown);
    unknown.clear();
    return taken;
  }

  private String abstraction(String name, Place at, String reason) {
    abstractions.add(Map.entry(at, reason));
    return "@" + (abstractions.size() - 1) + name;
  }

  /** Returns where the formulas may have other values than in TLA+, with why. */
  Map<Place, String> abstractionsIn(List<BoolExpr> formulas) {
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

  BoolExpr truth(Expression formula, Scope scope, Moment moment) {
    try {
      Term value = value(formula, scope, moment);
      if (logic.withoutName(value) instanceof Truth truth) {
        return truth.value();
      }
      throw logic.unexpected(value, "a formula");
    } catch (Untranslatable e) {
      unknown.putIfAbsent(formula.at(), e.getMessage());
      return ((Truth) logic.any(abstraction("unknown", formula.at(), e.getMessage()), Basic.BOOLEAN)).value();
    }
  }

  Term value(Expression expression, Scope scope, Moment moment) {
    if (expression instanceof Literal literal) {
      return literal(literal.value());
    } else if (expression instanceof Use use) {
      return applied(use.symbol(), use.args(), scope, scope, moment);
    } else if (expression instanceof Instance instance) {
      return value(instance.body(), Scope.with(scope, instance.substitutes()), moment);
    }
    return new Evaluation((Apply) expression, scope, moment).value();
  }

  private Term literal(Value value) {
    if (value instanceof Value.Int number) {
      return new Whole(logic.z3.mkInt(number.value().toString()));
    } else if (value instanceof Value.Bool truth) {
      return new Truth(truth.value() ? logic.yes : logic.no);
    } else if (value instanceof Value.Str word) {
      return new Word(word.value());
    }
    throw new Untranslatable("uses the value " + value + " of the configuration");
  }

  /**
   * @param scope where the name stands
   * @param callers where the arguments stand
   */
  private Term applied(Symbol symbol, List<Expression> args, Scope scope, Scope callers, Moment moment) {
    Meaning meaning = Scope.find(scope, symbol);
    if (meaning instanceof Known known) {
      return known.value();
    } else if (meaning instanceof Put put) {
      // An operator that was given as an argument is applied to arguments of here.
      return args.isEmpty() ? value(put.expression(), put.scope(), moment)
          : applied(((Use) put.expression()).symbol(), args, put.scope(), callers, moment);
    } else if (symbol.kind() == Symbol.Kind.VARIABLE && moment != null) {
      return moment.of(symbol);
    } else if (symbol.kind() == Symbol.Kind.CONSTANT) {
      return constant(symbol, args.stream().map(arg -> value(arg, callers, moment)).toList());
    } else if (scope == null && moment != null && moment.next() != null && assumed.contains(symbol)) {
      return new Truth(logic.yes);
    } else if (symbol.kind() != Symbol.Kind.DEFINITION) {
      throw new Untranslatable("depends on " + symbol);
    } else if (args.size() != symbol.params().size()) {
      throw new Untranslatable("uses the operator " + symbol + " as a value");
    }
    return value(symbol.body(), Scope.with(scope, symbol.params(), args, callers), moment);
  }

  private Term constant(Symbol symbol, List<Term> args) {
    Term constant = constants.get(symbol);
    if (constant == null || !args.isEmpty() && !(constant instanceof Mapping)) {
      throw new Untranslatable("uses the constant " + symbol + ", whose type is unknown; state it in an ASSUME");
    } else if (structured.contains(symbol)) {
      logic.noteMixedUse();
    }
    return args.isEmpty() ? constant
        : ((Mapping) constant).at().apply(args.size() == 1 ? args.get(0) : new Tuple(args));
  }

  /** One use of an operator of TLA+. */
  private final class Evaluation {
    private final Apply apply;
    private final Scope scope;
    private final Moment moment;

    Evaluation(Apply apply, Scope scope, Moment moment) {
      this.apply = apply;
      this.scope = scope;
      this.moment = moment;
    }

    private Term arg(int i) {
      return Translator.this.value(apply.args().get(i), scope, moment);
    }

    private BoolExpr truth(int i) {
      return Translator.this.truth(apply.args().get(i), scope, moment);
    }

    private Container set(int i) {
      return sets.container(arg(i));
    }

    private Expr<IntSort> number(int i) {
      return logic.number(arg(i));
    }

    private Sequence sequence(int i) {
      return logic.sequences.of(arg(i));
    }

    private List<Term> args() {
      return apply.args().stream().map(arg -> Translator.this.value(arg, scope, moment)).toList();
    }

    Term value() {
      if (MIXED.contains(apply.operator())) {
        logic.noteMixedUse();
      }
      return switch (apply.operator()) {
        case "TRUE" -> new Truth(logic.yes);
        case "FALSE" -> new Truth(logic.no);
        case "\\land" -> new Truth(logic.and(truthsUpTo(logic.no)));
        case "\\lor" -> new Truth(logic.or(truthsUpTo(logic.yes)));
        case "\\lnot" -> new Truth(logic.not(truth(0)));
        case "=>" -> {
          BoolExpr condition = truth(0);
          yield new Truth(condition.equals(logic.no) ? logic.yes : logic.implies(condition, truth(1)));
        }
        case "\\equiv" -> new Truth(logic.same(truth(0), truth(1)));
        case "=" -> new Truth(logic.equal(arg(0), arg(1)));
        case "/=" -> new Truth(logic.not(logic.equal(arg(0), arg(1))));
        case "\\in" -> new Truth(set(1).contains().apply(arg(0)));
        case "\\notin" -> new Truth(logic.not(set(1).contains().apply(arg(0))));
        case "\\subseteq" -> new Truth(set(0).each().apply(set(1).contains()));
        case "$BoundedForall" ->
            new Truth(all(0, scope, inner -> Translator.this.truth(apply.args().get(0), inner, moment)));
        case "$BoundedExists" -> new Truth(
            logic.not(all(0, scope, inner -> logic.not(Translator.this.truth(apply.args().get(0), inner, moment)))));
        case "$IfThenElse" -> either(truth(0), () -> arg(1), () -> arg(2));
        case "$Case" -> choice(0);
        case "'" -> primed();
        case "UNCHANGED" -> new Truth(logic.equal(arg(0), primed()));
        case "$SetEnumerate" -> sets.of(args());
        case "\\union" -> sets.union(set(0), set(1));
        case "\\intersect" -> sets.intersection(set(0), set(1));
        case "\\" -> {
          Container others = set(1);
          yield sets.where(set(0), element -> logic.not(others.contains().apply(element)));
        }
        case "$SubsetOf" -> sets.where(boundSet(0),
            element -> Translator.this.truth(apply.args().get(0), bind(apply.bounds().get(0), element), moment));
        case "$SetOfAll" ->
            sets.all(domain(), element -> Translator.this.value(apply.args().get(0), bind(element), moment));
        case "$BoundedChoose" -> sets.chosen(abstraction("chosen", apply.at(), "uses CHOOSE"), boundSet(0),
            element -> Translator.this.truth(apply.args().get(0), bind(apply.bounds().get(0), element), moment));
        case "SUBSET" -> sets.powerSet(set(0));
        case "UNION" -> sets.flat(set(0));
        case "$CartesianProd" -> sets.product(args().stream().map(sets::container).toList());
        case "$SetOfFcns" -> sets.functions(set(0), set(1));
        case "$SetOfRcds" -> {
          Map<String, Container> fields = new LinkedHashMap<>();
          pairs().forEach((name, value) -> fields.put(name, sets.container(value)));
          yield sets.records(fields);
        }
        case "BOOLEAN" -> logic.set(Basic.BOOLEAN, true, element -> element instanceof Truth ? logic.yes : logic.no);
        case "Int" -> logic.set(Basic.INTEGER, false, element -> element instanceof Whole ? logic.yes : logic.no);
        case "Nat" -> sets.naturals();
        case ".." -> {
          Container interval = sets.interval(number(0), number(1));
          if (!variables.in(apply, scope)) {
            logic.subsets.remember(interval);
          }
          yield interval;
        }
        case "Cardinality" -> size(set(0));
        case "IsFiniteSet" -> {
          Subsets.requireFinite(set(0));
          yield new Truth(arg(0) instanceof Term.Union ? set(0).each().apply(element -> logic.yes) : logic.yes);
        }
        case ":>" -> {
          Term value = arg(1);
          yield new Mapping(sets.of(List.of(arg(0))), key -> value);
        }
        case "@@" -> sets.merged(sets.function(arg(0)), sets.function(arg(1)));
        case "DOMAIN" -> sets.domain(arg(0));
        case "$FcnApply", "$RcdSelect" -> sets.apply(arg(0), arg(1));
        case "$FcnConstructor", "$NonRecursiveFcnSpec" ->
            new Mapping(domain(), element -> Translator.this.value(apply.args().get(0), bind(element), moment));
        case "$Except" -> updated();
        case "$Tuple" -> new Tuple(args());
        case "$RcdConstructor" -> sets.record(pairs());
        case "Seq" -> logic.sequences.all(set(0));
        case "Len" -> new Whole(sequence(0).length());
        case "Append" -> logic.sequences.append(sequence(0), arg(1));
        case "Head" -> sequence(0).at().apply(new Whole(logic.z3.mkInt(1)));
        case "Tail" -> {
          Sequence sequence = sequence(0);
          yield logic.sequences.part(sequence, logic.z3.mkInt(2), sequence.length());
        }
        case "SubSeq" -> logic.sequences.part(sequence(0), number(1), number(2));
        case "\\o" -> logic.sequences.joined(sequence(0), sequence(1));
        case "+" -> sum(logic.z3.mkAdd(number(0), number(1)));
        case "-" -> sum(logic.z3.mkSub(number(0), number(1)));
        case "*" -> sum(logic.z3.mkMul(number(0), number(1)));
        case "-." -> sum(logic.z3.mkUnaryMinus(number(0)));
        case "\\div" -> quotient(number(0), number(1));
        case "%" -> sum(logic.z3.mkMod(number(0), number(1)));
        case "<" -> new Truth(logic.z3.mkLt(number(0), number(1)));
        case "\\leq" -> new Truth(logic.z3.mkLe(number(0), number(1)));
        case ">" -> new Truth(logic.z3.mkGt(number(0), number(1)));
        case "\\geq" -> new Truth(logic.z3.mkGe(number(0), number(1)));
        default -> throw new Untranslatable("uses " + apply.operator().replace("$", ""));
      };
    }

    private Term primed() {
      if (moment == null) {
        throw new Untranslatable("depends on the next state");
      }
      return Translator.this.value(apply.args().get(0), scope, moment.primed());
    }

    /** As in TLC, what follows a formula that decides the result need not make sense: {@code x # None /\ x > 0}. */
    private Stream<BoolExpr> truthsUpTo(BoolExpr deciding) {
      List<BoolExpr> truths = new ArrayList<>();
      while (truths.size() < apply.args().size() && !truths.contains(deciding)) {
        truths.add(truth(truths.size()));
      }
      return truths.stream();
    }

    private Term either(BoolExpr condition, Supplier<Term> then, Supplier<Term> otherwise) {
      return condition.equals(logic.yes) ? then.get() : condition.equals(logic.no) ? otherwise.get()
          : logic.either(condition, then.get(), otherwise.get());
    }

    /** Of a set that may be infinite it is only known whether it is empty. */
    private Whole size(Container set) {
      if (set.isFinite()) {
        return new Whole(logic.subsets.size(set, abstraction("counted", apply.at(), COUNTS)));
      }
      unknown.putIfAbsent(apply.at(), Subsets.mayBeInfinite(set));
      Term others = logic.any(abstraction("size", apply.at(), Subsets.mayBeInfinite(set)), Basic.INTEGER);
      return (Whole) logic.either(set.each().apply(element -> logic.no), new Whole(logic.z3.mkInt(0)),
          sum(logic.z3.mkAdd(logic.atLeastZero(logic.number(others)), logic.z3.mkInt(1))));
    }

    private Whole sum(Expr<?> value) {
      return new Whole(Logic.number(value));
    }

    /** Rounds down. Z3 does so only if the divisor is positive. */
    private Term quotient(Expr<IntSort> number, Expr<IntSort> divisor) {
      return logic.either(logic.z3.mkGt(divisor, logic.z3.mkInt(0)), sum(logic.z3.mkDiv(number, divisor)),
          sum(logic.z3.mkDiv(logic.z3.mkUnaryMinus(number), logic.z3.mkUnaryMinus(divisor))));
    }

    private Term choice(int i) {
      List<Expression> pair = ((Apply) apply.args().get(i)).args();
      Supplier<Term> value = () -> Translator.this.value(pair.get(pair.size() - 1), scope, moment);
      // Where no case is true, it may be any value.
      return pair.size() == 1 ? value.get() : either(Translator.this.truth(pair.get(0), scope, moment), value,
          () -> i < apply.args().size() - 1 ? choice(i + 1)
              : logic.any(abstraction("none", apply.at(), "has a CASE without OTHER"), logic.typeOf(value.get())));
    }

    private Map<String, Term> pairs() {
      Map<String, Term> pairs = new LinkedHashMap<>();
      for (Expression arg : apply.args()) {
        List<Expression> pair = ((Apply) arg).args();
        pairs.put(((Value.Str) ((Literal) pair.get(0)).value()).value(),
            Translator.this.value(pair.get(1), scope, moment));
      }
      return pairs;
    }

    private Container boundSet(int i) {
      Expression set = apply.bounds().get(i).set();
      if (set == null) {
        throw new Untranslatable("has an unbounded quantifier");
      }
      return sets.container(Translator.this.value(set, scope, moment));
    }

    private Scope bind(Bound bound, Term element) {
      return Translator.this.bind(scope, bound, element);
    }

    /** The set of all that the bounds bind: of tuples, if they bind several names. */
    private Container domain() {
      List<Container> all = new ArrayList<>();
      for (int i = 0; i < apply.bounds().size(); i++) {
        Container set = boundSet(i);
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
      Container set = boundSet(from);
      return bound.isTuple()
          ? set.each().apply(element -> all(from + 1, Translator.this.bind(inner, bound, element), formula))
          : all(from, 0, set, inner, formula);
    }

    private BoolExpr all(int from, int name, Container set, Scope inner, Function<Scope, BoolExpr> formula) {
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

    private Term updated(Term former, List<Expression> path, Apply clause) {
      if (path.isEmpty()) {
        return Translator.this.value(clause.args().get(1),
            clause.bounds().isEmpty() ? scope : bind(clause.bounds().get(0), former), moment);
      }
      Term key = Translator.this.value(path.get(0), scope, moment);
      return sets.updated(former, key, updated(sets.apply(former, key), path.subList(1, path.size()), clause));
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
