package dev.rollcall.tools.cli;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The signals by which a process is asked to end: SIGTERM, and SIGINT, which is Ctrl-C. */
@FunctionalInterface
public interface Signals {
  /** The signals to this process. A shutdown hook would not do: it hears nothing of a second signal. */
  Signals REAL = heard -> {
    for (String name : List.of("TERM", "INT")) {
      if (org.jline.utils.Signals.register(name, heard) == null) {
        throw new BadInputException("SIG" + name + " cannot be handled here, which may be what java -Xrs does");
      }
    }
  };

  /** Calls {@code heard} at each of them from now on, on another thread, instead of ending the process. */
  void listen(Runnable heard);

  /**
   * Interrupts this thread at the first of them: a command that would go on forever ends in order, with its own exit code.
   * If it has not ended 5 seconds later, or at the second signal, the process ends with 130.
   */
  default void interruptThisThread() {
    Thread command = Thread.currentThread();
    AtomicBoolean asked = new AtomicBoolean();
    listen(() -> {
      if (!asked.getAndSet(true)) {
        command.interrupt();
        CommandClock.REAL.pause(Duration.ofSeconds(5));
      }
      Runtime.getRuntime().halt(130);
    });
  }
}
