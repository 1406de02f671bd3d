package dev.rollcall.tools.cli;

import java.io.Console;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The user at the terminal, for confirmations and interactive output. */
public interface Operator {
  Operator REAL = new Operator() {
    @Override
    public boolean isInteractive() {
      return terminal().isPresent() && System.getenv("CI") == null;
    }

    @Override
    public Optional<String> answer(String question) {
      return terminal().map(console -> console.readLine("%s", question));
    }
  };

  /** Returns the console unless input or output is redirected. Some console providers also serve redirected streams. */
  static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }

  /** Returns the terminal width in characters, or 80 if there is no terminal. */
  static int columns() {
    return CommandSpec.create().usageMessage().autoWidth(true).width();
  }

  /** Returns whether standard output is an interactive terminal, on which lines can be redrawn. */
  boolean isInteractive();

  /**
   * Returns whether both standard output and standard error are terminals. Java cannot detect a redirection of standard
   * error, so the launcher script reports the redirection in a system property.
   */
  default boolean isStderrInteractive() {
    return isInteractive() && !Boolean.getBoolean("rollcall.errors.redirected");
  }

  /** Prompts the user and returns the answer, or empty if there is no terminal. */
  Optional<String> answer(String question);

  /**
   * Asks the user to confirm a removal. If the user declines, prints that nothing was changed.
   *
   * @param promptSubject names the items in the prompt
   * @param errorSubject names the items in the error message
   * @throws BadInputException if there is no terminal
   */
  default boolean confirmRemoval(String promptSubject, String errorSubject) {
    String answer = answer("Remove " + promptSubject + "? Answer 'yes' or anything else: ")
        .orElseThrow(() -> new BadInputException("whether to remove " + errorSubject + " needs confirmation, and there "
            + "is no terminal; nothing was changed. Review the output above, and confirm with --yes"));
    boolean agreed = answer.strip().equalsIgnoreCase("yes");
    if (!agreed) {
      System.out.println("Nothing was changed.");
    }
    return agreed;
  }
}
