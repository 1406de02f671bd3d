package dev.rollcall.tools.conflicts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The code of the implementation that is calling the store when this object is created. */
public final class CallSite {
  private static final int MAX_METHODS = 5;
  private static final List<String> OMITTED =
      List.of("java.", "dev.rollcall.store.", "dev.rollcall.tools.", "dev.rollcall.conformance.");

  /** Decoding a stack trace costs far more than capturing it, so that is left to {@link #toString}. */
  private final Throwable stack = new Throwable();

  /** Returns the calling methods with their lines, innermost first. */
  @Override
  public String toString() {
    Map<String, String> byMethod = new LinkedHashMap<>();
    for (StackTraceElement frame : stack.getStackTrace()) {
      if (byMethod.size() < MAX_METHODS && OMITTED.stream().noneMatch(frame.getClassName()::startsWith)) {
        // A lambda counts as a part of the method that contains it.
        String method = frame.getMethodName().replaceFirst("lambda\\$(.+)\\$\\d+", "$1").replace("<init>", "new");
        byMethod.putIfAbsent(frame.getClassName() + "." + method,
            method + " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")");
      }
    }
    return String.join(", from ", byMethod.values());
  }
}
