package dev.rollcall.conformance.tlc.engine;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import tlc2.module.Sequences;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.Value;

/**
 * Corrects TLC's handling of function sets and Cartesian products with an empty operand. For any S, {@code [{} -> S]}
 * has one element and {@code {} \X S} is empty.
 */
final class SetSizes {
  private SetSizes() {}

  /** Returns whether two function sets are trivially equal: both contain only the empty function, or both are empty. */
  static boolean areTriviallyEqual(SetOfFcnsValue one, SetOfFcnsValue other) {
    return (isEmpty(one.domain) && isEmpty(other.domain)) || (isEmpty(one) && isEmpty(other));
  }

  /** Returns whether a set has at most one element, even if a part of it is infinite. */
  static boolean isTriviallyFinite(Object set) {
    if (set instanceof SetOfFcnsValue functions) {
      return isFiniteAndEmpty(functions.domain) || (functions.range.isFinite() && hasAtMostOne(functions.range));
    } else if (set instanceof Sequences sequences) {
      return isFiniteAndEmpty(TlcVersion.elementsOf(sequences));
    }
    return Arrays.stream(factors(set)).anyMatch(SetSizes::isFiniteAndEmpty);
  }

  private static boolean hasAtMostOne(Value set) {
    return set instanceof Enumerable enumerable
        && Stream.generate(enumerable.elements()::nextElement).limit(2).anyMatch(Objects::isNull);
  }

  private static boolean isFiniteAndEmpty(Value set) {
    return set.isFinite() && isEmpty(set);
  }

  /**
   * Returns whether a set is empty. Unlike TLC's method, this one accepts infinite sets. An unsupported set causes an
   * evaluation error.
   */
  private static boolean isEmpty(Value set) {
    if (set instanceof SetOfFcnsValue functions) {
      return !isEmpty(functions.domain) && isEmpty(functions.range);
    } else if (set instanceof SetOfTuplesValue || set instanceof SetOfRcdsValue) {
      return Arrays.stream(factors(set)).anyMatch(SetSizes::isEmpty);
    }
    // The non-enumerable sets are Nat, Int, STRING and Seq(S), none of which is empty.
    return !(set instanceof SubsetValue) && set instanceof Enumerable enumerable
        && enumerable.elements().nextElement() == null;
  }

  private static Value[] factors(Object product) {
    return product instanceof SetOfTuplesValue tuples ? tuples.sets : ((SetOfRcdsValue) product).values;
  }
}
