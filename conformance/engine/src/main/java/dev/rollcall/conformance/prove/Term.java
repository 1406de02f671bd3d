package dev.rollcall.conformance.prove;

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
 * The value of an expression, made of Z3's. Sets and functions of any size are what they say of an element: so an update of
 * one is no formula about all elements, and Z3 sees only the elements that matter.
 */
sealed interface Term {
  record Truth(BoolExpr value) implements Term {}

  record Whole(Expr<IntSort> value) implements Term {}

  /** An element of a constant set, or a string among such. */
  record Atom(Expr<?> value, String sort) implements Term {}

  /** A string, or a model value that is in no set by itself. */
  record Word(String name) implements Term {}

  /** One of two words, or choices of words. */
  record Choice(BoolExpr condition, Term yes, Term no) implements Term {}

  /** A name or a value of another kind, as in {@code Nat \cup {None}}. */
  record Union(BoolExpr hasName, Term name, Term other) implements Term {}

  record Tuple(List<Term> parts) implements Term {}

  /** @param at the element at a position, from 1 on */
  record Sequence(Expr<IntSort> length, Type element, UnaryOperator<Term> at) implements Term {}

  record Fields(SortedMap<String, Field> fields) implements Term {}

  /** @param present false where the record has no such field */
  record Field(Term value, BoolExpr present) {}

  record Mapping(Container domain, UnaryOperator<Term> at) implements Term {}

  /**
   * A set.
   *
   * @param each says of a formula about an element that it is true of all
   * @param some returns an element, of this name, of which nothing else is known
   */
  record Container(Type element, Extent extent, Function<Term, BoolExpr> contains,
      Function<Function<Term, BoolExpr>, BoolExpr> each, Function<String, Element> some) implements Term {
    /** Returns whether it is known to be finite, if the constant sets are. */
    boolean isFinite() {
      return extent != Extent.Size.ANY || element.isFinite();
    }

    /** Returns whether it is known to be {@code 1 .. n}. */
    boolean isIndices() {
      return element == Type.Basic.ANY || extent instanceof Extent.Interval interval
          && interval.first() instanceof IntNum first && first.getBigInteger().equals(BigInteger.ONE);
    }

    /** Returns whether the two are known to be equal. */
    @SuppressWarnings("ReferenceEquality") // Functions have no other equality.
    boolean isSame(Container other) {
      return this == other || extent instanceof Extent.Interval && extent.equals(other.extent);
    }
  }

  /** What is known of the size of a set from the way it is written. */
  sealed interface Extent {
    enum Size implements Extent {
      FINITE, ANY
    }

    record Interval(Expr<IntSort> first, Expr<IntSort> last) implements Extent {}

    static Extent of(boolean isFinite) {
      return isFinite ? Size.FINITE : Size.ANY;
    }
  }

  /** A value that is an element under this condition. */
  record Element(Term value, BoolExpr condition) {}

  /** Returns whether it is a string or a model value. */
  default boolean isName() {
    return this instanceof Atom || this instanceof Word || this instanceof Choice;
  }
}
