package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Distributed.ClusterListener;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Manages the local worker processes of a distributed run. Each exits when its standard input closes, so none outlives
 * this process, even after a crash. Thread-safe.
 */
public final class LocalWorkers implements AutoCloseable {
  private static final long GRACE_SECONDS = 5;

  private record WorkerProcess(Process process, Path log) {}

  private final DistributedRun run;
  private final List<WorkerProcess> workers = new ArrayList<>();

  LocalWorkers(DistributedRun run) {
    this.run = run;
  }

  public synchronized void start(int port) {
    try {
      for (int i = 0; i < run.localWorkers(); i++) {
        Path log = Files.createTempFile("rollcall-worker", ".log");
        log.toFile().deleteOnExit();
        Process process = new ProcessBuilder(command(port))
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        workers.add(new WorkerProcess(process, log));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start a worker on this machine", e);
    }
  }

  private List<String> command(int port) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx" + run.localHeap(), "-XX:+UseSerialGC"));
    TlcJar.selected().ifPresent(jar -> command.add("-D" + TlcJar.PROPERTY + "=" + jar));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), LocalWorkerMain.class.getName(),
        run.host(), String.valueOf(port), String.valueOf(run.patience().toMillis())));
    return command;
  }

  /** Returns the exit code and last output line of a worker that has exited, or empty if all are running. */
  public synchronized Optional<String> failure() {
    return workers.stream().filter(worker -> !worker.process.isAlive()).findFirst()
        .map(worker -> "a worker process on this machine ended with exit code " + worker.process.exitValue() + ": "
            + lastLine(worker.log));
  }

  public synchronized boolean isAlive() {
    return workers.stream().anyMatch(worker -> worker.process.isAlive());
  }

  private static String lastLine(Path log) {
    try {
      List<String> lines = Files.readAllLines(log).stream().filter(line -> !line.isBlank()).toList();
      return lines.isEmpty() ? "it printed no output" : lines.getLast();
    } catch (IOException | UncheckedIOException e) {
      return "its output cannot be read";
    }
  }

  /** Gives the workers a grace period to exit, and then kills them. */
  @Override
  public synchronized void close() {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(GRACE_SECONDS);
    for (WorkerProcess worker : workers) {
      try {
        if (!worker.process.waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          worker.process.destroyForcibly().waitFor();
        }
      } catch (InterruptedException e) {
        worker.process.destroyForcibly();
        Thread.currentThread().interrupt();
      }
      // If the deletion fails, the worker's log file is deleted when the JVM exits.
      worker.log.toFile().delete();
    }
  }

  /** The entry point of a local worker. Its arguments are the server's host, port, and timeout in milliseconds. */
  static final class LocalWorkerMain {
    private static final long GRACE_MILLIS = 3000;

    private LocalWorkerMain() {}

    public static void main(String[] args) {
      AtomicBoolean orphaned = new AtomicBoolean();
      endWithParent(orphaned);
      try {
        Distributed.work(new WorkerRun(args[0], Integer.parseInt(args[1]), 1, Optional.of(args[0]), 0,
            Duration.ofMillis(Long.parseLong(args[2])), orphaned::get, ClusterListener.SILENT));
        System.exit(0);
      } catch (RuntimeException e) {
        System.out.println(e instanceof ClusterException ? e.getMessage() : e.toString());
        System.exit(2);
      }
    }

    /** Halts this JVM when standard input closes, which happens only when the parent process exits. */
    private static void endWithParent(AtomicBoolean orphaned) {
      Thread watch = new Thread(() -> {
        try {
          System.in.transferTo(OutputStream.nullOutputStream());
          orphaned.set(true);
          // Give the worker time to delete its temporary files.
          Thread.sleep(GRACE_MILLIS);
        } catch (IOException | InterruptedException e) {
          // Treat a failed read as the exit of the parent process.
        }
        Runtime.getRuntime().halt(2);
      }, "end-with-parent");
      watch.setDaemon(true);
      watch.start();
    }
  }
}
