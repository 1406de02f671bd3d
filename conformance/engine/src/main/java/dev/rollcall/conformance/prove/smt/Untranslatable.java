package dev.rollcall.conformance.prove.smt;

import dev.rollcall.conformance.tlc.Expression.Place;
import java.util.Map;
import java.util.regex.Pattern;

/** Thrown for an expression that cannot be translated for Z3. */
public class Untranslatable extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Pattern ENDS_WITH_PLACE = Pattern.compile(", line \\d+\\)$");

  public Untranslatable(String reason) {
    super(reason, null, false, false);
  }

  /** Returns this exception with the source location appended to its message, unless it already has one. */
  public Untranslatable at(Place place) {
    return ENDS_WITH_PLACE.matcher(getMessage()).find() ? this : new Untranslatable(getMessage() + " (" + place + ")");
  }

  /** Thrown when two names need the same Z3 symbol. It ends the proof, because no approximation can avoid it. */
  public static final class NameClash extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NameClash(String reason) {
      super(reason, null, false, false);
    }
  }

  /** Thrown when two constant sets turn out to overlap. The translation is then repeated with a shared sort. */
  public static final class SortsOverlap extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String first;
    private final String second;

    SortsOverlap(String first, String second) {
      super("compares an element of " + first + " with one of " + second, null, false, false);
      this.first = first;
      this.second = second;
    }

    public void mergeIn(Map<String, String> sorts) {
      sorts.replaceAll((set, sort) -> sort.equals(first) ? second : sort);
      sorts.put(first, second);
    }
  }
}
