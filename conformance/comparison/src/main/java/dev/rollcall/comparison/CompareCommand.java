package dev.rollcall.comparison;

import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.result.JsonReport;
import dev.rollcall.comparison.result.MarkdownReport;
import dev.rollcall.comparison.result.Results;
import dev.rollcall.comparison.run.Comparison;
import dev.rollcall.comparison.run.Plan;
import dev.rollcall.comparison.run.Scenario;
import dev.rollcall.comparison.run.Workspace;
import dev.rollcall.comparison.server.FdbServer;
import dev.rollcall.comparison.server.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code scripts/compare}. */
@Command(name = "scripts/compare", sortOptions = false, abbreviateSynopsis = true, showDefaultValues = true,
    usageHelpWidth = 110, exitCodeOnExecutionException = CompareCommand.INCOMPLETE,
    description = {"Measures elections and locks with Rollcall, Curator, etcd and a hand-written lease side by side.",
        "Starts its own servers on 127.0.0.1. Prints progress to standard error and a Markdown table to standard "
            + "output. The method is described in conformance/comparison/README.md.",
        ""},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:Every trial was measured.",
        "1:A store accepted a stale fenced write, Rollcall had two leaders at once, or a lock had two holders.",
        "2:An option is invalid, a program is missing, or a trial failed.", "130:Interrupted by Ctrl-C."})
public final class CompareCommand implements Callable<Integer> {
  static final int VIOLATION = 1;
  static final int INCOMPLETE = 2;

  @Option(names = "--peers", split = ",", paramLabel = "PEER", defaultValue = "rollcall,election,curator,etcd,lease",
      description = "What to compare. rollcall is Rollcall's primary, and election a named election of Rollcall.")
  List<Peer> peers = List.of();

  @Option(names = "--scenarios", split = ",", paramLabel = "NAME", defaultValue = "idle,failover,handover,pause",
      description = "What to measure. The scenario locks is also available, for the peers election, curator and etcd.")
  List<Scenario> scenarios = List.of();

  @Option(names = "--rounds", paramLabel = "N", description = "Trials of each fault for each peer.")
  int rounds = 10;

  @Option(names = "--time-limit", paramLabel = "SECONDS",
      description = "Do not start a round that would probably end after this time. The first round always runs.")
  @Nullable
  Integer timeLimit;

  @Option(names = "--lease", paramLabel = "SECONDS",
      description = "Duration of leases and sessions, from 2 to 60. A lease shorter than 10 can expire when a "
          + "FoundationDB server is lost.")
  int lease = 3;

  @Option(names = "--round-trip", split = ",", paramLabel = "TIME",
      description = "Add a network delay between the candidates and their stores, such as 30ms. Each delay gets its "
          + "own table.")
  @Nullable
  List<String> roundTrips;

  @Option(names = "--idle-window", paramLabel = "SECONDS",
      description = "How long to measure idle candidates. A multiple of 5, the period of FoundationDB's counters.")
  int idleWindow = 60;

  @Option(names = "--seed", paramLabel = "N", description = "Seeds the delay before each fault. Random by default.")
  @Nullable
  Long seed;

  @Option(names = "--fdb-engine", paramLabel = "ENGINE", description = "FoundationDB's storage engine: ssd or memory.")
  FdbServer.Engine engine = FdbServer.Engine.SSD;

  @Option(names = "--fdbserver", paramLabel = "PROGRAM", description = "A path, or a name on the PATH.")
  String fdbserver = "fdbserver";

  @Option(names = "--fdbcli", paramLabel = "PROGRAM", description = "A path, or a name on the PATH.")
  String fdbcli = "fdbcli";

  @Option(names = "--etcd", paramLabel = "PROGRAM", description = "A path, or a name on the PATH.")
  String etcd = "etcd";

  @Option(names = "--out", paramLabel = "DIR", showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Each run writes results.md, results.json and logs to a new subdirectory of DIR. Default: "
          + "target/comparison")
  Path out = Path.of(System.getProperty("rollcall.home", ""), "target", "comparison");

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Print this help.")
  boolean help;

  private final PrintWriter output;
  private final PrintWriter errors;

  private CompareCommand(PrintWriter output, PrintWriter errors) {
    this.output = output;
    this.errors = errors;
  }

  public static void main(String[] args) {
    System.exit(execute(new PrintWriter(System.out, true, StandardCharsets.UTF_8),
        new PrintWriter(System.err, true, StandardCharsets.UTF_8), args));
  }

