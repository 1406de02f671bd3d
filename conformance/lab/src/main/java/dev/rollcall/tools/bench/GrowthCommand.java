package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextTable.decimal;

import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.verify.StoreOptions;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "growth",
    description = {
        "Measures how costs grow with the number of actors.",
        "",
        "Runs members in this process, in real time, and measures time and store traffic in three phases. First the "
            + "actors are placed. One node fails every start of an actor, and stays in the cluster for four leases. "
            + "Then "
            + Growth.CONTENDERS + " members contend for each lock, with as many acquisitions in total as there "
            + "are actors. Then all members restart in turn. The smallest size runs once beforehand to warm up the "
            + "JVM."},
    footer = {
        "", "Machine-readable results: growth.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that a cost grew more than " + Growth.TOLERANCE + " times as fast "
            + "as the number of actors.",
        "", "Example:",
        "  scripts/rollcall growth --members 10 --actors 1000,10000"})
public final class GrowthCommand extends MeasuringCommand {
  @Option(names = "--members", paramLabel = "N", defaultValue = "10",
      description = "Number of members (default: ${DEFAULT-VALUE}).")
  @Range("3..100")
  private int members;

  @Option(names = "--actors", paramLabel = "N", split = ",", defaultValue = "1000,10000",
      description = "Numbers of actors; the largest is compared with the smallest (default: ${DEFAULT-VALUE}).")
  @Range("1..1000000")
  private List<Integer> actors;

  @Option(names = "--locks", paramLabel = "N", defaultValue = "100",
      description = "Number of locks (default: ${DEFAULT-VALUE}).")
  @Range("1..1000")
  private int locks;

  @Option(names = "--lease", paramLabel = "MS", defaultValue = "10000",
      description = "Lease duration in milliseconds (default: ${DEFAULT-VALUE}).")
  @Range("100..600000")
  private int lease;

  @Mixin
  private StoreOptions store;

  @Mixin
  private Options.Seed random;

  record Report(
      String store, int members, int locks, int leaseMillis, int processors, long seed, List<Growth.Result> sizes,
      List<Growth.Ratio> ratios) {}

  @Override
  public Integer call() throws IOException {
    List<Integer> sizes = actors.stream().distinct().sorted().toList();
    if (sizes.size() < 2) {
      throw new BadInputException("--actors needs two different numbers to compare, such as 1000,10000");
    }
    return ScratchStore.use(store, scratch -> {
      printf("%s and %s, on %s; %s, lease %d ms, seed %d%n", count(members, "member"), count(locks, "lock"),
          scratch.name(),
          count(PROCESSORS, "processor"), lease, random.seed);
      List<Growth.Result> results = measure(scratch, sizes);
      List<Growth.Ratio> ratios = results.getLast().over(results.get(0));
      print(results, ratios);
      Report report = new Report(scratch.name(), members, locks, lease, PROCESSORS, random.seed, results, ratios);
      return finish("growth.json", report, ratios.stream().allMatch(Growth.Ratio::isFine));
    });
  }

  private List<Growth.Result> measure(ScratchStore scratch, List<Integer> sizes) {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(Duration.ofMillis(lease)).build();
    Growth.Options options = new Growth.Options(config, members, locks, random.seed);
    BiFunction<Integer, Consumer<String>, Growth.Result> work =
        (size, phase) -> scratch.runAndClear(empty -> new Growth(empty, options, size, phase).run());
    try (Progress progress = Workspace.progress("growth", sizes.size() + 1)) {
      // Without a warm-up, JIT compilation would slow the smallest run, and costs would seem to grow more slowly than
      // they do.
      runJob(progress, "warm-up", phase -> work.apply(sizes.get(0), phase));
      return runSizes(progress, sizes, "actors", work);
    }
  }

  private static void print(List<Growth.Result> results, List<Growth.Ratio> ratios) {
    for (Growth.Result result : results) {
      TextTable table = new TextTable().texts(count(result.actors(), "actor"))
          .numbers("s", "trans", "conflicts", "keys rd", "KiB rd", "keys w", "KiB w", "failed starts", "moves");
      printTable(table, result.rows(), r -> List.of(r.name(), decimal(r.seconds(), 2), r.counts().transactions(),
          r.counts().conflicts(), r.counts().keysRead(), r.counts().bytesRead() / 1024, r.counts().keysWritten(),
          r.counts().bytesWritten() / 1024, r.failedStarts(), r.moves()));
    }
    printTable(new TextTable().texts("", "ratios").numbers("work", "s", "trans", "keys rd", "keys w"), ratios,
        r -> List.of(r.isFine() ? "ok" : "FAIL", r.name(), decimal(r.work(), 1), decimal(r.seconds(), 1),
            decimal(r.transactions(), 1), decimal(r.keysRead(), 1), decimal(r.keysWritten(), 1)));
  }
}
