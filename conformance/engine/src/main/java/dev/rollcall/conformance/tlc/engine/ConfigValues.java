package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;

/**
 * Explains why TLC has rejected a configuration that gives a constant an expression. TLC takes the first token for a
 * model value and the second for another constant, so its own message asks for a missing {@code =}.
 */
final class ConfigValues {
  private final List<MatchResult> tokens;

  private ConfigValues(String text) {
    this.tokens = ConfigFile.tokens(text);
  }

  /** Describes the first value that is an expression, if there is one. */
  static Optional<SpecError> error(String file, String text) {
    ConfigValues config = new ConfigValues(text);
    for (int i = 0; i < config.tokens.size(); i++) {
      int value = config.afterAssignment(i + 1);
      if (config.isAtom(i) && value > 0 && config.isExpression(value)) {
        String name = config.token(i);
        int line = (int) text.substring(0, config.tokens.get(i).end()).lines().count();
        return Optional.of(new SpecError(("%1$s, line %2$s: TLC cannot read the value of %3$s. A configuration allows "
            + "only natural numbers, strings, Booleans, model values and sets of these. Define the value in the "
            + "module, as %3$sValue == ..., and substitute it here with %3$s <- %3$sValue").formatted(file, line, name),
            Optional.of(file), line, 0, List.of()));
      }
    }
    return Optional.empty();
  }

  /** Returns whether anything but atoms and sets of them precedes the next assignment or section. */
  private boolean isExpression(int value) {
    // A module's name in brackets limits the assignment to that module.
    int at = token(value).equals("[") && token(value + 2).equals("]") ? value + 3 : value;
    while (isAtom(at) ? !token(at + 1).equals("{") : token(at).matches("[{},]")) {
      at++;
    }
    return at < tokens.size() && !ConfigFile.isKeyword(token(at)) && afterAssignment(at) < 0;
  }

  /** Returns the index after the {@code =} or {@code <-} that begins here, with any arguments before it; or -1. */
  private int afterAssignment(int start) {
    int at = start;
    if (token(at).equals("(")) {
      do {
        at++;
      } while (isAtom(at) || token(at).equals(","));
      if (!token(at++).equals(")")) {
        return -1;
      }
    }
    return token(at).equals("=") ? at + 1 : token(at).equals("<") && token(at + 1).equals("-") ? at + 2 : -1;
  }

  private boolean isAtom(int index) {
    return token(index).matches("\\w+|\".*") && !ConfigFile.isKeyword(token(index));
  }

  private String token(int index) {
    return index < tokens.size() ? tokens.get(index).group() : "";
  }
}
