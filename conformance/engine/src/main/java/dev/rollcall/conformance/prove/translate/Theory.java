package dev.rollcall.conformance.prove.translate;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.NameLiteral;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Type.Basic;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Hypotheses.Hypothesis;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Symbol.Kind;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The constants of a specification as Z3 terms, and the facts assumed about them. A constant may have any value that
 * satisfies the ASSUME statements and has the type of its configured value. Not thread-safe.
 */
public final class Theory {
  final Translator translator;
  public final Hypotheses hypotheses = new Hypotheses();
  private final Spec spec;
  private final Logic logic;
  private final List<BoolExpr> facts = new ArrayList<>();
  private final Map<Symbol, SetTerm> sets = new LinkedHashMap<>();

  public Theory(Logic logic, Spec spec) {
    this.spec = spec;
    this.logic = logic;
    this.translator = new Translator(logic);
    List<Expression> assumptions =
        spec.assumptions().stream().flatMap(assumption -> ProofGoal.conjuncts(assumption, null)).toList();
    assumptions.forEach(this::defineFixed);
    spec.constants().forEach((constant, value) -> defineAtoms(constant, value));
    spec.constants().forEach((constant, value) -> {
      if (!hasAssumedType(constant, spec) || value instanceof Value.Set || isNamedElement(constant, value)) {
        defineSimple(constant, value);
      }
    });
    assumptions.forEach(this::defineTyped);
    // Retry the constants that are still undefined. Their type in an ASSUME may be untranslatable, or may depend on a
    // constant that was defined later.
    spec.constants().forEach((constant, value) -> defineSimple(constant, value));
    assumptions.forEach(this::defineTyped);
    spec.constants().keySet().stream().filter(constant -> translator.constant(constant) == null)
        .forEach(constant -> configuredType(constant, spec).ifPresent(type -> {
          define(constant, logic.named(constant, type), Hypothesis.of(type));
          translator.structured.add(constant);
        }));
    assumptions.forEach(assumption -> facts.add(translator.bool(assumption, null, null)));
    translator.takeUnknown();
  }

  /**
   * Inlines a constant if an ASSUME fixes its value, because Z3 handles multiplication only if a factor is a literal.
   */
  private void defineFixed(Expression assumption) {
    Symbol constant = fixed(assumption);
    if (constant != null) {
      define(constant, translator.value(((Apply) assumption).args().get(1), null, null), Hypotheses.FIXED);
    }
  }

  /** Returns the constant of an assumption such as {@code N = 3}, or null for any other assumption. */
  private static Symbol fixed(Expression assumption) {
    return assumption instanceof Apply equation && equation.operator().equals("=")
        && equation.args().get(0) instanceof Use use && use.symbol().kind() == Kind.CONSTANT
        && equation.args().get(1) instanceof Literal literal && literal.value() instanceof Value.Int ? use.symbol()
            : null;
  }

  private void define(Symbol constant, Term value, Hypothesis hypothesis) {
    translator.define(constant, value);
    hypotheses.add(constant, hypothesis);
  }

  private boolean isOfModelValues(Symbol set) {
    return spec.constants().get(set).parts().stream().map(Value::toString).allMatch(spec.modelValues()::contains);
  }

  private static boolean isOfAtoms(Value value) {
    return value instanceof Value.Set set && !set.elements().isEmpty()
        && set.elements().stream().allMatch(element -> element instanceof Value.Str);
  }

  private void defineAtoms(Symbol constant, Value value) {
    if (isOfAtoms(value)) {
      SetTerm any =
          (SetTerm) logic.named(constant, new Type.SetOf(logic.atoms(constant.name()), true));
      sets.put(constant, any);
      define(constant, any, Hypothesis.setOf(isOfModelValues(constant) ? "model values" : "strings"));
    }
  }

  /** Returns whether a constant's value is its own name, as in None = None, or is an element of a constant set. */
  private boolean isNamedElement(Symbol constant, Value value) {
    return value instanceof Value.Str literal && (literal.value().equals(constant.name())
        || setOf(literal).isPresent());
  }

