package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Candidate;
import dev.rollcall.comparison.candidate.Event;
import dev.rollcall.comparison.candidate.Event.Kind;
import dev.rollcall.comparison.candidate.Instruction;
import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.lock.LockTrial;
import dev.rollcall.comparison.result.JsonReport;
import dev.rollcall.comparison.result.LockOutcome;
import dev.rollcall.comparison.result.PeerResult;
import dev.rollcall.comparison.server.EtcdServer;
import dev.rollcall.comparison.server.FdbServer;
import dev.rollcall.comparison.server.Processes;
import dev.rollcall.comparison.server.Server;
import dev.rollcall.comparison.server.ZooKeeperServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;

/** The storage server and the five candidate processes of one product. For use by one thread at a time. */
final class Team {
  static final int SIZE = 5;
  private static final Duration SINGLE_WRITER = Duration.ofMillis(500);

  final Peer peer;
  final Server server;
  final EventLog events = new EventLog();
  final Duration lease;
  private final Workspace workspace;
  private final Path classArchive;
  private final SplittableRandom random;
  private final Map<String, CandidateProcess> candidates = new LinkedHashMap<>();
  private final Map<Duration, PeerResult> results = new LinkedHashMap<>();
  private int started;

  /** Starts the store, but no candidate. */
  Team(Peer peer, Plan plan, Workspace workspace) throws IOException, InterruptedException {
    this.peer = peer;
    this.workspace = workspace;
    lease = plan.lease();
    random = new SplittableRandom(31 * plan.seed() + peer.toString().hashCode());
    Path data = workspace.data(peer);
    Path log = workspace.log(peer, "server");
    classArchive = data.resolve("classes.jsa");
    server = switch (peer) {
      case CURATOR -> ZooKeeperServer.start(workspace.processes, workspace.proxy, data, log, lease);
      case ETCD -> EtcdServer.start(workspace.processes, workspace.proxy, plan.programs(), data, log);
      case ROLLCALL, ELECTION, LEASE ->
          FdbServer.start(workspace.processes, workspace.proxy, plan.programs(), data, log, plan.engine());
    };
  }

  PeerResult result(Duration roundTrip) {
    return results.computeIfAbsent(roundTrip, _ -> new PeerResult(peer, server.version()));
  }

  /** Returns a generous timeout for an event that takes about one lease duration on an unloaded machine. */
  Duration timeout() {
    return lease.multipliedBy(5).plusSeconds(30);
  }

  /**
   * Runs one candidate JVM to create a class data sharing archive, which roughly halves the CPU time that later JVMs
   * need to start.
   */
  void archiveClasses() throws IOException, InterruptedException, TimeoutException {
    CandidateProcess first = launch("-XX:ArchiveClassesAtExit=" + classArchive);
    first.awaitReady();
    instruct(Instruction.WRITE_AND_REPORT);
    awaitSingleWriter();
    first.send(Instruction.LEAVE);
    first.awaitExit(Duration.ofMinutes(3));
    remove(first);
  }

  /** Starts the missing candidates, each with a new id, and waits until they campaign. */
  void replenish() throws IOException {
    while (candidates.size() < SIZE) {
      launch("-XX:SharedArchiveFile=" + classArchive);
    }
    for (CandidateProcess candidate : candidates.values()) {
      candidate.awaitReady();
    }
  }

  private CandidateProcess launch(String archiveOption) throws IOException {
    started++;
    String id = "n" + started;
    List<String> command = Processes.java(jvmOptions(archiveOption, "-Xmx64m"), Candidate.class.getName(), peer.name(),
        id, server.address(), Long.toString(lease.toSeconds()));
    CandidateProcess candidate =
        new CandidateProcess(id, workspace.processes, command, workspace.log(peer, id), events);
    candidates.put(id, candidate);
    return candidate;
  }

