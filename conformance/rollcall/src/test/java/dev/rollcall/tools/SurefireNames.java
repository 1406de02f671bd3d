package dev.rollcall.tools;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Makes Surefire report generated tests by name. It numbers those whose source is a method, as in {@code actions()[4]}.
 * The engine does not do this for every project, because the names must then be unique within the class.
 */
final class SurefireNames {
  private SurefireNames() {}

  static Stream<DynamicTest> named(Path source, Stream<DynamicTest> tests) {
    return tests.map(test -> DynamicTest.dynamicTest(test.getDisplayName(), source.toUri(), test.getExecutable()));
  }
}
