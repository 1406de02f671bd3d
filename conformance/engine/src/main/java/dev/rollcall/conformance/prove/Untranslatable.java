package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.tlc.Expression.Place;
import java.util.regex.Pattern;

/** An expression that cannot be said to Z3. */
class Untranslatable extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Pattern ENDS_WITH_PLACE = Pattern.compile(", line \\d+\\)$");

  Untranslatable(String reason) {
    super(reason, null, false, false);
  }

  /** Returns the same with the place of the expression, unless it has one. */
  Untranslatable at(Place place) {
    return ENDS_WITH_PLACE.matcher(getMessage()).find() ? this : new Untranslatable(getMessage() + " (" + place + ")");
  }

  /** Two constant sets turn out to have elements in common: to be tried again with that in mind. */
  static final class SortsMeet extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final String first;
    final String second;

    SortsMeet(String first, String second) {
      super("compares an element of " + first + " with one of " + second, null, false, false);
      this.first = first;
      this.second = second;
    }
  }
}
