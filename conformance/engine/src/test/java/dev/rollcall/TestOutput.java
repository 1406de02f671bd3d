package dev.rollcall;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Sends the output of each test class to a file, and prints that file if the class fails. Surefire's own redirection
 * would also hide the seeds and samples of failures, and the lines on what was not run.
 *
 * <p>The engine depends on no other module, so it has a copy of this file. {@code TestOutputTest} compares the two.
 */
public final class TestOutput {
  private TestOutput() {}

  /** Prints a line to the console, even if the test passes. */
  public static void show(String line) {
    (System.out instanceof Redirection redirection ? redirection.console : System.out).println(line);
  }

  /** Registered as a service, and active if {@code tests.redirect} is set. A JVM must run one class at a time. */
  public static final class Listener implements TestExecutionListener {
    private final boolean isQuiet;
    private final Path directory;
    private Redirection current;
    private boolean hasFailed;

    public Listener() {
      this(Boolean.getBoolean("tests.redirect"), Path.of("target", "surefire-reports"));
    }

    Listener(boolean isQuiet, Path directory) {
      this.isQuiet = isQuiet;
      this.directory = directory;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
      if (isQuiet && current == null && test.getSource().orElse(null) instanceof ClassSource source) {
        // A class with both tests and properties runs once in each engine.
        String engine = test.getUniqueIdObject().getEngineId().orElseThrow();
        current = new Redirection(test, directory.resolve(source.getClassName() + "-" + engine + "-output.txt"));
        hasFailed = false;
        System.setOut(current);
        System.setErr(current);
      }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      hasFailed |= result.getStatus() == TestExecutionResult.Status.FAILED;
      if (current != null && current.owner.equals(test)) {
        Redirection ended = current;
        current = null;
        ended.end(hasFailed);
      }
    }
  }

  private static final class Redirection extends PrintStream {
    private final PrintStream console = System.out;
    private final PrintStream errors = System.err;
    private final TestIdentifier owner;
    private final Path file;

    Redirection(TestIdentifier owner, Path file) {
      super(open(file), true, UTF_8);
      this.owner = owner;
      this.file = file;
    }

    private static OutputStream open(Path file) {
      try {
        Files.createDirectories(file.getParent());
        return new FileOutputStream(file.toFile()); // Unlike a channel, it survives an interrupt.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    synchronized void end(boolean hasFailed) {
      System.setOut(console);
      System.setErr(errors);
      OutputStream written = out;
      out = console; // A logger may keep this stream, and its later lines must not be lost.
      try {
        written.close();
        if (Files.size(file) == 0) {
          Files.delete(file);
        } else if (hasFailed) {
          console.printf("Output of %s, which failed:%n%s%n", owner.getLegacyReportingName(),
              new String(Files.readAllBytes(file), UTF_8));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
