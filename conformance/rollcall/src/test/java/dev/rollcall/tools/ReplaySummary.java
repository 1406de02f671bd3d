package dev.rollcall.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;

/** Captures the line in which the engine counts the states and traces that generated tests have replayed. */
final class ReplaySummary {
  private String line;
  private int started;
  private int passed;

  DynamicTest observe(DynamicTest test) {
    return DynamicTest.dynamicTest(test.getDisplayName(), () -> {
      PrintStream before = System.out;
      ByteArrayOutputStream printed = new ByteArrayOutputStream();
      started++;
      try {
        System.setOut(new PrintStream(printed, true, UTF_8));
        test.getExecutable().execute();
        passed++;
      } finally {
        System.setOut(before);
        printed.toString(UTF_8).lines().forEach(this::captureOrPrint);
      }
    });
  }

  /** Returns the line, or empty if no test ran or some test did not pass. */
  Optional<String> line() {
    if (started == 0 || passed < started) {
      return Optional.empty();
    }
    if (line == null) {
      throw new AssertionError("the engine printed no summary: some action was never taken, or the line has changed");
    }
    return Optional.of(line);
  }

  private void captureOrPrint(String printed) {
    if (printed.matches("\\w+ conforms: [\\d,]+ states .* [\\d,]+ traces")) {
      line = printed;
    } else {
      System.out.println(printed);
    }
  }
}
