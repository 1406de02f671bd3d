package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.Outcome.Violated;

/**
 * Internal: recognizes a failed {@code Assert}, which is a violation, among TLC's evaluation errors. It goes by the
 * text, because TLC loses the error code when it wraps the error, as in an invariant or a constraint.
 */
public final class FailedAssert {
  private static final String TEXT = "The first argument of Assert evaluated to FALSE; the second argument was:";
  /** The name of a violation becomes part of a file name. */
  private static final int MAX_MESSAGE_LENGTH = 100;

  private FailedAssert() {}

  public static boolean isIn(String error) {
    return error.contains(TEXT);
  }

  /** Returns a violation with the error's trace if an Assert has failed; otherwise the error. */
  public static Outcome outcomeOf(SpecError error) {
    if (!isIn(error.message())) {
      return error;
    }
    String message = messageIn(error.message());
    String name = "Assert " + (isTooLong(error.message()) ? message.substring(0, MAX_MESSAGE_LENGTH) + "..." : message)
        + error.file().map(file -> " (" + file + ":" + error.line() + ")").orElse("");
    return new Violated(Outcome.Kind.ASSERTION, name, Counterexample.of(error.trace()));
  }

  /** Returns whether the name of the violation has only the beginning of the Assert's message. */
  public static boolean isTooLong(String error) {
    return isIn(error) && messageIn(error).length() > MAX_MESSAGE_LENGTH;
  }

  private static String messageIn(String error) {
    return error.substring(error.indexOf(TEXT) + TEXT.length()).strip().replaceAll("\\s*\\R\\s*", " ");
  }
}
