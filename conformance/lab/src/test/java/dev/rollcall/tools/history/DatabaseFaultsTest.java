package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.CountingMember.ACTORS;
import static dev.rollcall.tools.history.CountingMember.BUSY_LOCK;
import static dev.rollcall.tools.history.CountingMember.LEADER;
import static dev.rollcall.tools.history.CountingMember.PRIMARY;
import static dev.rollcall.tools.history.CountingMember.QUIET_LOCK;
import static dev.rollcall.tools.history.CountingMember.UNFENCED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.fdb.ChildJvm;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.history.Timeline.Check;
import dev.rollcall.tools.history.Timeline.Entry;
import dev.rollcall.tools.history.Timeline.Increment;
import dev.rollcall.tools.history.Timeline.Kind;
import dev.rollcall.tools.history.Timeline.Violation;
import dev.rollcall.tools.lab.JournaledProcesses;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three {@linkplain CountingMember member processes} on a replicated FoundationDB while both fail, and prints how
 * long each fault stalls them. It asserts safety and eventual recovery, but no durations.
 *
 * <p>{@code -Drollcall.seed=N} repeats the order and the victims of the faults, though not their timing.
 * {@code -Drollcall.lease=PT5S} sets the lease, and {@code -Drollcall.faults=kill-one,stop-one} the faults.
 */
@Tag("nightly")
class DatabaseFaultsTest {
  private static final long SEED = Long.getLong("rollcall.seed", 1);
  private static final Duration LEASE = Duration.parse(System.getProperty("rollcall.lease", "PT10S"));
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Path TIMELINE = Path.of("target", "database-faults.txt");
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final List<String> ROLES =
      Stream.concat(Stream.of(PRIMARY, LEADER, BUSY_LOCK, QUIET_LOCK), ACTORS.stream()).toList();

