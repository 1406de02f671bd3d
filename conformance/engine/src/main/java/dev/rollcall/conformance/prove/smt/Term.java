package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.IntSort;
import java.math.BigInteger;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A symbolic TLA+ value, built from Z3 expressions. Sets and functions are Java closures over an element, so an update
 * needs no quantifier and Z3 sees only the elements that are accessed.
 */
public sealed interface Term {
  record BoolTerm(BoolExpr value) implements Term {}

  record IntTerm(Expr<IntSort> value) implements Term {}

  /** A string or model value as an expression of a Z3 sort, such as an element of a constant set. */
  record Atom(Expr<?> value, String sort) implements Term {}

  /** A literal string or model value that is not tied to a Z3 sort yet. */
  record NameLiteral(String name) implements Term {}

  /** An if-then-else between literal strings or model values, possibly nested. */
  record Choice(BoolExpr condition, Term yes, Term no) implements Term {}

  /** Either a string or model value, or a value of another type, as in {@code Nat \cup {None}}. */
  record Union(BoolExpr hasName, Term name, Term other) implements Term {}

  record Tuple(List<Term> parts) implements Term {}

  /** A sequence; {@code at} returns the element at a 1-based index. */
  record Sequence(Expr<IntSort> length, Type element, UnaryOperator<Term> at) implements Term {}

  record RecordTerm(SortedMap<String, Field> fields) implements Term {}

  /** A record field; {@code present} is the condition under which the record has it. */
  record Field(Term value, BoolExpr present) {}

  record FunctionTerm(SetTerm domain, UnaryOperator<Term> at) implements Term {}

  /**
   * A symbolic set.
   *
   * @param each builds the formula that a predicate holds for all elements
   * @param some returns an arbitrary element, as a new symbol with the given name
   */
  record SetTerm(Type element, Extent extent, Function<Term, BoolExpr> contains,
      Function<Function<Term, BoolExpr>, BoolExpr> each, Function<String, Element> some) implements Term {
    /** Returns whether this set is known to be finite, assuming that the constant sets are. */
    public boolean isFinite() {
      return extent != Extent.Size.ANY || element.isFinite();
    }

    /** Returns whether this set is known to have the form {@code 1 .. n}. */
    boolean isIndices() {
      return element == Type.Basic.ANY || extent instanceof Extent.Interval interval
          && interval.first() instanceof IntNum first && first.getBigInteger().equals(BigInteger.ONE);
    }

    /** Returns whether the two sets are equal by construction. */
    @SuppressWarnings("ReferenceEquality") // Closures can be compared only by identity.
    public boolean isSame(SetTerm other) {
      return this == other || extent instanceof Extent.Interval && extent.equals(other.extent);
    }
  }

  /** What a set's syntax reveals about its size: the set is finite, is an interval, or has an unknown size. */
  sealed interface Extent {
    enum Size implements Extent {
      FINITE, ANY
    }

    record Interval(Expr<IntSort> first, Expr<IntSort> last) implements Extent {}

    static Extent of(boolean isFinite) {
      return isFinite ? Size.FINITE : Size.ANY;
    }
  }

  /** A value, and the condition under which it is an element of a set. */
  record Element(Term value, BoolExpr condition) {}

  /** Returns whether this term is a string or a model value. */
  default boolean isName() {
    return this instanceof Atom || this instanceof NameLiteral || this instanceof Choice;
  }
}
