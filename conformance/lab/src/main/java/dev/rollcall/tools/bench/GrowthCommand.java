package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextTable.decimal;

import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.verify.StoreOptions;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "growth",
    description = {
        "Measures how costs grow with the number of actors.",
        "",
        "Runs members in this process, in real time, and measures time and store traffic in three phases. First the "
            + "actors are placed while every start fails on one node, which stays for four leases. Then "
            + Growth.CONTENDERS + " members contend for each lock, with as many acquisitions in total as there "
            + "are actors. Then all members restart in turn. The smallest size runs once beforehand to warm up the "
            + "JVM."},
    footer = {
        "", "Machine-readable results: growth.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that a cost grew more than " + Growth.TOLERANCE + " times as fast "
            + "as the number of actors.",
        "", "Example:",
        "  scripts/rollcall growth --members 10 --actors 1000,10000"})
public final class GrowthCommand implements Callable<Integer> {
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

  @Mixin
  private Options.Results out;

  record Report(
      String store, int members, int locks, int leaseMillis, int processors, long seed, List<Growth.Result> sizes,
      List<Growth.Ratio> ratios) {}

  @Override
  public Integer call() throws IOException {
    List<Integer> sizes = actors.stream().distinct().sorted().toList();
    if (sizes.size() < 2) {
      throw new BadInputException("--actors needs two different numbers to compare, such as 1000,10000");
    }
    int processors = Runtime.getRuntime().availableProcessors();
    try (Load.Place place = LoadCommand.open(store)) {
      System.out.printf(Locale.ROOT, "%d members and %d locks, on %s; %d processors, lease %d ms, seed %d%n", members,
          locks, place.name(), processors, lease, random.seed);
      List<Growth.Result> results = measure(place, sizes);
      List<Growth.Ratio> ratios = results.get(results.size() - 1).over(results.get(0));
      results.forEach(GrowthCommand::print);
      print(ratios);
      out.write("growth.json",
          new Report(place.name(), members, locks, lease, processors, random.seed, results, ratios));
      return Rollcall.exitCode(ratios.stream().allMatch(Growth.Ratio::isFine));
    } catch (StoreUnavailableException e) {
      throw new BadInputException("the store became unavailable: " + e.getMessage());
    }
  }

  private List<Growth.Result> measure(Load.Place place, List<Integer> sizes) {
    try (Progress progress = Workspace.progress("growth", sizes.size() + 1)) {
      // Otherwise the smallest size would pay for the compiler, and the ratios would look better than they are.
      run(place, sizes.get(0), "warm-up", progress);
      List<Growth.Result> results = new ArrayList<>();
      for (int size : sizes) {
        results.add(run(place, size, size + " actors", progress));
      }
      return results;
    }
  }

  private Growth.Result run(Load.Place place, int size, String job, Progress progress) {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(Duration.ofMillis(lease)).build();
    Growth.Result result = new Growth(place.store(), new Growth.Options(config, members, locks, random.seed), size,
        what -> progress.at(job, what)).run();
    progress.done(job);
    place.store().clear();
    return result;
  }

  private static void print(Growth.Result result) {
    TextTable table = new TextTable().texts(String.format(Locale.ROOT, "%,d actors", result.actors()))
        .numbers("s", "trans", "conflicts", "keys rd", "KiB rd", "keys w", "KiB w", "failed starts", "moves");
    result.rows().forEach(row -> table.row(row.name(), decimal(row.seconds(), 2), row.counts().transactions(),
        row.counts().conflicts(), row.counts().keysRead(), row.counts().bytesRead() / 1024, row.counts().keysWritten(),
        row.counts().bytesWritten() / 1024, row.failedStarts(), row.moves()));
    System.out.println();
    table.lines().forEach(System.out::println);
  }

  private static void print(List<Growth.Ratio> ratios) {
    TextTable table = new TextTable().texts("", "ratios").numbers("work", "s", "trans", "keys rd", "keys w");
    ratios.forEach(ratio -> table.row(ratio.isFine() ? "ok" : "FAIL", ratio.name(), decimal(ratio.work(), 1),
        decimal(ratio.seconds(), 1), decimal(ratio.transactions(), 1), decimal(ratio.keysRead(), 1),
        decimal(ratio.keysWritten(), 1)));
    System.out.println();
    table.lines().forEach(System.out::println);
  }
}
