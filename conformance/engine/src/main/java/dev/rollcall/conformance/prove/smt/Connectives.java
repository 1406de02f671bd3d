package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Pattern;
import com.microsoft.z3.Quantifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds Boolean connectives, and simplifies constant operands away. Not thread-safe. */
public abstract class Connectives {
  public final Context z3;
  public final BoolExpr yes;
  public final BoolExpr no;

  Connectives(Context z3) {
    this.z3 = z3;
    this.yes = z3.mkTrue();
    this.no = z3.mkFalse();
  }

  public BoolExpr and(Stream<BoolExpr> parts) {
    Set<BoolExpr> all = new LinkedHashSet<>(parts.filter(part -> !part.equals(yes)).toList());
    return all.contains(no) ? no : all.isEmpty() ? yes : all.size() == 1 ? all.iterator().next()
        : z3.mkAnd(all.toArray(BoolExpr[]::new));
  }

  public BoolExpr and(BoolExpr... parts) {
    return and(Stream.of(parts));
  }

  public BoolExpr or(Stream<BoolExpr> parts) {
    return not(and(parts.map(this::not)));
  }

  public BoolExpr or(BoolExpr... parts) {
    return or(Stream.of(parts));
  }

  public BoolExpr not(BoolExpr formula) {
    return formula.equals(yes) ? no : formula.equals(no) ? yes
        : formula.isNot() ? (BoolExpr) formula.getArgs()[0] : z3.mkNot(formula);
  }

  public BoolExpr implies(BoolExpr condition, BoolExpr then) {
    return or(not(condition), then);
  }

  BoolExpr choose(BoolExpr condition, BoolExpr then, BoolExpr otherwise) {
    return then.equals(otherwise) ? then : and(implies(condition, then), or(condition, otherwise));
  }

  public BoolExpr iff(BoolExpr a, BoolExpr b) {
    return a.equals(b) ? yes : a.equals(yes) ? b : b.equals(yes) ? a : a.equals(no) ? not(b) : b.equals(no) ? not(a)
        : z3.mkEq(a, b);
  }

  Expr<?> ite(BoolExpr condition, Expr<?> then, Expr<?> otherwise) {
    return condition.equals(yes) || then.equals(otherwise) ? then : condition.equals(no) ? otherwise
        : z3.mkITE(condition, then, otherwise);
  }

  BoolExpr equal(Expr<?> a, Expr<?> b) {
    return a.equals(b) ? yes : z3.mkEq(a, b);
  }

  /** Returns how many of the formulas are true. */
  Expr<IntSort> count(Stream<BoolExpr> formulas) {
    List<Expr<IntSort>> ones = formulas.filter(formula -> !formula.equals(no))
        .map(formula -> number(ite(formula, z3.mkInt(1), z3.mkInt(0)))).toList();
    return ones.stream().reduce(z3.mkInt(0), z3::mkAdd);
  }

  public Expr<IntSort> atLeastZero(Expr<IntSort> number) {
    return number(ite(z3.mkGe(number, z3.mkInt(0)), number, z3.mkInt(0)));
  }

  /** Returns a universal quantifier with a trigger. Z3 instantiates it when all patterns of the trigger match. */
  BoolExpr forAll(List<Expr<?>> variables, List<Expr<?>> trigger, int weight, BoolExpr formula) {
    return variables.isEmpty() ? formula : z3.mkForall(variables.toArray(Expr[]::new), formula, weight,
        new Pattern[] {z3.mkPattern(trigger.toArray(Expr[]::new))}, null, null, null);
  }

  /** Returns the constants and function applications in the formulas, in order. */
  public static Set<Expr<?>> applications(List<? extends Expr<?>> formulas) {
    Set<Expr<?>> seen = new LinkedHashSet<>();
    formulas.forEach(formula -> addApplications(formula, seen));
    return seen;
  }

  private static void addApplications(Expr<?> expression, Set<Expr<?>> seen) {
    if (expression instanceof Quantifier quantifier) {
      addApplications(quantifier.getBody(), seen);
    } else if (expression.isApp() && seen.add(expression)) {
      Stream.of(expression.getArgs()).forEach(part -> addApplications(part, seen));
    }
  }

  @SuppressWarnings("unchecked")
  public static Expr<IntSort> number(Expr<?> value) {
    return (Expr<IntSort>) value;
  }
}
