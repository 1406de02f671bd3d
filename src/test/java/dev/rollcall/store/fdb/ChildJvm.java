package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Runs a test's main class in a child JVM and collects its output as it arrives. Thread-safe. */
public final class ChildJvm implements AutoCloseable {
  private static final int LINES_SHOWN = 20;
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  private final String name;
  private final Process process;
  private final Thread reader;
  private final List<String> lines = new ArrayList<>();

  private ChildJvm(String name, Process process) {
    this.name = name;
    this.process = process;
    this.reader = new Thread(this::read, "output of " + name);
    reader.start();
  }

  /** Runs {@code main} with the class path of the tests. */
  public static ChildJvm start(Class<?> main, String... args) {
    return start(main, Map.of(), args);
  }

  /** Runs {@code main} with the test class path and additional environment variables. */
  public static ChildJvm start(Class<?> main, Map<String, String> environment, String... args) {
    return start(main, CLASS_PATH, environment, args);
  }

  /** Runs {@code main} with the given class path and additional environment variables. */
  static ChildJvm start(Class<?> main, String classPath, Map<String, String> environment, String... args) {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-Xmx128m",
        "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp", classPath,
        main.getName()));
    command.addAll(List.of(args));
    ProcessBuilder builder = TestProcesses.builder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    try {
      return new ChildJvm(main.getSimpleName(), builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the test class path without the entries that contain {@code text}. At least one entry must match. */
  static String classPathWithout(String text) {
    List<String> entries = Arrays.asList(CLASS_PATH.split(System.getProperty("path.separator")));
    List<String> kept = entries.stream().filter(entry -> !entry.contains(text)).toList();
    assertThat(kept).as("what is left of %s", entries).hasSizeLessThan(entries.size());
    return kept.stream().collect(Collectors.joining(System.getProperty("path.separator")));
  }

  private void read() {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        synchronized (lines) {
          lines.add(line);
        }
      }
    } catch (IOException e) {
      // The process was killed, so its remaining output is lost.
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the lines that the process has printed so far. */
  public List<String> output() {
    synchronized (lines) {
      return List.copyOf(lines);
    }
  }

  /** Returns the last line of output so far, or an empty string. */
  public String lastLine() {
    synchronized (lines) {
      return lines.isEmpty() ? "" : lines.getLast();
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for the process to exit with status 0, and returns its output. */
  public List<String> finish() throws InterruptedException {
    assertThat(process.waitFor(120, TimeUnit.SECONDS)).as("%s exits; output so far: %s", name, end()).isTrue();
    reader.join();
    assertThat(process.exitValue()).as("%s succeeds; last output: %s", name, end()).isZero();
    return output();
  }

  private List<String> end() {
    List<String> all = output();
    return all.subList(Math.max(0, all.size() - LINES_SHOWN), all.size());
  }

  /** Waits until the process has printed this line. */
  public void await(String line) {
    Awaitility.await(name + " prints '" + line + "'").timeoutMessage(() -> "Output: " + end())
        .until(() -> !reader.isAlive() || output().contains(line));
    assertThat(output()).as("output of %s", name).contains(line);
  }

  /** Closes the standard input of the process. */
  public void closeInput() throws IOException {
    process.getOutputStream().close();
  }

  /** Suspends the process with SIGSTOP. */
  public void freeze() throws IOException, InterruptedException {
    signal("-STOP");
  }

  /** Resumes the suspended process with SIGCONT. */
  public void thaw() throws IOException, InterruptedException {
    signal("-CONT");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    assertThat(TestProcesses.builder("kill", signal, Long.toString(process.pid())).start().waitFor()).isZero();
  }

  /** Sends SIGTERM, waits for the process to exit, and returns its output. */
  public List<String> terminate() throws InterruptedException {
    // Use the ProcessHandle, because Process.destroy would also close the stream with the child's output.
    assertThat(process.toHandle().destroy()).isTrue();
    assertThat(process.waitFor(120, TimeUnit.SECONDS)).as("%s exits; output so far: %s", name, end()).isTrue();
    reader.join();
    return output();
  }

  /** Sends SIGKILL, waits for the process to exit, and returns its output. */
  public List<String> kill() throws InterruptedException {
    // Use the ProcessHandle, as in terminate(), so that no output is lost.
    process.toHandle().destroyForcibly();
    process.waitFor();
    reader.join();
    return output();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
