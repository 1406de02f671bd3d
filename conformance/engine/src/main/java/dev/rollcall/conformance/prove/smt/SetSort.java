package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.smt.Symbols.Name;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The Z3 sort of the finite sets of one element type, and the laws (axioms) of their cardinality. The laws are sound
 * but incomplete. Not thread-safe.
 */
public final class SetSort {
  /**
   * A quantifier weight that prevents matching loops, in which an axiom is eagerly instantiated with its own results.
   * Z3 instantiates eagerly only if the weight plus the terms' instantiation depth is at most 10.
   */
  private static final int ONCE = 9;

  /**
   * Groups of cardinality axioms. Every axiom slows Z3 down, and few formulas need all of them. Each group includes the
   * basic group SIZES.
   */
  public enum Laws {
    /** The cardinality axioms that distinguish sets with zero, one and several elements. */
    SIZES,
    /**
     * Axioms: cardinality is monotone, and the sizes of disjoint sets add up. They imply that two majorities intersect.
     */
    SUMS,
    /** Axioms: cardinality is monotone, and adding or removing an element changes it by one. */
    STEPS,
    ALL
  }

  final Type element;
  final Sort sort;
  private final Logic logic;
  private final Context z3;
  private final String name;
  private boolean isCounted;
  private boolean isArgument;

  SetSort(Logic logic, Type element, String name) {
    this.logic = logic;
    this.z3 = logic.z3;
    this.element = element;
    this.name = name + "!";
    this.sort = logic.symbols.sort(new Name(this.name, null, element));
  }

  private <R extends Sort> Expr<R> symbol(String role, R result, List<Expr<?>> args) {
    return logic.symbol(new Name(name + role, Name.of(name), role), result, args);
  }

  private Expr<?> variable(String letter) {
    return logic.symbols.constant(new Name(letter + "#0", null, SetSort.class), sort);
  }

  BoolExpr contains(Expr<?> set, Term value) {
    BoolExpr fits = logic.arguments.fits(value, element);
    return fits.equals(logic.no) ? fits : logic.and(fits,
        (BoolExpr) symbol("contains", z3.mkBoolSort(),
            logic.arguments.with(List.of(set), value, element)));
  }

  /** Returns the set S if the condition is exactly {@code value \in S}. */
  Optional<Expr<?>> setIn(BoolExpr condition, Term value) {
    return Optional.of(condition).filter(formula -> formula.isApp() && formula.getNumArgs() > 0)
        .<Expr<?>>map(formula -> formula.getArgs()[0])
        .filter(set -> set.isConst() && set.getSort().equals(sort) && contains(set, value).equals(condition));
  }

  /**
   * Returns a set's cardinality. The axioms compare the sizes of all sets for which {@code isCompared} is true. The
   * cost is cubic in the number of those sets.
   */
  Expr<IntSort> size(Expr<?> set, boolean isCompared) {
    isCounted = true;
    return isCompared ? compared(set) : size(set);
  }

  private Expr<IntSort> size(Expr<?> set) {
    return symbol("size", z3.mkIntSort(), List.of(set));
  }

  private Expr<IntSort> compared(Expr<?> set) {
    return symbol("compared", z3.mkIntSort(), List.of(set));
  }

  boolean isCounted() {
    return isCounted;
  }

  /** Marks a set as a function argument, so that Z3 applies extensionality to it. */
  Expr<?> asArgument(Expr<?> set) {
    isArgument = true;
    return symbol("argument", sort, List.of(set));
  }

  /**
   * Returns this sort's finite-set axioms from the given group. Includes extensionality only if a set is used as a
   * function argument, and cardinality axioms only if a set's size is used.
   */
  List<BoolExpr> laws(Laws wanted) {
    Expr<?> a = variable("a");
    Expr<?> b = variable("b");
    Expr<?> c = variable("c");
    List<BoolExpr> laws = new ArrayList<>();
    if (isArgument && wanted != Laws.SIZES) {
      laws.add(extensionality());
    }
    if (!isCounted) {
      return laws;
    }
    laws.add(law(List.of(a), 1, logic.equal(compared(a), size(a))));
    laws.add(logic.forAll(List.of(a), List.of(size(a)), 1, z3.mkGe(size(a), z3.mkInt(0))));
    laws.add(logic.forAll(List.of(a), List.of(size(a)), ONCE, noneOneOrSeveral(a)));
    if (wanted != Laws.SIZES) {
      laws.add(law(List.of(a, b), ONCE, monotone(a, b)));
    }
    if (wanted == Laws.SUMS || wanted == Laws.ALL) {
      laws.add(law(List.of(a, b), ONCE, common(a, b)));
      laws.add(law(List.of(a, b, c), ONCE, sums(a, b, c)));
    }
    if (wanted == Laws.STEPS || wanted == Laws.ALL) {
      laws.add(law(List.of(a, b), ONCE, step(a, b)));
    }
    return laws;
  }

