package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rollcall.TestProcesses;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A private FoundationDB server process that a test can stop and restart without affecting other tests. It is either
 * a whole database, or one of three that replicate a database.
 */
public final class FdbServer implements AutoCloseable {
  private static final Duration READY = Duration.ofSeconds(60);

  private final Path binary;
  private final Path directory;
  private final String address;
  private Process process;

  /**
   * @param binary the fdbserver executable; fdbcli must be in the same directory or on the path
   * @param directory an empty directory for the server's files
   */
  public FdbServer(Path binary, Path directory) throws IOException, InterruptedException {
    this(binary, directory, freeAddresses(1), 0);
    configure("single memory");
  }

  private FdbServer(Path binary, Path directory, List<String> coordinators, int index) throws IOException {
    this.binary = binary;
    this.directory = Files.createDirectories(directory);
    this.address = coordinators.get(index);
    Files.writeString(clusterFile(), "test:test@" + String.join(",", coordinators) + "\n");
    start();
  }

  /** Starts a server, or skips the named test with a message if no fdbserver executable is found. */
  public static FdbServer orNotRun(String test, Path directory) throws IOException, InterruptedException {
    return new FdbServer(binaryOrNotRun(test), directory);
  }

  /** Like {@link #orNotRun}, but starts three servers whose database survives the loss of any one. */
  public static List<FdbServer> replicatedOrNotRun(String test, Path directory)
      throws IOException, InterruptedException {
    Path binary = binaryOrNotRun(test);
    List<String> coordinators = freeAddresses(3);
    List<FdbServer> servers = new ArrayList<>();
    for (int i = 0; i < coordinators.size(); i++) {
      servers.add(new FdbServer(binary, directory.resolve("server" + i), coordinators, i));
    }
    servers.get(0).configure("double ssd");
    return servers;
  }

  /** Keeps each port open until the next is chosen, so that they differ. */
  private static List<String> freeAddresses(int count) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<String> addresses = count == 1 ? new ArrayList<>() : freeAddresses(count - 1);
      addresses.add("127.0.0.1:" + free.getLocalPort());
      return addresses;
    }
  }

  private void configure(String mode) throws IOException, InterruptedException {
    boolean configured = false;
    for (long end = System.nanoTime() + READY.toNanos(); !configured;) {
      String answer = run(cli(), "-C", clusterFile().toString(), "--timeout", "10", "--exec", "configure new " + mode);
      // An attempt that timed out may have created the database.
      configured = answer.contains("Database created") || answer.contains("Database already exists");
      assertThat(configured || System.nanoTime() - end < 0).as("the server is configured, but: %s", answer).isTrue();
    }
  }

  private static Path binaryOrNotRun(String test) {
    Optional<Path> binary = binary();
    if (binary.isEmpty()) {
      FdbCluster.say(test + " not run: neither FDB_SERVER nor the path names an fdbserver to start and stop");
    }
    assumeTrue(binary.isPresent(), "not run: there is no fdbserver");
    return binary.get();
  }

  /** Locates the fdbserver executable through {@code FDB_SERVER}, or else on the path. */
  private static Optional<Path> binary() {
    String named = System.getenv("FDB_SERVER");
    return named != null ? Optional.of(Path.of(named)).filter(Files::isExecutable) : onPath("fdbserver");
  }

  private static Optional<Path> onPath(String name) {
    return Stream.concat(Arrays.stream(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
        .map(entry -> Path.of(entry, name)).filter(Files::isExecutable).findFirst();
  }

  private String cli() {
    Path beside = binary.resolveSibling("fdbcli");
    return Files.isExecutable(beside) ? beside.toString() : onPath("fdbcli").map(Path::toString).orElse("fdbcli");
  }

  public Path clusterFile() {
    return directory.resolve("fdb.cluster");
  }

  /** Starts the server with its existing data. */
  public void start() throws IOException {
    Path logs = Files.createDirectories(directory.resolve("logs"));
    List<String> command = List.of(binary.toString(), "-p", address, "-C", clusterFile().toString(),
        "-d", directory.resolve("data").toString(), "-L", logs.toString(),
        "--locality-machineid", address, "--locality-zoneid", address);
    process = TestProcesses.builder(command).redirectErrorStream(true)
        .redirectOutput(logs.resolve("output").toFile()).start();
    // Kill the server even if the test JVM exits before close() is called.
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Suspends the server with SIGSTOP. Its connections stay open but get no replies. */
  public void freeze() throws IOException, InterruptedException {
    run("kill", "-STOP", Long.toString(process.pid()));
  }

  /** Resumes the suspended server with SIGCONT. */
  public void thaw() throws IOException, InterruptedException {
    run("kill", "-CONT", Long.toString(process.pid()));
  }

  /** Returns what the server has printed since it started, including any failed assertions. */
  String output() throws IOException {
    return Files.readString(directory.resolve("logs/output"));
  }

  /** Kills the server. Committed data stays on disk. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process ran = TestProcesses.builder(command).redirectErrorStream(true).start();
    String output = new String(ran.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(ran.waitFor(30, TimeUnit.SECONDS)).as("%s ends", Arrays.toString(command)).isTrue();
    return output;
  }

  @Override
  public void close() {
    kill();
  }
}
