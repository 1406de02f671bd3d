package dev.rollcall.tools.conflicts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The code of the implementation that is calling the store when this object is created. */
public final class CallSite {
  private static final int MAX_METHODS = 5;
  private static final List<String> OMITTED =
      List.of("java.", "dev.rollcall.store.", "dev.rollcall.tools.", "dev.rollcall.conformance.");
  private static final StackWalker WALKER = StackWalker.getInstance();

  /** Decoding a stack trace costs far more than capturing it, so that is left to the methods that need it. */
  private final Throwable stack = new Throwable();

  /**
   * Returns whether this thread is in a method that the class itself declares. Costs less than {@link #isIn}. Both
   * compare names, because the previous release has its own class loader.
   */
  public static boolean isCalledFrom(Class<?> type) {
    return WALKER.walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(type.getName())));
  }

  /** Returns whether the class declares one of the calling methods. */
  boolean isIn(Class<?> type) {
    return Stream.of(stack.getStackTrace()).anyMatch(frame -> frame.getClassName().equals(type.getName()));
  }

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
