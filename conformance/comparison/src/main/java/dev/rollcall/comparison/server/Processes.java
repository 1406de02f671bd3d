package dev.rollcall.comparison.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts every child process of a run, and kills those that remain when it is closed. Thread-safe. */
public final class Processes implements AutoCloseable {
  private static final long COMMAND_TIMEOUT_SECONDS = 60;

  private final List<Process> children = new ArrayList<>();
  private boolean closed;

  /** Returns the command for a JVM with the class path of this one. */
  public static List<String> java(List<String> options, String mainClass, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns the CPU time that a running process has used. */
  public static Duration cpuTime(Process process) throws IOException {
    return process.info().totalCpuDuration()
        .orElseThrow(() -> new IOException("cannot read the CPU time of process " + process.pid()));
  }

  /** Starts a process with both of its outputs in a log file. */
  Process startLogged(List<String> command, Path log) throws IOException {
    return start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
  }

  /** Starts a process whose standard output the caller reads. Its error output goes to a log file. */
  public Process startPiped(List<String> command, Path log) throws IOException {
    return start(new ProcessBuilder(command).redirectError(log.toFile()));
  }

  /** Runs a command to its end, and returns its output. Throws if it fails or takes more than a minute. */
  public String run(String... command) throws IOException, InterruptedException {
    Process process = start(new ProcessBuilder(command).redirectErrorStream(true));
    process.onExit().orTimeout(COMMAND_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .whenComplete((exited, timeout) -> process.toHandle().destroyForcibly());
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + " exited with " + process.exitValue() + ": " + output.strip());
    }
    return output;
  }

  private synchronized Process start(ProcessBuilder builder) throws IOException {
    if (closed) {
      throw new IOException("the run has been stopped");
    }
    // These environment variables could point a server or a client at the user's own cluster.
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || name.equals("FDB_CLUSTER_FILE"));
    children.removeIf(child -> !child.isAlive());
    Process process = builder.start();
    children.add(process);
    return process;
  }

  /** Sends SIGKILL, which also ends a paused process, and waits until all have exited. */
  @Override
  public synchronized void close() {
    closed = true;
    for (Process child : children) {
      child.descendants().forEach(ProcessHandle::destroyForcibly); // A program may be a wrapper script.
      child.destroyForcibly();
    }
    children.forEach(child -> child.onExit().join());
    children.clear();
  }
}
