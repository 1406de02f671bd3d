package dev.rollcall.comparison.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A FoundationDB cluster of one process. */
public final class FdbServer implements Server {
  /** The storage engines, named as {@code fdbcli} names them. */
  public enum Engine {
    SSD, MEMORY;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Processes processes;
  private final String fdbcli;
  private final Path clusterFile;
  private final String version;

  private FdbServer(Processes processes, String fdbcli, Path clusterFile, String version) {
    this.processes = processes;
    this.fdbcli = fdbcli;
    this.clusterFile = clusterFile;
    this.version = version;
  }

  /** Starts a server, creates a database, and waits until it is available. */
  public static Server start(Processes processes, DelayProxy proxy, Programs programs, Path data, Path log,
      Engine engine) throws IOException, InterruptedException {
    String version = Loopback.find("\\(v([^)]+)\\)", processes.run(programs.fdbserver(), "--version"));
    int port = Loopback.freePort();
    // Make the server publish the proxy's address, because clients connect to the published address.
    String address = Loopback.HOST + ":" + proxy.route(port);
    Path clusterFile = Files.writeString(data.resolve("fdb.cluster"), "comparison:port" + port + "@" + address + "\n");
    Process process = processes.startLogged(List.of(programs.fdbserver(), "-C", clusterFile.toString(), "-p", address,
        "-l", Loopback.HOST + ":" + port, "-d", data.resolve("fdb").toString(), "-L", data.toString(),
        "--cache-memory", "512MiB"), log);
    FdbServer server = new FdbServer(processes, programs.fdbcli(), clusterFile,
        "FoundationDB " + version + " (" + engine + " engine)");
    Loopback.awaitReady(process, log, () -> server.createDatabase(engine));
    Loopback.awaitReady(process, log, () -> Loopback.find("(The database is available)", server.cli("status minimal")));
    return server;
  }

  private String createDatabase(Engine engine) throws IOException, InterruptedException {
    try {
      return cli("configure new single " + engine);
    } catch (IOException e) {
      // An earlier attempt may have succeeded although it timed out.
      String message = String.valueOf(e.getMessage());
      if (message.contains("already exists")) {
        return message;
      }
      throw e;
    }
  }

  @Override
  public String address() {
    return clusterFile.toString();
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public Counters counters() throws IOException, InterruptedException {
    String status = cli("status json");
    long sum = 0;
    // Sum several counters: "started" counts only read version requests, and so misses transactions that reuse a read
    // version.
    for (String name : List.of("started", "read_requests", "committed", "conflicted")) {
      sum += counter(status, name);
    }
    return new Counters(sum, counter(status, "committed"));
  }

  private static long counter(String status, String name) throws IOException {
    return Long.parseLong(Loopback.find("\"" + name + "\"\\s*:\\s*\\{\\s*\"counter\"\\s*:\\s*(\\d+)", status));
  }

  private String cli(String command) throws IOException, InterruptedException {
    return processes.run(fdbcli, "-C", clusterFile.toString(), "--timeout", "20", "--exec", command);
  }
}