  private final Random random = new Random(SEED);
  private final Timeline timeline = new Timeline();
  private final List<Member> members = new ArrayList<>();
  private final List<Row> rows = new ArrayList<>();
  private final ScheduledExecutorService prober = Executors.newSingleThreadScheduledExecutor();
  private ReplicatedDatabase database;
  private int processes;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private enum Fault {
    NONE, KILL_ONE, STOP_ONE, KILL_ALL, STOP_TWO, LOCK_SHORT, LOCK_LONG, KILL_PRIMARY, STOP_LEADER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The measurements of one fault, as a line of the table. */
  private record Row(Fault fault, String line) {}

  @BeforeEach
  void startDatabase() throws Exception {
    database = new ReplicatedDatabase("DatabaseFaultsTest", directory);
  }

  @AfterEach
  void stopAll() throws Exception {
    members.forEach(member -> member.jvm.close());
    prober.shutdown();
    prober.awaitTermination(1, TimeUnit.MINUTES);
    if (database != null) {
      database.close();
      members.forEach(Member::collect);
      Files.write(TIMELINE, timeline.inOrder().stream().map(Entry::toString).toList());
      printTable();
    }
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void roles_stay_exclusive_and_recover_while_the_database_and_the_members_fail() throws Exception {
    Seeds.announce("DatabaseFaultsTest", SEED);
    System.out.println("The timeline goes to " + TIMELINE + ". If it fails, the servers' logs stay in " + directory);
    List<Fault> faults = faults();
    prober.scheduleWithFixedDelay(this::probe, 0, 100, TimeUnit.MILLISECONDS);
    NODES.forEach(node -> members.add(new Member(node)));
    awaitRecovery();
    for (Fault fault : faults) {
      measure(fault);
    }
    for (Member member : members) {
      member.jvm.closeInput();
    }
    for (Member member : members) {
      member.jvm.finish();
      member.collect();
    }

    List<Increment> committed = database.store().call(read -> read.getRange(KeyRange.prefix(CountingMember.LOG)))
        .stream().map(entry -> Increment.parse(entry.value().toUtf8())).toList();
    List<Violation> violations = timeline.violations(committed);
    System.out.println(committed.size() + " writes committed, " + timeline.all(Kind.REFUSED).count() + " refused");
    assertThat(violations).filteredOn(violation -> !violation.subject().equals(UNFENCED)).isEmpty();
    assertThat(violations).extracting(Violation::check).as("the checks that flag the unfenced role")
        .contains(Check.HISTORY, Check.CLAIMS, Check.FENCED_WRITES);
    JournaledProcesses.assertConforms(CommandRun.of("journal", "--cluster", CountingMember.KEYS.cluster(),
        "--cluster-file", database.clusterFile().toString(),
        "--prefix", HexFormat.of().formatHex(ReplicatedDatabase.PREFIX.toByteArray())), directory);
  }

  /** Every run ends with a paused leader, which exposes the unfenced role. */
  private List<Fault> faults() {
    List<Fault> faults = new ArrayList<>(EnumSet.complementOf(EnumSet.of(Fault.STOP_LEADER)));
    Collections.shuffle(faults, random);
    String chosen = System.getProperty("rollcall.faults");
    Stream<Fault> first = chosen == null ? faults.stream()
        : Stream.of(chosen.split(",")).map(name -> Fault.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')));
    return Stream.concat(first, Stream.of(Fault.STOP_LEADER)).toList();
  }

  private void inject(Fault fault) throws Exception {
    List<FdbServer> servers = new ArrayList<>(database.servers());
    Collections.shuffle(servers, random);
    switch (fault) {
      case NONE -> pass(leases(0.5));
      case KILL_ONE -> restart(servers.subList(0, 1), Duration.ofSeconds(8));
      case STOP_ONE -> pause(servers.subList(0, 1), Duration.ofSeconds(12));
      case KILL_ALL -> restart(servers, Duration.ofSeconds(1));
      case STOP_TWO -> pause(servers.subList(0, 2), leases(1.7));
      case LOCK_SHORT -> lock(leases(0.4));
      case LOCK_LONG -> lock(leases(1.7));
      case KILL_PRIMARY -> killPrimary(servers.get(0));
      case STOP_LEADER -> pauseLeader();
    }
  }

  private static void restart(List<FdbServer> servers, Duration downtime) throws Exception {
    servers.forEach(FdbServer::kill);
    pass(downtime);
    for (FdbServer server : servers) {
      server.start();
    }
  }

  private static void pause(List<FdbServer> servers, Duration time) throws Exception {
    for (FdbServer server : servers) {
      server.freeze();
    }
    pass(time);
    for (FdbServer server : servers) {
      server.thaw();
    }
  }

  private void lock(Duration time) throws InterruptedException {
    database.setLocked(true);
    pass(time);
    database.setLocked(false);
  }

  /** Kills the primary, and then a server at about the time of the failover. */
  private void killPrimary(FdbServer server) throws Exception {
    Member primary = holder(PRIMARY);
    primary.jvm.kill();
    primary.collect();
    pass(leases(0.9));
    restart(List.of(server), Duration.ofSeconds(8));
    members.set(members.indexOf(primary), new Member(primary.node));
  }

  /** Pauses the leader until the others have taken over its work, and then lets it act on what it remembers. */
  private void pauseLeader() throws Exception {
    Member leader = holder(LEADER);
    leader.jvm.freeze();
    long paused = System.nanoTime();
    for (String role : ROLES) {
      awaitEntry("a successor writes as " + role, paused, Kind.WRITTEN, write -> write.isAbout(role));
    }
    Member successor = holder(LEADER);
    awaitEntry("the successor writes unfenced", System.nanoTime(), Kind.WRITTEN, successor.about(UNFENCED));
    leader.jvm.thaw();
    awaitEntry("the former leader writes unfenced", System.nanoTime(), Kind.WRITTEN, leader.about(UNFENCED));
    await("a history flags the unfenced role", () -> timeline.all(Kind.VIOLATED).anyMatch(it -> it.isAbout(UNFENCED)));
  }

  private Member holder(String role) {
    long now = System.nanoTime();
    awaitEntry("a member is " + role, now, Kind.CLAIMED, claim -> claim.isAbout(role));
    return members.stream().filter(member -> timeline.since(now, Kind.CLAIMED).anyMatch(member.about(role)))
        .findFirst().orElseThrow();
  }

  /** Waits until every role has written again, and every member has written under the busy lock. */
  private void awaitWork() {
    long now = System.nanoTime();
    for (String role : ROLES) {
      awaitEntry(role + " writes", now, Kind.WRITTEN, write -> write.isAbout(role));
    }
    for (Member member : members) {
      awaitEntry(member.name + " takes the lock", now, Kind.WRITTEN, member.about(BUSY_LOCK));
    }
  }

  /** Also waits for replication and rebalancing, so that a fault is not measured together with the previous one. */
  private void awaitRecovery() throws InterruptedException {
    awaitWork();
    // A server that returns can cause a second stall. The random part varies the age of the last heartbeats.
    pass(Duration.ofSeconds(4).plus(leases(random.nextDouble() / 4)));
    await("the database tolerates a failure", database::toleratesAFailure);
    await("each member runs its share of the actors", () -> {
      List<Entry> claims = timeline.since(System.nanoTime() - Duration.ofSeconds(1).toNanos(), Kind.CLAIMED).toList();
      return members.stream().allMatch(member -> ACTORS.size() / NODES.size() == ACTORS.stream()
          .filter(actor -> claims.stream().anyMatch(member.about(actor))).count());
    });
    awaitWork();
  }

  private void awaitEntry(String what, long since, Kind kind, Predicate<Entry> matches) {
    await(what, () -> timeline.since(since, kind).anyMatch(matches));
  }

  private void await(String what, BooleanSupplier holds) {
    Awaitility.await("with seed " + SEED + ", " + what).atMost(PATIENCE).pollInterval(Duration.ofMillis(250))
        .until(() -> {
          members.forEach(Member::collect);
          return holds.getAsBoolean();
        });
  }

  private void probe() {
    long began = System.nanoTime();
    if (database.commits()) {
      record(began, Kind.PROBED, "");
    }
  }

  private void record(long began, Kind kind, String text) {
    timeline.add(new Entry(began, System.nanoTime(), "test", kind, text));
  }

  private void measure(Fault fault) throws Exception {
    long from = System.nanoTime();
    record(from, Kind.NOTED, fault + " begins");
    inject(fault);
    record(from, Kind.NOTED, fault + " ends");
    awaitRecovery();
    long to = System.nanoTime();
    Function<Stream<Entry>, Duration> gap = entries -> Timeline.longestGap(entries, from, to);
    Function<String, Duration> vacancy = role -> gap.apply(timeline.all(Kind.CLAIMED).filter(it -> it.isAbout(role)));
    rows.add(new Row(fault, String.format(Locale.ROOT, "| `%s` | %.1f | %.1f | %.1f | %.1f | %d | %.1f |", fault,
        seconds(gap.apply(timeline.all(Kind.PROBED))), seconds(vacancy.apply(PRIMARY)),
        seconds(gap.apply(timeline.all(Kind.WRITTEN).filter(write -> write.isAbout(BUSY_LOCK)))),
        seconds(Collections.max(ACTORS.stream().map(vacancy).toList())), timeline.since(from, Kind.LEASE_LOST).count(),
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage())));
  }

  private void printTable() {
    System.out.printf(Locale.ROOT, "Longest stalls in seconds, with a lease of %.1f s on %d cores:%n", seconds(LEASE),
        Runtime.getRuntime().availableProcessors());
    System.out.println("| fault | plain client | primary | lock | actors | leases lost | load average |");
    System.out.println("| --- | --- | --- | --- | --- | --- | --- |");
    rows.stream().sorted(Comparator.comparing(Row::fault)).map(Row::line).forEach(System.out::println);
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1000.0;
  }

  private static Duration leases(double count) {
    return Duration.ofMillis((long) (count * LEASE.toMillis()));
  }

  private static void pass(Duration time) throws InterruptedException {
    Thread.sleep(time.toMillis());
  }

  /** One process of a node. */
  private final class Member {
    private final String node;
    private final String name;
    private final ChildJvm jvm;
    private int linesCollected;

    Member(String node) {
      this.node = node;
      this.name = node + "/" + ++processes;
      this.jvm = ChildJvm.start(CountingMember.class, database.clusterFile().toString(), node, name, LEASE.toString(),
          Long.toString(random.nextLong()));
    }

    Predicate<Entry> about(String role) {
      return entry -> entry.process().equals(name) && entry.isAbout(role);
    }

    /** Adds the process's new output to the timeline. */
    void collect() {
      List<String> output = jvm.output();
      for (String line : output.subList(linesCollected, output.size())) {
        if (line.startsWith(Entry.MARK)) {
          timeline.add(Entry.parse(line));
        } else {
          record(System.nanoTime(), Kind.NOTED, name + " printed " + line);
        }
      }
      linesCollected = output.size();
    }
  }
}
