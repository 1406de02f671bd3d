package dev.rollcall.tools.cli;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Input that cannot be worked with; the message says what is wrong, where, and what to do. */
public final class BadInputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadInputException(String message) {
    super(message);
  }

  /**
   * Returns a value that is made of what the user gave.
   *
   * @param where names it
   * @throws BadInputException if the value is refused as an illegal argument
   */
  public static <T> T parsed(String where, Supplier<T> value) {
    return parsed(reason -> where + ": " + reason, value);
  }

  /** The same, with a message made of the reason. */
  public static <T> T parsed(UnaryOperator<String> message, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new BadInputException(message.apply(e.getMessage()));
    }
  }
}