  private Optional<Symbol> setOf(Value.Str literal) {
    return sets.keySet().stream().filter(set -> ((Value.Set) spec.constants().get(set)).contains(literal)).findFirst();
  }

  private void defineSimple(Symbol constant, Value value) {
    if (translator.constant(constant) != null) {
      return;
    } else if (value instanceof Value.Str literal) {
      defineName(constant, literal);
    } else if (value instanceof Value.Int number) {
      IntTerm any = (IntTerm) logic.named(constant, Basic.INTEGER);
      boolean isNatural = number.value().signum() >= 0;
      define(constant, any, Hypothesis.in(isNatural ? "Nat" : Basic.INTEGER));
      if (isNatural) {
        facts.add(logic.z3.mkGe(any.value(), logic.z3.mkInt(0)));
      }
    } else if (value instanceof Value.Bool) {
      define(constant, logic.named(constant, Basic.BOOLEAN), Hypothesis.in(Basic.BOOLEAN));
    } else if (value instanceof Value.Set family && !family.elements().isEmpty()
        && family.elements().stream().allMatch(Value.Set.class::isInstance)) {
      defineFamily(constant, family);
    } else if (value instanceof Value.Set set && set.elements().stream().allMatch(Value.Int.class::isInstance)
        && !set.elements().isEmpty()) {
      define(constant, logic.named(constant, new Type.SetOf(Basic.INTEGER, true)), Hypothesis.setOf("integers"));
    }
  }

  /**
   * Defines a constant that holds subsets of a constant set, such as quorums. Each subset gets an index in a separate
   * Z3 sort, and a function maps the indices to the subsets.
   */
  private void defineFamily(Symbol constant, Value.Set family) {
    sets.keySet().stream().filter(set -> family.elements().stream().allMatch(
        member -> ((Value.Set) spec.constants().get(set)).elements().containsAll(((Value.Set) member).elements())))
        .findFirst()
        .ifPresent(set -> {
          Type.Atom index = logic.atoms(constant.name());
          Type members = new Type.Function(index, new Type.SetOf(sets.get(set).element(), true), null);
          FunctionTerm member = (FunctionTerm) logic.named(constant.name() + ".member", members, List.of());
          SetTerm indices = (SetTerm) logic.named(constant, new Type.SetOf(index, true));
          define(constant, translator.sets.image(indices, member.at()),
              Hypothesis.setOf("finite sets of strings or model values"));
        });
  }

  private void defineName(Symbol constant, Value.Str literal) {
    Optional<Symbol> set = setOf(literal);
    if (set.isPresent()) {
      Term any = logic.named(constant, sets.get(set.get()).element());
      facts.add(sets.get(set.get()).contains().apply(any));
      define(constant, any, new Hypothesis(" \\in " + set.get(), "", ""));
    } else if (spec.modelValues().contains(literal.value())) {
      NameLiteral name = new NameLiteral(literal.value());
      define(constant, name,
          spec.constants().keySet().stream().filter(other -> name.equals(translator.constant(other))).findFirst()
              .map(same -> new Hypothesis(null, "equals " + same, "equal " + same))
              .orElseGet(() -> Hypothesis
                  .modelValue(
                      sets.keySet().stream().filter(this::isOfModelValues).map(Symbol::name).sorted().toList())));
    } else {
      define(constant, logic.named(constant, Basic.LITERAL), new Hypothesis("", "is a string", "are strings"));
    }
  }