  /** Returns the axiom that set arguments with the same elements are equal. */
  BoolExpr extensionality() {
    if (!isArgument) {
      return logic.yes;
    }
    Expr<?> a = variable("a");
    Expr<?> b = variable("b");
    Term x = witness("differs", List.of(a, b));
    return logic.forAll(List.of(a, b), List.of(asArgument(a), asArgument(b)), ONCE,
        logic.implies(logic.iff(contains(a, x), contains(b, x)), logic.equal(a, b)));
  }

  /**
   * Returns the constraint that all sets of this sort are subsets of one small set, so that their cardinalities can be
   * computed exactly. Valid only for finding counterexamples.
   */
  BoolExpr boundedTo(int max) {
    Expr<?> a = variable("a");
    List<Term> few = IntStream.range(0, max).mapToObj(i -> witness("few" + i, List.of())).toList();
    Expr<IntSort> size = logic.count(few, x -> contains(a, x));
    return !isCounted ? logic.yes : z3.mkForall(new Expr<?>[] {a}, logic.and(logic.equal(size(a), size),
        logic.equal(compared(a), size),
        logic.all(element, x -> logic.implies(contains(a, x), logic.sets.of(few).contains().apply(x)))), 1, null, null,
        null, null);
  }

  private BoolExpr law(List<Expr<?>> sets, int weight, BoolExpr formula) {
    return logic.forAll(sets, sets.stream().<Expr<?>>map(this::compared).toList(), weight, formula);
  }

  private Term witness(String of, List<Expr<?>> sets) {
    return logic.named(name + of, element, sets);
  }

  private BoolExpr noneOneOrSeveral(Expr<?> a) {
    Term first = witness("first", List.of(a));
    Term second = witness("second", List.of(a));
    BoolExpr some = z3.mkGe(size(a), z3.mkInt(1));
    BoolExpr several = z3.mkGe(size(a), z3.mkInt(2));
    return logic.and(logic.implies(some, contains(a, first)),
        logic.implies(several, logic.and(contains(a, second), logic.not(logic.equal(first, second)))),
        logic.all(element,
            x -> logic.implies(contains(a, x), logic.and(some, logic.or(several, logic.equal(x, first))))));
  }

  private BoolExpr isOutside(Term x, Expr<?> a, Expr<?> b) {
    return logic.and(contains(a, x), logic.not(contains(b, x)));
  }

  private BoolExpr monotone(Expr<?> a, Expr<?> b) {
    return logic.choose(exceeds(a, b), isOutside(witness("outside", List.of(a, b)), a, b), z3.mkLe(size(a), size(b)));
  }

  private BoolExpr common(Expr<?> a, Expr<?> b) {
    Term x = witness("common", List.of(a, b));
    return logic.implies(intersects(a, b), logic.and(contains(a, x), contains(b, x)));
  }

  /** The sizes of two subsets of c add up to at most |c| if they are disjoint, and to at least |c| if they cover c. */
  private BoolExpr sums(Expr<?> a, Expr<?> b, Expr<?> c) {
    Expr<IntSort> sum = z3.mkAdd(size(a), size(b));
    Term x = witness("uncovered", List.of(a, b, c));
    return logic.or(exceeds(a, c), exceeds(b, c), logic.and(logic.or(intersects(a, b), z3.mkLe(sum, size(c))),
        logic.or(z3.mkLe(size(c), sum),
            logic.and(contains(c, x), logic.not(contains(a, x)), logic.not(contains(b, x))))));
  }

  /**
   * Returns the predicate "a is not a subset of b". It is negated because Z3 tries FALSE first, and so introduces a
   * witness element only if needed.
   */
  private BoolExpr exceeds(Expr<?> a, Expr<?> b) {
    return (BoolExpr) symbol("exceeds", z3.mkBoolSort(), List.of(a, b));
  }

  private BoolExpr intersects(Expr<?> a, Expr<?> b) {
    return (BoolExpr) symbol("meets", z3.mkBoolSort(), List.of(a, b));
  }

  /**
   * Axiom: if |a \ b| is at most 1, then |a| is at most |b| + |a \ b|. The inequality is strict if b \ a is not empty.
   */
  private BoolExpr step(Expr<?> a, Expr<?> b) {
    Term second = witness("another", List.of(a, b));
    Expr<IntSort> max = z3.mkAdd(size(b), logic.count(Stream.of(exceeds(a, b))));
    return logic.choose((BoolExpr) symbol("exceedsTwice", z3.mkBoolSort(), List.of(a, b)),
        logic.and(exceeds(a, b), isOutside(second, a, b),
            logic.not(logic.equal(second, witness("outside", List.of(a, b))))),
        logic.and(z3.mkLe(size(a), max),
            logic.or(z3.mkLt(size(a), max), logic.all(element, x -> logic.not(isOutside(x, b, a))))));
  }
}
