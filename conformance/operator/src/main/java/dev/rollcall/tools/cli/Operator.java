package dev.rollcall.tools.cli;

import java.io.Console;
import java.lang.reflect.Method;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The person at the terminal, if there is one. */
public interface Operator {
  /** The person who started this process. */
  Operator REAL = new Operator() {
    @Override
    public boolean isThere() {
      return terminal().isPresent() && System.getenv("CI") == null;
    }

    @Override
    public Optional<String> answer(String question) {
      return terminal().map(console -> console.readLine("%s", question));
    }
  };

  /** The terminal, unless input or output is redirected: from Java 22 on there is a console then, too. */
  @SuppressWarnings("SystemConsoleNull") // Asks isTerminal, where there is one.
  static Optional<Console> terminal() {
    Optional<Console> console = Optional.ofNullable(System.console());
    try {
      Method isTerminal = Console.class.getMethod("isTerminal");
      return console.isPresent() && (boolean) isTerminal.invoke(console.get()) ? console : Optional.empty();
    } catch (NoSuchMethodException e) {
      return console;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot ask whether there is a terminal", e);
    }
  }

  /** Returns how many characters a line of the terminal has; 80 without one. */
  static int columns() {
    return CommandSpec.create().usageMessage().autoWidth(true).width();
  }

  /** Returns whether a person reads the output on a terminal that can be drawn over. */
  boolean isThere();

  /** Returns the same of the error output, which may be redirected alone: scripts/rollcall tells. */
  default boolean seesErrors() {
    return isThere() && !Boolean.getBoolean("rollcall.errors.redirected");
  }

  /** Returns the person's answer; empty if no one is there. */
  Optional<String> answer(String question);

  /**
   * Returns whether the person agrees to a removal; if not, says that nothing was changed.
   *
   * @param these what is to be removed
   * @param general the same where no one is there to be asked
   * @throws BadInputException if no one is there
   */
  default boolean agreesToRemove(String these, String general) {
    String answer = answer("Remove " + these + "? Answer 'yes' or anything else: ")
        .orElseThrow(() -> new BadInputException("whether to remove " + general + " needs confirmation, and "
            + "there is no terminal; nothing was changed. Read the lines above, and if that is what you want, give "
            + "--yes"));
    boolean agreed = answer.strip().equalsIgnoreCase("yes");
    if (!agreed) {
      System.out.println("Nothing was changed.");
    }
    return agreed;
  }
}
