package dev.rollcall.tools.cli;

import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.StoreRefusedException;
import dev.rollcall.store.StoreUnavailableException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a store is unavailable. All commands report an outage through this interface. */
public interface StoreDiagnosis extends AutoCloseable {
  /** For a store that has nothing to add to its exceptions. */
  StoreDiagnosis NONE = List::of;

  /** The part of a command that uses the store. */
  interface Work<T, X extends Exception> {
    T run() throws X;
  }

  /** Returns lines that say what is known about the store now, and what to do next. Never throws. */
  List<String> findings();

  /** Records that the store has worked, so that no later finding advises creating a database. */
  default void storeAnswered() {}

  /**
   * Returns the message for an outage. A refusal names its own cause, so the findings would only mislead.
   *
   * @param advice appended to the store's own message
   */
  default String describe(Throwable outage, String advice) {
    String failure = outage.getMessage() + advice;
    if (outage instanceof StoreRefusedException) {
      return "the store refuses the request: " + failure + System.lineSeparator() + "  " + remedy(failure);
    }
    return Stream.concat(Stream.of("the store cannot be reached: " + failure), findings().stream())
        .collect(Collectors.joining(System.lineSeparator() + "  "));
  }

  /** A lock, FoundationDB's error 1038, often needs no repair, and removing it can harm a restore or a standby. */
  private static String remedy(String refusal) {
    if (refusal.contains("(1038)")) {
      return "The store answers, but is locked. If a restore is running, stop every node and observer, and follow "
          + "\"Replacing or restoring the store\" in docs/recovery.md. If you leave them running, they reuse terms "
          + "and epochs. A standby is locked on purpose, and so is the former source after an fdbdr switch: "
          + "use the active database.";
    }
    return "The store answers, and this error is the cause. Remove that cause, or use another database.";
  }

  /**
   * Runs the work and returns its result.
   *
   * @param advice what an outage means for this command; appended to the store's own message
   * @throws BadInputException if the work fails, and it or its cleanup found the store unavailable
   */
  default <T, X extends Exception> T explaining(String advice, Work<T, X> work) throws X {
    try {
      return work.run();
    } catch (RuntimeException e) {
      Throwable outage = outages(e).findFirst().orElseThrow(() -> e);
      throw new BadInputException(describe(outage, advice));
    }
  }

  /**
   * Finds the outages among a failure's causes and suppressed exceptions. A future wraps an outage as its cause. If a
   * wait for members times out first, the outage appears only as the suppressed failure of the cleanup.
   */
  private static Stream<Throwable> outages(Throwable failure) {
    if (failure instanceof StoreUnavailableException || failure instanceof OutcomeUnknownException) {
      return Stream.of(failure);
    }
    return Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
        .flatMap(StoreDiagnosis::outages);
  }

  @Override
  default void close() {}
}
