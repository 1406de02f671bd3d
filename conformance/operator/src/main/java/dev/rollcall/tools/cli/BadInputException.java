package dev.rollcall.tools.cli;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Invalid user input. The message says what is wrong, where, and how to fix it. */
public final class BadInputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadInputException(String message) {
    super(message);
  }

  /**
   * Parses user input, and reports an {@link IllegalArgumentException} as bad input.
   *
   * @param where the name of the option or argument, which prefixes the message
   */
  public static <T> T parsed(String where, Supplier<T> value) {
    return parsed(reason -> where + ": " + reason, value);
  }

  /** Parses user input. If it is invalid, {@code message} turns the reason into the error message. */
  public static <T> T parsed(UnaryOperator<String> message, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new BadInputException(message.apply(e.getMessage()));
    }
  }
}