  static int execute(PrintWriter output, PrintWriter errors, String... args) {
    return commandLine(output, errors).execute(args);
  }

  static CommandLine commandLine(PrintWriter output, PrintWriter errors) {
    return new CommandLine(new CompareCommand(output, errors)).setOut(output).setErr(errors)
        .setCaseInsensitiveEnumValuesAllowed(true).setParameterExceptionHandler((problem, given) -> {
          errors.println(problem.getMessage() + "\nSee scripts/compare --help.");
          return INCOMPLETE;
        });
  }

  @Override
  public Integer call() throws InterruptedException {
    List<Duration> delays = roundTrips == null ? List.of(Duration.ZERO)
        : roundTrips.stream().map(time -> time.matches("\\d{1,9}ms") ? time.replace("ms", "") : "0") // 0 is refused.
            .map(Long::parseLong).distinct().map(Duration::ofMillis).toList();
    Plan plan = new Plan(peers.stream().distinct().toList(), scenarios.stream().distinct().toList(), rounds,
        Optional.ofNullable(timeLimit).map(Duration::ofSeconds), Duration.ofSeconds(lease), delays,
        Duration.ofSeconds(idleWindow), seed == null ? new SplittableRandom().nextInt(1_000_000) : seed,
        new Programs(fdbserver, fdbcli, etcd), engine);
    List<String> problems = invalidOptions(delays);
    if (problems.isEmpty()) {
      problems = plan.programs().missing(plan.peers());
    }
    if (!problems.isEmpty()) {
      problems.forEach(errors::println);
      return INCOMPLETE;
    }
    try (Workspace workspace = Workspace.create(out)) {
      Runtime.getRuntime().addShutdownHook(new Thread(workspace::close));
      return run(plan, workspace);
    } catch (IOException e) {
      errors.println("Cannot write to " + out + ": " + e);
      return INCOMPLETE;
    }
  }

  private List<String> invalidOptions(List<Duration> delays) {
    List<String> problems = new ArrayList<>();
    if (peers.isEmpty() || scenarios.isEmpty()) {
      problems.add("--peers and --scenarios must not be empty.");
    }
    if (scenarios.contains(Scenario.LOCKS) && peers.stream().noneMatch(Peer::hasLocks)) {
      problems.add("--scenarios locks needs one of the peers election, curator and etcd.");
    }
    if (rounds < 1) {
      problems.add("--rounds must be at least 1.");
    }
    if (timeLimit != null && timeLimit < 1) {
      problems.add("--time-limit must be at least 1.");
    }
    if (lease < 2 || lease > 60) {
      problems.add("--lease must be from 2 to 60.");
    }
    if (roundTrips != null
        && (delays.isEmpty() || delays.stream().anyMatch(delay -> delay.isZero() || delay.toMillis() > lease * 250L))) {
      problems.add("--round-trip must be from 1ms to a quarter of the lease, in milliseconds, as in 2ms,30ms.");
    }
    if (idleWindow < 5 || idleWindow % 5 != 0) {
      problems.add("--idle-window must be a positive multiple of 5.");
    }
    return problems;
  }

  private int run(Plan plan, Workspace workspace) throws IOException, InterruptedException {
    errors.println("Seed " + plan.seed() + ". Results and logs: " + workspace.directory());
    List<Results> results;
    try {
      results = new Comparison(plan, workspace, errors::println).run();
    } catch (IOException e) {
      if (!workspace.isClosed()) { // After Ctrl-C, the failure is only a consequence.
        errors.println("The run failed: " + e.getMessage());
      }
      return INCOMPLETE;
    }
    String table = String.join("\n", results.stream().map(MarkdownReport::of).toList());
    output.print(table);
    output.flush();
    Files.writeString(workspace.directory().resolve("results.md"), table);
    for (Results each : results) {
      String suffix = results.size() == 1 ? "" : "-" + each.conditions().roundTripMillis() + "ms";
      Files.writeString(workspace.directory().resolve("results" + suffix + ".json"), JsonReport.of(each));
    }
    return verdict(results, errors);
  }

  static int verdict(List<Results> results, PrintWriter errors) {
    List<Peer> violators = results.stream().flatMap(each -> each.violators().stream()).distinct().toList();
    if (!violators.isEmpty()) {
      errors.println("Violated a guarantee: " + violators);
      return VIOLATION;
    }
    int failed = results.stream().mapToInt(Results::failedTrials).sum();
    if (failed > 0) {
      errors.println("Failed trials: " + failed + ". The reasons are in the JSON results.");
      return INCOMPLETE;
    }
    return 0;
  }
}
