package dev.rollcall;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Prepares the child processes of tests, so that they behave alike in a shell, in an IDE and in CI. */
public final class TestProcesses {
  /** The variables that locate programs, files and the FoundationDB under test, and the encoding of file names. */
  private static final Pattern INHERITED = Pattern.compile("(?i)PATH|HOME|TMPDIR|TMP|SystemRoot|(DY)?LD_LIBRARY_PATH"
      + "|(CARGO|RUSTUP)_HOME|PYENV_ROOT|FDB_.+|LANG|LC_ALL|LC_CTYPE");

  private TestProcesses() {}

  public static ProcessBuilder builder(String... command) {
    return builder(List.of(command));
  }

  /** Returns a builder without the caller's other variables. Its {@code JAVA_HOME} is the JDK that runs the test. */
  public static ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command));
    builder.environment().keySet().removeIf(name -> !INHERITED.matcher(name).matches());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return builder;
  }

  /** Reports the calling test as not run unless this optional program is on the path. */
  public static void assumeInstalled(String tool) throws InterruptedException {
    boolean isInstalled;
    try {
      isInstalled =
          builder(tool, "--version").redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start().waitFor() == 0;
    } catch (IOException e) {
      isInstalled = false;
    }
    if (!isInstalled) {
      TestOutput.show("A test is not run: the path has no working " + tool);
    }
    assumeTrue(isInstalled, "not run: there is no " + tool);
  }
}
