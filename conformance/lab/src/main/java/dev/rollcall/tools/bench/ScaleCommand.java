package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextTable.decimal;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.bench.Scale.Flatness;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "scale",
    description = {
        "Measures how the cost per member grows with cluster size.",
        "",
        "Runs clusters on the embedded store in virtual time. Counts the store operations per member and second in "
            + "an idle cluster, and the cost of one crash and of several simultaneous joins. Then measures the CPU "
            + "use of an idle member in real time.",
        "",
        "It compares the largest cluster with the smallest one that has at least " + Scale.MIN_COMPARED_SIZE
            + " members, because in smaller clusters each member watches all others. No cost per member may grow by "
            + "a factor of more than 1.5."},
    footer = {
        "", "Machine-readable results: scale.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that a cost exceeded this limit.",
        "", "Examples:",
        "  scripts/rollcall scale --members 10,100,1000,10000",
        "  scripts/rollcall scale --elections 1000,10000"})
public final class ScaleCommand extends MeasuringCommand {
  private static final int IDLE_MEMBERS = 5;
  private static final int OBSERVERS = 1_000;
  private static final int CANDIDATES = 10;
  private static final int DEATHS = 20;
  private static final List<Duration> LEASES =
      List.of(Duration.ofSeconds(10), Duration.ofSeconds(3), Duration.ofSeconds(1));

  @Option(names = "--members", paramLabel = "N", split = ",", defaultValue = "10,100,1000",
      description = "Cluster sizes (default: ${DEFAULT-VALUE}). 10000 takes several minutes.")
  @Range("3..10000")
  private List<Integer> members;

  @Option(names = "--minutes", paramLabel = "N", defaultValue = "2",
      description = "Virtual minutes for which the idle cluster is measured (default: ${DEFAULT-VALUE}).")
  @Range("1..1440")
  private int minutes;

  @Option(names = "--idle-seconds", paramLabel = "N", defaultValue = "20",
      description = "Real seconds for which CPU use is measured with each setting, or 0 to skip this (default: "
          + "${DEFAULT-VALUE}).")
  @Range("0..3600")
  private int idleSeconds;

  @Option(names = "--elections", paramLabel = "N", split = ",",
      description = "Measure elections instead: " + CANDIDATES + " members campaign in N elections. Counts the idle "
          + "cost, and then kills leaders.")
  @Range("1..100000")
  private List<Integer> elections;

  @Mixin
  private Options.Seed random;

  record Report(
      int minutes, long seed, int processors, List<Scale.Result> clusters, Map<String, Double> ratios, double limit,
      List<IdleMembers.Result> idle, IdleObservers.Result observers) {}

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws IOException {
    if (elections != null) {
      Options.refuse(command, "with --elections", "--members", "--idle-seconds");
      return countElections();
    }
    if (members.stream().distinct().filter(n -> n >= Scale.MIN_COMPARED_SIZE).count() < 2) {
      throw new BadInputException(
          "--members must have two sizes of " + Scale.MIN_COMPARED_SIZE + " or more to compare, not " + members
              + ": in smaller clusters members watch all others");
    }
    printf("The embedded store, virtual time; lease %d s, a heartbeat and a poll each %d ms, "
        + "%d successors, no probes, %d min, seed %d%n", Scale.CONFIG.leaseDuration().toSeconds(),
        Scale.SETTINGS.heartbeatInterval().toMillis(), Scale.CONFIG.successors(), minutes, random.seed);
    List<Scale.Result> results;
    List<IdleMembers.Result> idle;
    try (Progress progress = Workspace.progress("scale", members.size() + (idleSeconds > 0 ? 1 : 0))) {
      results = runSizes(progress, members, "members",
          (size, phase) -> new Scale(Duration.ofMinutes(minutes), random.seed, size, phase).run());
      idle = idleSeconds == 0 ? List.of() : runJob(progress, "idle members", phase -> LEASES.stream().map(lease -> {
        phase.accept("lease " + lease.toSeconds() + " s");
        return IdleMembers.measure(IDLE_MEMBERS, lease, Duration.ofSeconds(idleSeconds));
      }).toList());
    }
    return report(results, idle, IdleObservers.measure(OBSERVERS, Duration.ofMinutes(minutes), random.seed));
  }

