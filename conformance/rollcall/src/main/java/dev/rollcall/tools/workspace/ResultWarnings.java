package dev.rollcall.tools.workspace;

import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcMessages;
import java.util.function.Consumer;

/**
 * Holds back the warnings about one model, and prints them below its result when it is closed. They qualify that result,
 * so they go to standard output with it. What the specification prints is shown at once. Thread-safe.
 */
public final class ResultWarnings implements Consumer<TlcMessage>, AutoCloseable {
  private final TlcMessages warnings = new TlcMessages();
  private final Consumer<TlcMessage> output = Workspace.messagePrinter();

  @Override
  public void accept(TlcMessage message) {
    (message.kind() == TlcMessage.Kind.WARNING ? warnings : output).accept(message);
  }

  @Override
  public void close() {
    warnings.all().forEach(warning -> System.out.println("     " + warning));
  }

  /** Prints the messages of a run that has ended. */
  public static void print(Iterable<TlcMessage> messages) {
    try (ResultWarnings printer = new ResultWarnings()) {
      messages.forEach(printer);
    }
  }
}
