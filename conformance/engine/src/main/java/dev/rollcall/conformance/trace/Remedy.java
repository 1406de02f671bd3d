package dev.rollcall.conformance.trace;

/**
 * Internal: chooses the wording of a remedy. The command line names its options and the protocol of a child process,
 * and the Java API names its methods and annotations. The choice is static, because it describes this process.
 */
public final class Remedy {
  private static volatile boolean isCommandLine;

  private Remedy() {}

  public static void useCommandLine() {
    isCommandLine = true;
  }

  public static String of(String onCommandLine, String inJava) {
    return isCommandLine ? onCommandLine : inJava;
  }
}
