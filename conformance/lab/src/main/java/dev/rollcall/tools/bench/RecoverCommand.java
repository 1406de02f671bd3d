package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.ClusterSizes;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.Violation;
import dev.rollcall.tools.simulate.schedule.FailedSchedules;
import dev.rollcall.tools.simulate.schedule.LinkOptions;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.Simulation;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import dev.rollcall.tools.simulate.schedule.SimulationRuns;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "recover",
    description = {
        "Measures recovery time after random faults.",
        "",
        "Runs clusters through random fault histories in virtual time: crashes, restarts with old and new ids, lost "
            + "store connections, store outages, partitions, suspended machines and graceful leaves.",
        "",
        "Then all faults end, but crashed nodes stay down, however many there are. The command measures the time "
            + "until there is one primary, every running process is a member, no dead node is a member, and every "
            + "actor runs.",
        "",
        "No recovery may exceed the bound that the settings imply, and all safety properties must hold throughout."},
    footer = {
        "", "Machine-readable results: recover.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that a history exceeded the bound or violated safety.",
        "", "Examples:",
        "  scripts/rollcall recover --histories 10 --nodes 5 --timeline",
        "  scripts/rollcall recover --histories 10000 --nodes 3..40"})
public final class RecoverCommand extends MeasuringCommand {
  private static final int MAX_EXPLAINED_FAILURES = 3;

  enum Probes { ON, OFF, BOTH }

  @Option(names = "--histories", paramLabel = "N", defaultValue = "1000",
      description = "Number of histories, divided among the cluster configurations (default: ${DEFAULT-VALUE}).")
  @Range("1..1000000")
  private int histories;

  @Option(names = "--nodes", paramLabel = "N", split = ",", defaultValue = "3,5,7,9,20,40",
      description = "Cluster sizes, as numbers or as ranges such as 3..40 (default: ${DEFAULT-VALUE}).")
  @Range("2..1000")
  private List<ClusterSizes> nodes;

  @Option(names = "--probes", paramLabel = "WHICH", defaultValue = "both",
      description = "Whether members probe each other: on, off or both (default: ${DEFAULT-VALUE}).")
  private Probes probes;

  @Option(names = "--votes", paramLabel = "N", split = ",", defaultValue = "1,2",
      description = "Failure votes needed to mark a node as failed. At least that many processes survive (default: "
          + "${DEFAULT-VALUE}).")
  @Range(Range.VOTES)
  private List<Integer> votes;

  @Mixin
  private Options.Lease times;

  @Option(names = "--limit", paramLabel = "TIME",
      description = "Maximum recovery time (default: the bound that follows from the settings, the use of probes "
          + "and the number of dead nodes).")
  @Range("1ms..24h")
  private Duration limit;

  @Mixin
  private Options.Seed random;

  @Option(names = "--timeline", description = "Print the timeline of every history, not only of those that fail.")
  private boolean timeline;

  @Mixin
  private LinkOptions latency;

  @Mixin
  private Options.Threads threads;

  private final List<SimulationResult> failed = new ArrayList<>();

  /** A simulated run that recovered too slowly or violated safety. {@code tookMillis} is null if it never recovered. */
  record Failure(
      long seed, int nodes, boolean probing, int votes, Double tookMillis, String lacked, List<String> violations,
      String repeat) {}

  record Report(
      int histories, long seed, long leaseMillis, long failureTimeoutMillis, long above, long unsafe,
      List<RecoveryRow> rows, List<Failure> failures) {}

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws IOException {
    RecoveryOptions options = options();
    printf("%s on the embedded store, virtual time; nodes %s, probes %s, votes %s; "
        + "lease %,d ms, failure timeout %,d ms, a poll each %,d ms, slots of %,d ms, seed %d%n",
        count(histories, "history"),
        join(nodes), probes.name().toLowerCase(Locale.ROOT), join(votes), times.lease.toMillis(),
        times.failureTimeout().toMillis(), options.settings().pollInterval().toMillis(),
        options.settings().electionSlot().toMillis(), random.seed);
    return report(options, measure(options));
  }

  private RecoveryOptions options() {
    List<Integer> sizes = nodes.stream().flatMapToInt(ClusterSizes::each).boxed().toList();
    int minNodes = Collections.max(votes);
    if (sizes.stream().anyMatch(n -> n < minNodes)) {
      throw new BadInputException("--nodes must be at least " + minNodes + ", not " + join(nodes)
          + ": at least as many processes survive as there are votes");
    }
    List<Boolean> probing = switch (probes) {
      case ON -> List.of(true);
      case OFF -> List.of(false);
      case BOTH -> List.of(true, false);
    };
    // Consecutive histories go through the sizes first, then the probes, and then the votes.
    requireHistories("--nodes", sizes.size());
    requireHistories("--probes", sizes.size() * (probing.size() - 1) + 1);
    requireHistories("--votes", sizes.size() * probing.size() * (votes.size() - 1) + 1);
    RecoveryOptions options = new RecoveryOptions(
        times.lease, times.failureTimeout(), sizes, probing, votes, histories, random.seed);
    return BadInputException.parsed(reason -> reason + "; see --lease, --failure-timeout and --votes", () -> {
      votes.forEach(options::config);
      return options;
    });
  }

