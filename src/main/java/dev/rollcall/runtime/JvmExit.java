package dev.rollcall.runtime;

import java.util.stream.Stream;

/** Recognizes the threads that wait in {@code System.exit} for the shutdown hooks, and so never return. */
final class JvmExit {
  private JvmExit() {}

  static boolean blocks(Thread thread) {
    // A stack trace is expensive, so test for the shutdown first.
    return isShuttingDown() && Stream.of(thread.getStackTrace()).anyMatch(
        frame -> frame.getClassName().equals(Runtime.class.getName()) && frame.getMethodName().equals("exit"));
  }

  /** The JDK reveals a shutdown only by refusing to change the hooks. A running thread is no pending hook. */
  private static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
  }
}
