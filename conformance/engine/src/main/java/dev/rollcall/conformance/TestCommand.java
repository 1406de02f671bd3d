package dev.rollcall.conformance;

import java.lang.StackWalker.StackFrame;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the command line that runs one test method again.
 *
 * @param test {@code Class#method}; empty if the check runs outside a test
 */
record TestCommand(Optional<String> test) {
  /** Annotations are matched by name, because the engine does not depend on a test framework. */
  private static final Set<String> TESTS = Set.of("Test", "TestFactory", "ParameterizedTest", "RepeatedTest");

  /** Finds the test method on this thread's stack. */
  static TestCommand ofCaller() {
    return new TestCommand(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames -> frames.filter(TestCommand::isTest).findFirst())
        .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "#" + frame.getMethodName()));
  }

  private static boolean isTest(StackFrame frame) {
    try {
      return Arrays.stream(frame.getDeclaringClass().getDeclaredMethods())
          .filter(method -> method.getName().equals(frame.getMethodName()))
          .flatMap(method -> Arrays.stream(method.getAnnotations()))
          .anyMatch(annotation -> TESTS.contains(annotation.annotationType().getSimpleName()));
    } catch (NoClassDefFoundError e) {
      // Reflection fails if another method of that class refers to an optional dependency that is missing.
      return false;
    }
  }

  String alone() {
    return test.map(name -> "mvn test -Dtest=" + quoted(name)).orElse("run the same program again");
  }

  String with(String property, String value) {
    return alone() + (test.isPresent() ? " -D" : ", with the Java option -D") + property + "=" + quoted(value);
  }

  private static String quoted(String word) {
    return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
