package dev.rollcall;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;

class TestOutputTest {
  @TempDir
  private Path directory;

  @Test
  void a_passing_class_prints_only_the_lines_that_it_shows() {
    assertThat(consoleOf(true, TestExecutionResult.successful()).lines()).containsExactly("not run", "afterwards");
    assertThat(directory.resolve("Some-engine-output.txt")).hasContent("seed 7\nsample 3");
  }

  @Test
  void a_failing_class_prints_all_of_its_output() {
    assertThat(consoleOf(true, TestExecutionResult.failed(new AssertionError())).lines())
        .containsSubsequence("not run", "Output of Some, which failed:", "seed 7", "sample 3", "afterwards");
  }

  @Test
  void nothing_is_redirected_unless_the_run_is_quiet() {
    assertThat(consoleOf(false, TestExecutionResult.successful()).lines())
        .containsExactly("seed 7", "sample 3", "not run", "afterwards");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void the_copy_in_the_engine_is_identical() {
    Path source = Path.of("test/java/dev/rollcall/TestOutput.java");
    assertThat(Path.of("../conformance/engine/src").resolve(source)).hasSameTextualContentAs(source);
  }

  /** Reports a class with one test to the listener, and returns what reaches the console. */
  private String consoleOf(boolean isQuiet, TestExecutionResult result) {
    TestOutput.Listener listener = new TestOutput.Listener(isQuiet, directory);
    TestIdentifier type = identifier("Some", ClassSource.from("Some"));
    TestIdentifier method = identifier("test", MethodSource.from("Some", "test"));
    ByteArrayOutputStream console = new ByteArrayOutputStream();
    PrintStream out = System.out;
    PrintStream err = System.err;
    try {
      System.setOut(new PrintStream(console, true, UTF_8));
      System.setErr(System.out);
      listener.executionStarted(type);
      PrintStream retained = System.out;
      System.out.println("seed 7");
      listener.executionStarted(method);
      System.err.println("sample 3");
      TestOutput.show("not run");
      listener.executionFinished(method, result);
      listener.executionFinished(type, TestExecutionResult.successful());
      retained.println("afterwards");
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    return console.toString(UTF_8);
  }

  private static TestIdentifier identifier(String name, TestSource source) {
    UniqueId id = UniqueId.forEngine("engine").append("name", name);
    return TestIdentifier.from(new AbstractTestDescriptor(id, name, source) {
      @Override
      public Type getType() {
        return source instanceof ClassSource ? Type.CONTAINER : Type.TEST;
      }
    });
  }
}
