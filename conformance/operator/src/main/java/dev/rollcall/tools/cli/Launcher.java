package dev.rollcall.tools.cli;

/**
 * The main class that the launcher scripts start. It exits with code 2 after an uncaught error, because the JVM's
 * default, 1, would mean that a check found a violation. This class uses no library, so it loads even if a jar is
 * missing.
 */
public final class Launcher {
  private Launcher() {}

  public static void main(String[] args) {
    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
      try {
        report(failure);
      } finally {
        System.exit(Rollcall.BAD_INPUT);
      }
    });
    Rollcall.main(args);
  }

  private static void report(Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      System.err.println("error: out of memory (" + failure.getMessage() + "); set ROLLCALL_HEAP to a larger size");
    } else if (lacksClass(failure)) {
      System.err.println("error: a library is missing or damaged (" + failure + "); unpack the archive again, or in a "
          + "checkout delete conformance/lab/target/classpath");
    } else {
      System.err.println("error: this is a bug in rollcall, please report it:");
      failure.printStackTrace();
    }
  }

  private static boolean lacksClass(Throwable failure) {
    return failure instanceof ClassNotFoundException || (failure.getCause() != null && lacksClass(failure.getCause()));
  }
}
