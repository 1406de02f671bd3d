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
import dev.rollcall.tools.operate.Seconds;
import dev.rollcall.tools.verify.StoreOptions;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "load",
    description = {
        "Measures the load that a cluster puts on the store.",
        "",
        "Runs clusters on a store and counts their reads and writes, for capacity planning. The nodes join, read the "
            + "view, and then run as idle members. The row 'poll' counts all idle traffic except heartbeats. With "
            + "--unpaced the members run without pauses, to find how many members the store can serve.",
        "",
        "Heartbeats of different nodes must not conflict. For comparison, the command then measures the conflicts when "
            + "all nodes write one shared key.",
        "",
        "The command removes its keys at the end. If it is killed, run:",
        "  fdbcli --exec 'writemode on; clearrange rollcall-load/ rollcall-load0'"},
    footer = {
        "", "Machine-readable results: load.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that a heartbeat conflicted.",
        "", "Example:",
        "  scripts/rollcall load --store fdb --nodes 10,100"})
public final class LoadCommand extends MeasuringCommand {
  @Option(names = "--nodes", paramLabel = "N", split = ",", defaultValue = "10,100",
      description = "Cluster sizes, measured in turn (default: ${DEFAULT-VALUE}).")
  @Range("1..10000")
  private List<Integer> nodes;

  @Mixin
  private StoreOptions store;

  @Option(names = "--threads", paramLabel = "N", defaultValue = "64",
      description = "Number of threads, each of which drives its own members (default: ${DEFAULT-VALUE}).")
  @Range("1..1024")
  private int threads;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
      description = "Duration of each measurement (default: ${DEFAULT-VALUE}). Every node runs at least once in "
          + "that time.")
  @Range("4..86400")
  private int seconds;

  @Option(names = "--unpaced",
      description = "Run the members without pauses, to find the capacity. Requires --store fdb.")
  private boolean unpaced;

  @Mixin
  private Options.Seed random;

  record Report(
      String store, boolean paced, double intervalSeconds, int secondsEach, int threads, int processors, long seed,
      List<Load.Result> clusters) {}

  @Override
  public Integer call() throws IOException {
    if (unpaced && store.isEmbedded()) {
      // MemoryStore keeps a limited commit history. At full speed, a descheduled thread would fall behind that history,
      // and its transaction would be counted as a conflict.
      throw new BadInputException("--unpaced needs --store fdb: at full speed the embedded store discards the "
          + "conflict history that a descheduled thread still needs");
    }
    Load.Options options =
        new Load.Options(MembershipConfig.DEFAULT, threads, Duration.ofSeconds(seconds), !unpaced, random.seed);
    return ScratchStore.use(store, scratch -> {
      printf("On %s; %s, %s, %d s each, %s, seed %d%n", scratch.name(), count(PROCESSORS, "processor"),
          count(threads, "thread"), seconds,
          unpaced ? "unpaced" : "a heartbeat each " + options.interval().toMillis() + " ms", random.seed);
      List<Load.Result> results;
      try (Progress progress = Workspace.progress("load", nodes.size())) {
        results = runSizes(progress, nodes, "nodes",
            (size, phase) -> scratch.runAndClear(empty -> new Load(empty, options, phase).run(size)));
      }
      results.forEach(LoadCommand::print);
      Report report = new Report(
          scratch.name(), !unpaced, Seconds.of(options.interval()), seconds, threads, PROCESSORS, random.seed, results);
      return finish("load.json", report, results.stream().noneMatch(Load.Result::heartbeatsConflicted));
    });
  }

  private static void print(Load.Result result) {
    TextTable table = new TextTable().texts(count(result.nodes(), "node")).numbers("steps/s", "trans/s",
        "commits/s", "conflicts", "keys rd/s", "KiB rd/s", "keys w/s", "KiB w/s", "p50 ms", "p99 ms");
    printTable(table, result.rows(), LoadCommand::cells);
    Load.Row heartbeats = result.heartbeats();
    if (result.heartbeatsDuePerSecond() > 0) {
      printf("     %,.1f heartbeats due per second, %,.1f sent; %,d sent after the lease had expired%n",
          result.heartbeatsDuePerSecond(), heartbeats.perSecond(heartbeats.steps()), result.leasesLapsed());
    } else {
      printf("     capacity: %,.0f idle members%n", result.membersServed());
    }
    result.rows().stream().filter(row -> row.failed() > 0)
        .forEach(row -> printf("     %,d of %s '%s' failed%n", row.failed(), count(row.steps(), "step"), row.name()));
    printf("%s conflicts for each commit: heartbeats %.3f, one key for all %.3f%n",
        verdict(!result.heartbeatsConflicted()), heartbeats.conflictsPerCommit(),
        result.sharedKey().conflictsPerCommit());
    if (result.heartbeatsConflicted()) {
      printf("     %s conflicted, though each node has a key of its own and nobody "
          + "joined or died%n", count(heartbeats.counts().conflicts(), "heartbeat"));
    }
  }

  private static List<?> cells(Load.Row r) {
    StoreTraffic.Counts counts = r.counts();
    return List.of(r.name(), decimal(r.perSecond(r.steps()), 1), decimal(r.perSecond(counts.transactions()), 1),
        decimal(r.perSecond(counts.commits()), 1), counts.conflicts(), decimal(r.perSecond(counts.keysRead()), 0),
        decimal(r.perSecond(counts.bytesRead()) / 1024, 1), decimal(r.perSecond(counts.keysWritten()), 1),
        decimal(r.perSecond(counts.bytesWritten()) / 1024, 2), decimal(r.medianMillis(), 2), decimal(r.p99Millis(), 2));
  }
}
