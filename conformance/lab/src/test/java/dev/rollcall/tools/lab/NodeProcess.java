package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.Rollcall;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A child process that runs {@code rollcall node}, and its output so far. Thread-safe. */
final class NodeProcess implements AutoCloseable {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final String node;
  private final Process process;
  private final Thread reader;
  private final List<String> lines = new ArrayList<>();

  NodeProcess(String node, List<String> options) {
    this(node, List.of(Rollcall.class.getName()), options);
  }

  /** @param main the main class, followed by any arguments that precede the command */
  NodeProcess(String node, List<String> main, List<String> options) {
    this.node = node;
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-Xmx128m",
        "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp",
        System.getProperty("java.class.path")));
    command.addAll(main);
    command.addAll(List.of("node", "--id", node, "--address", "host-of-" + node + ":1"));
    command.addAll(options);
    try {
      this.process = TestProcesses.builder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.reader = new Thread(this::read, "output of " + node);
    reader.start();
  }

  private void read() {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        addLine(line);
      }
    } catch (IOException e) {
      // Killing the process closes the stream; unread output is lost.
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void addLine(String line) {
    lines.add(line);
    notifyAll();
  }

  /** Waits until the process has printed a line that contains the text. */
  synchronized void awaitLine(String part) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (lines.stream().noneMatch(line -> line.contains(part))) {
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      assertThat(left).as("%s prints '%s'; so far it said %s", node, part, lines).isPositive();
      wait(left);
    }
  }

  /** Sends SIGKILL and waits for the process to exit. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Suspends the process with SIGSTOP until {@link #resume} is called. */
  void pause() throws IOException, InterruptedException {
    signal("-STOP");
  }

  void resume() throws IOException, InterruptedException {
    signal("-CONT");
  }

  private void signal(String name) throws IOException, InterruptedException {
    assertThat(TestProcesses.builder("sh", "-c", "kill " + name + " " + process.pid()).start().waitFor()).isZero();
  }

  /** Sends SIGTERM. Unlike {@link Process#destroy}, this leaves the output stream open. */
  void terminate() {
    process.toHandle().destroy();
  }

  /** Waits for the process to exit, and returns its exit code. */
  int await() throws InterruptedException {
    assertThat(process.waitFor(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)).as("%s ends", node).isTrue();
    reader.join();
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