  /** Infers the type of constant c from {@code c \in S}, {@code c \subseteq S} or {@code \A x \in R : c(x) \in S}. */
  private void defineTyped(Expression assumption) {
    if (!(assumption instanceof Apply formula)) {
      return;
    }
    boolean isForAll = formula.operator().equals("$BoundedForall") && formula.args().get(0) instanceof Apply;
    Apply typing = isForAll ? (Apply) formula.args().get(0) : formula;
    if (!typing.operator().equals("\\in") && !typing.operator().equals("\\subseteq")
        || !(typing.args().get(0) instanceof Use use) || use.symbol().kind() != Kind.CONSTANT
        || translator.constant(use.symbol()) != null || isForAll != !use.args().isEmpty()) {
      return;
    }
    try {
      Type type = typeIn(typing);
      if (isForAll) {
        List<Type> args = formula.bounds().stream().flatMap(bound -> bound.names().stream()
            .map(name -> logic.sets.asSet(translator.value(bound.set(), null, null)).element())).toList();
        type = new Type.Function(args.size() == 1 ? args.get(0) : new Type.Tuple(args), type, null);
      }
      define(use.symbol(), logic.named(use.symbol(), type), Hypotheses.NONE);
    } catch (Untranslatable e) {
      // The constant stays undefined, and each use of it is reported as untranslatable.
    }
  }

  /** Returns the type of a constant's configured value; empty if an ASSUME already declares the constant's type. */
  public static Optional<Type> configuredType(Symbol constant, Spec spec) {
    return hasAssumedType(constant, spec) ? Optional.empty()
        : configuredType(spec.constants().get(constant), spec)
            .filter(type -> !type.contains(part -> part == Basic.ANY));
  }

  private static boolean hasAssumedType(Symbol constant, Spec spec) {
    return spec.assumptions().stream().flatMap(assumption -> ProofGoal.conjuncts(assumption, null))
        .anyMatch(assumption -> constant.equals(typed(assumption)));
  }

  /** Returns the type of a configured value, or empty if the value is null or has no supported type. */
  public static Optional<Type> configuredType(Value value, Spec spec) {
    List<Value.Set> sets =
        spec.constants().values().stream().filter(Value.Set.class::isInstance).map(Value.Set.class::cast).toList();
    try {
      return Optional.ofNullable(value).map(known -> Type.of(known, sets));
    } catch (Untranslatable e) {
      return Optional.empty();
    }
  }

  /** Returns the type of the left operand of {@code \in} or {@code \subseteq}. */
  private Type typeIn(Apply typing) {
    SetTerm set = logic.sets.asSet(translator.value(typing.args().get(1), null, null));
    return typing.operator().equals("\\in") ? set.element() : new Type.SetOf(set.element(), set.isFinite());
  }

  /** Returns the variable v of a formula {@code v \in S} or {@code v \subseteq S}, or null for any other formula. */
  static Symbol typedVariable(Expression formula) {
    Symbol symbol = typed(formula);
    return symbol != null && symbol.kind() == Kind.VARIABLE ? symbol : null;
  }

  private static Symbol typed(Expression formula) {
    return formula instanceof Apply typing
        && (typing.operator().equals("\\in") || typing.operator().equals("\\subseteq"))
        && typing.args().get(0) instanceof Use use ? use.symbol() : null;
  }

  /** Returns the variable types that the invariants declare, ignoring declarations that depend on other variables. */
  Map<Symbol, Type> declaredTypes(Stream<Expression> invariant) {
    Map<Symbol, Type> types = new HashMap<>();
    ExpressionFinder variables = ExpressionFinder.forVariables();
    for (Expression conjunct : invariant.toList()) {
      Symbol variable = typedVariable(conjunct);
      if (variable != null && !types.containsKey(variable) && !variables.in(((Apply) conjunct).args().get(1), null)) {
        try {
          types.put(variable, typeIn((Apply) conjunct));
        } catch (Untranslatable e) {
          // Skip an untranslatable type declaration. The variable's type is inferred, and TLC checks the declaration.
        }
      }
    }
    return types;
  }

  /** Returns all facts about the constants, and about the strings and model values translated so far. */
  List<BoolExpr> facts() {
    List<BoolExpr> all = new ArrayList<>(facts);
    all.addAll(logic.facts());
    all.add(logic.distinctLiterals());
    sets.forEach((constant, set) -> {
      if (isOfModelValues(constant)) {
        logic.literals(((Type.Atom) set.element()).sort())
            .forEach(literal -> all.add(logic.not(set.contains().apply(literal))));
      }
    });
    return all;
  }
}