  private List<String> jvmOptions(String archive, String heap) throws IOException {
    return List.of(archive, heap, "-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=" + System.getProperty("sun.misc.unsafe.memory.access", "allow"),
        // Use a temporary directory that the run deletes: a killed JVM leaves its unpacked native libraries behind.
        "-Djava.io.tmpdir=" + workspace.data(peer), "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
  }

  /** Runs a {@link LockTrial} in a child process and returns its result. */
  LockOutcome measureLocks(Duration roundTrip) throws IOException, InterruptedException {
    Path log = workspace.log(peer, "locks-" + roundTrip.toMillis() + "ms");
    Process process = workspace.processes.startPiped(Processes.java(jvmOptions("-Xshare:auto", "-Xmx256m"),
        LockTrial.class.getName(), peer.name(), server.address(), Long.toString(lease.toSeconds())), log);
    long seconds = roundTrip.multipliedBy(300).plusMinutes(2).toSeconds();
    if (!process.waitFor(seconds, TimeUnit.SECONDS) || process.exitValue() != 0) {
      String problem = process.isAlive() ? "did not finish within " + seconds + " s" : "failed";
      process.destroyForcibly();
      throw new IOException("the clients " + problem + "; see " + log);
    }
    try {
      return JsonReport.JSON.readValue(process.getInputStream(), LockOutcome.class);
    } catch (JacksonException e) {
      throw new IOException("the clients' result cannot be read: " + e.getOriginalMessage() + "; see " + log, e);
    }
  }

  void instruct(Instruction instruction) throws IOException {
    for (CandidateProcess candidate : candidates.values()) {
      candidate.send(instruction);
    }
  }

  /** Starts a workload, waits for a random fraction of the lease renewal period, and returns the leader. */
  CandidateProcess awaitLeader(Instruction workload) throws IOException, InterruptedException, TimeoutException {
    instruct(workload);
    Thread.sleep(random.nextLong(lease.toMillis() / 3));
    return awaitSingleWriter();
  }

  /**
   * Like {@link #awaitLeader}, but tells the current leader to stop writing, because in ZooKeeper each write would
   * renew its session. The next leader still writes once it is elected.
   */
  CandidateProcess awaitIdleLeader() throws IOException, InterruptedException, TimeoutException {
    instruct(Instruction.WRITE);
    CandidateProcess leader = awaitSingleWriter();
    leader.send(Instruction.IDLE);
    // Wait a third of a lease for the last write to end. Then add a random delay of up to one ZooKeeper ping interval,
    // which is also a third of a lease.
    Thread.sleep(lease.toMillis() / 3 + random.nextLong(lease.toMillis() / 3));
    return leader;
  }

  /** Waits until exactly one candidate writes during a sampling period, and discards all earlier events. */
  private CandidateProcess awaitSingleWriter() throws InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + timeout().toNanos();
    while (System.nanoTime() - deadline < 0) {
      events.clear();
      Thread.sleep(SINGLE_WRITER.toMillis());
      List<String> writers = events.snapshot().stream().filter(event -> event.kind() == Kind.FENCED_WRITE)
          .map(Event::candidate).distinct().toList();
      CandidateProcess leader = writers.size() == 1 ? candidates.get(writers.get(0)) : null;
      if (leader != null) {
        return leader;
      }
    }
    throw new TimeoutException(peer + " had no single leader within " + timeout().toSeconds() + " s");
  }

  /** Kills a candidate, unless it has already exited. */
  void remove(CandidateProcess candidate) throws InterruptedException {
    candidate.kill();
    candidates.remove(candidate.id);
  }

  void removeAll() throws InterruptedException {
    for (CandidateProcess candidate : List.copyOf(candidates.values())) {
      remove(candidate);
    }
  }

  /** Returns the CPU time that the current candidates have used. */
  Duration cpuTime() throws IOException {
    Duration sum = Duration.ZERO;
    for (CandidateProcess candidate : candidates.values()) {
      sum = sum.plus(candidate.cpuTime());
    }
    return sum;
  }
}
