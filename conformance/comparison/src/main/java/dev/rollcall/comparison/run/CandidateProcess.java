package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Candidate;
import dev.rollcall.comparison.candidate.Event;
import dev.rollcall.comparison.candidate.Event.Kind;
import dev.rollcall.comparison.candidate.Instruction;
import dev.rollcall.comparison.server.Processes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The harness's handle of a running {@link Candidate}. */
final class CandidateProcess {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  final String id;
  private final Processes processes;
  private final Process process;
  private final Path log;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private final Thread reader;

  CandidateProcess(String id, Processes processes, List<String> command, Path log, EventLog events) throws IOException {
    this.id = id;
    this.processes = processes;
    this.log = log;
    process = processes.startPiped(command, log);
    reader = new Thread(() -> read(events));
    reader.setDaemon(true);
    reader.start();
  }

  private void read(EventLog events) {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        Event.parse(line).ifPresent(event -> {
          events.add(event);
          if (event.kind() == Kind.READY) {
            ready.complete(true);
          }
        });
      }
    } catch (IOException e) {
      // The run has been stopped, which closes the stream.
    } finally {
      ready.complete(false);
    }
  }

  void awaitReady() throws IOException {
    if (!ready.completeOnTimeout(false, START_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join()) {
      throw new IOException("a candidate did not start; see " + log);
    }
    if (!process.isAlive()) {
      throw new IOException("a candidate exited unexpectedly with " + process.exitValue() + "; see " + log);
    }
  }

  void send(Instruction instruction) throws IOException {
    process.getOutputStream().write((instruction.name() + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
  }

  /** Sends a signal that Java has no method for, with the shell's built-in {@code kill}. */
  void signal(String name) throws IOException, InterruptedException {
    processes.run("sh", "-c", "kill -" + name + " " + process.pid());
  }

  /** Sends SIGKILL, and returns when all output has been read. */
  void kill() throws InterruptedException {
    process.toHandle().destroyForcibly(); // Unlike Process.destroyForcibly, this leaves the output open.
    reader.join();
  }

  void awaitExit(Duration timeout) throws InterruptedException, TimeoutException {
    if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
      throw new TimeoutException("a candidate did not exit after its graceful shutdown; see " + log);
    }
  }

  Duration cpuTime() throws IOException {
    return Processes.cpuTime(process);
  }
}