  private int countElections() throws IOException {
    List<ElectionCost.Result> results;
    try (Progress progress = Workspace.progress("scale", elections.size())) {
      results = runSizes(progress, elections, "elections", (count, phase) -> new ElectionCost(
          CANDIDATES, count, Duration.ofMinutes(minutes), random.seed, phase).run(DEATHS));
    }
    printf("%d members campaign in all elections; virtual time, seed %d. The last column is the longest time%nuntil "
        + "all elections had a leader again, over %d leader crashes.%n", CANDIDATES, random.seed, DEATHS);
    printTable(new TextTable().texts("elections").numbers("trans/s", "without", "keys rd/s", "without", "max s"),
        results, r -> List.of(r.elections(), decimal(r.transactions(), 2), decimal(r.transactionsWithout(), 2),
            decimal(r.keysRead(), 1), decimal(r.keysReadWithout(), 1), decimal(r.longestSeconds(), 2)));
    boolean passed = results.stream().allMatch(ElectionCost.Result::isFine);
    printf("%n%s elections cost at most %.1f times what members cost without them, and have leaders again within "
        + "%.1f s%n", verdict(passed), ElectionCost.LIMIT, results.get(0).boundSeconds());
    return finish("elections.json", results, passed);
  }

  private int report(
      List<Scale.Result> results, List<IdleMembers.Result> idle, IdleObservers.Result observers) throws IOException {
    printClusters(results);
    printf("%ncalm: each of %s: %.2f transactions and %.2f keys read a second%n",
        count(observers.observers(), "observer"), observers.transactions(), observers.keysRead());
    printIdle(idle);
    Flatness flatness = Flatness.of(results);
    printf("%n%s a member of %,d costs at most %.1f times what one of %,d does:%n",
        verdict(flatness.isFlat()), flatness.large().members(), Flatness.LIMIT, flatness.small().members());
    TextTable ratios = new TextTable().texts("").numbers("");
    flatness.ratios().forEach((cost, ratio) -> ratios.row("     " + cost, decimal(ratio, 2)));
    ratios.lines().forEach(System.out::println);
    return finish("scale.json", new Report(minutes, random.seed, PROCESSORS, results, flatness.ratios(), Flatness.LIMIT,
        idle, observers), flatness.isFlat());
  }

  private static void printClusters(List<Scale.Result> results) {
    TextTable idle = new TextTable().texts("calm: each member").numbers("trans/s", "commits/s", "keys rd/s", "B read/s",
        "B wrtn/s", "heap, KiB").texts("all:").numbers("shared KiB", "start CPU s");
    printTable(idle, results, r -> List.of(members(r), decimal(r.perMember(Counts::transactions), 2),
        decimal(r.perMember(Counts::commits), 2), decimal(r.perMember(Counts::keysRead), 2),
        decimal(r.perMember(Counts::bytesRead), 0), decimal(r.perMember(Counts::bytesWritten), 1),
        decimal(r.bytesPerMember() / 1024.0, 1), "", kib(r.bytesShared()), decimal(r.startCpuSeconds(), 1)));
    TextTable crash = new TextTable().texts("crash:")
        .numbers("detected, s", "all know, s", "trans", "keys read", "KiB read", "CPU s", "all KiB read");
    printTable(crash, results, r -> List.of(members(r), decimal(r.crash().detectionSeconds(), 2),
        decimal(r.crash().detectionSeconds() + r.crash().spreadingSeconds(), 2), r.crash().spreading().transactions(),
        r.crash().spreading().keysRead(), kib(r.crash().spreading().bytesRead()), decimal(r.crash().cpuSeconds(), 2),
        kib(r.crash().all().bytesRead())));
    TextTable join = new TextTable().texts(Scale.JOINING + " join together:").numbers("trans", "keys read", "KiB read");
    printTable(join, results,
        r -> List.of(members(r), r.joining().transactions(), r.joining().keysRead(), kib(r.joining().bytesRead())));
  }

  private static String members(Scale.Result result) {
    return count(result.members(), "member");
  }

  private static String kib(long bytes) {
    return decimal(bytes / 1024.0, 0);
  }

  private static void printIdle(List<IdleMembers.Result> idle) {
    idle.forEach(r -> printf("%nidle: lease %.0f s, a heartbeat each %.2f s, a poll each %.2f "
        + "s: %.0f us of CPU a second, %.3f %% of a processor", r.leaseSeconds(), r.heartbeatSeconds(),
        r.pollSeconds(), r.cpuMicrosPerSecond(), r.percentOfOneProcessor()));
    if (!idle.isEmpty()) {
      System.out.println();
    }
  }
}
