package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.server.DelayProxy;
import dev.rollcall.comparison.server.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.apache.commons.io.file.PathUtils;

/** The directory and the child processes of a run. Closing it kills the processes and deletes the stores' data. */
public final class Workspace implements AutoCloseable {
  final Processes processes = new Processes();
  final DelayProxy proxy = new DelayProxy();
  private final Path directory;
  private volatile boolean closed;

  private Workspace(Path directory) {
    this.directory = directory;
  }

  /** Creates a new directory below the given one. */
  public static Workspace create(Path parent) throws IOException {
    String time = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).format(LocalDateTime.now(ZoneOffset.UTC));
    Path directory =
        Files.createDirectories(parent.toAbsolutePath()).resolve(time + "-" + ProcessHandle.current().pid());
    return new Workspace(Files.createDirectory(directory));
  }

  public Path directory() {
    return directory;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Returns a directory that is deleted when the run ends. */
  Path data(Peer peer) throws IOException {
    return Files.createDirectories(directory.resolve("data").resolve(peer.toString()));
  }

  Path log(Peer peer, String process) throws IOException {
    return Files.createDirectories(directory.resolve("logs")).resolve(peer + "-" + process + ".log");
  }

  /** Stops the processes and deletes their data. May be called more than once, and from a shutdown hook. */
  @Override
  public synchronized void close() {
    closed = true;
    processes.close();
    proxy.close();
    Path data = directory.resolve("data");
    if (Files.exists(data)) {
      try {
        PathUtils.deleteDirectory(data);
      } catch (IOException e) {
        System.err.println("Cannot delete " + data + ": " + e);
      }
    }
  }
}