  private void requireHistories(String option, int needed) {
    if (histories < needed && Options.given(command, option)) {
      throw new BadInputException("--histories " + histories + " does not reach every value of " + option
          + "; give at least " + needed + ", or fewer values");
    }
  }

  private List<RecoveryRow.Result> measure(RecoveryOptions options) {
    List<RecoveryRow.Result> results = new ArrayList<>();
    SimulationRuns runs = new SimulationRuns(MemberActions.STANDARD, false);
    try (Progress progress = Workspace.progress("recover", histories)) {
      runs.run(threads.threads(), options.schedules().map(latency::apply).iterator(), result -> {
        results.add(evaluate(result));
        if (!evaluate(result).isFine()) {
          failed.add(result);
        }
        progress.at("histories", failed.size() + " failed");
        progress.done("");
      });
    }
    failed.sort(Comparator.comparingLong(result -> result.schedule().seed()));
    return results;
  }

  private RecoveryRow.Result evaluate(SimulationResult result) {
    return RecoveryRow.Result.of(result, limit == null ? result.recovery().bound() : limit);
  }

  private int report(RecoveryOptions options, List<RecoveryRow.Result> results) throws IOException {
    List<RecoveryRow> rows = RecoveryRow.of(results);
    System.out.println("From the end of all faults until the cluster has recovered, in ms:");
    TextTable table = new TextTable().numbers("nodes", "probes", "votes", "histories", "p50", "p99", "max",
        limit == null ? "bound" : "limit", "above", "never", "unsafe");
    rows.forEach(row -> add(table, row));
    table.lines().forEach(System.out::println);
    if (timeline) {
      options.schedules().map(latency::apply).forEach(schedule -> {
        System.out.println("History of " + describe(schedule));
        FailedSchedules.print(new Simulation(schedule, MemberActions.STANDARD, true).run());
      });
    }
    FailedSchedules schedules = new FailedSchedules(MemberActions.STANDARD, "", out.directory());
    List<Failure> failures = new ArrayList<>();
    for (SimulationResult failure : failed) {
      System.out.println("FAIL " + describe(failure.schedule()) + ": " + failure.recovery());
      String command = failures.size() < MAX_EXPLAINED_FAILURES
          ? schedules.explain(failure, smaller -> !evaluate(smaller).isFine()) : schedules.save(failure.schedule());
      failures.add(failure(failure, command));
    }
    long above = rows.stream().mapToLong(RecoveryRow::above).sum();
    long unsafe = rows.stream().mapToLong(RecoveryRow::unsafe).sum();
    printf("%s %,d of %,d took longer than the %s; %,d were not safe%n",
        verdict(failed.isEmpty()), above, results.size(), limit == null ? "bound" : "limit", unsafe);
    return finish("recover.json", new Report(histories, random.seed, times.lease.toMillis(),
        times.failureTimeout().toMillis(), above, unsafe, rows, failures), failed.isEmpty());
  }

  private static void add(TextTable table, RecoveryRow row) {
    String size =
        row.leastNodes() == row.mostNodes() ? "" + row.leastNodes() : row.leastNodes() + ".." + row.mostNodes();
    table.row(size, row.probing() ? "on" : "off", row.votes(), row.histories(), millis(row.p50Millis()),
        millis(row.p99Millis()), millis(row.maxMillis()), millis(row.limitMillis()), row.above(), row.never(),
        row.unsafe());
  }

  private static String describe(Schedule schedule) {
    return "seed " + schedule.seed() + ", " + count(schedule.nodes(), "node") + ", probes "
        + (schedule.probes() ? "on" : "off")
        + ", votes " + schedule.votes();
  }

  private static Failure failure(SimulationResult result, String repeat) {
    Schedule schedule = result.schedule();
    return new Failure(schedule.seed(), schedule.nodes(), schedule.probes(), schedule.votes(),
        result.recovery().took().map(MeasuredTimes::millis).orElse(null), result.recovery().lacked(),
        result.violations().stream().map(Violation::toString).toList(), repeat);
  }

  private static String millis(Double time) {
    return time == null ? "-" : TextTable.decimal(time, 0);
  }

  private static String join(List<?> numbers) {
    return String.join(",", numbers.stream().map(String::valueOf).toList());
  }
}
