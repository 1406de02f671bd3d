package dev.rollcall.tools.conflicts;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The code of the implementation that is calling the store when this object is created. */
public final class CallSite {
  private static final int MAX_FRAMES = 5;
  private static final List<String> OMITTED =
      List.of("java.", "dev.rollcall.store.", "dev.rollcall.tools.", "dev.rollcall.conformance.");

  /** Decoding a stack trace costs far more than capturing it, so that is left to {@link #toString}. */
  private final Throwable stack = new Throwable();

  /** Returns the calling methods with their lines, innermost first. */
  @Override
  public String toString() {
    return Arrays.stream(stack.getStackTrace())
        .filter(frame -> OMITTED.stream().noneMatch(frame.getClassName()::startsWith)).limit(MAX_FRAMES)
        .map(CallSite::describe).collect(Collectors.joining(", from "));
  }

  private static String describe(StackTraceElement frame) {
    String method = frame.getMethodName().replaceFirst("lambda\\$(.+)\\$\\d+", "$1");
    return method + " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")";
  }
}
