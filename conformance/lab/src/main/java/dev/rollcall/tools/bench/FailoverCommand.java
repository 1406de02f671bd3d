package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "failover",
    description = {
        "Measures the time from a primary's crash to its successor.",
        "",
        "Runs a cluster on the embedded store and repeatedly kills its primary. Measures the time until the store "
            + "accepts the first write of the next primary.",
        "",
        "Prints the bound that the settings imply, and checks that 99 %% of the times are within that bound plus "
            + "one heartbeat interval. In virtual time, steps take no time, so all times must be within the bound "
            + "itself."},
    footer = {
        "", "Machine-readable results: failover.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that the times exceeded this limit.",
        "", "Example:",
        "  scripts/rollcall failover --virtual --rounds 10000"})
public final class FailoverCommand extends MeasuringCommand {
  @Option(names = "--nodes", paramLabel = "N", defaultValue = "5",
      description = "Number of members, including the primary (default: ${DEFAULT-VALUE}).")
  @Range("3..1000")
  private int nodes;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "50",
      description = "Number of times to kill the primary (default: ${DEFAULT-VALUE}).")
  @Range("1..1000000")
  private int rounds;

  @Option(names = "--lease", paramLabel = "TIME", defaultValue = "1s",
      description = "Lease duration (default: ${DEFAULT-VALUE}, too short to survive losing a FoundationDB server).")
  @Range(Range.LEASE)
  private Duration lease;

  @Option(names = "--failure-timeout", paramLabel = "TIME", defaultValue = "1500ms",
      description = "Time without a heartbeat after which a member is considered dead (default: 1.5 leases, and at "
          + "least ${DEFAULT-VALUE}).")
  @Range(Range.FAILURE_TIMEOUT)
  private Duration failureTimeout;

  @Spec
  private CommandSpec command;

  @Mixin
  private Options.Votes votes;

  @Option(names = "--virtual",
      description = "Use virtual time, which allows thousands of rounds and has no measurement noise.")
  private boolean virtual;

  @Mixin
  private Options.Seed random;

  record Report(
      boolean virtual, int nodes, int rounds, long leaseMillis, long failureTimeoutMillis, int votes, int processors,
      long seed, double boundMillis, double p50Millis, double p99Millis, double maxMillis, List<Double> allMillis) {}

  @Override
  public Integer call() throws IOException {
    Failover.Options options = options();
    MemberSettings settings = options.settings();
    printf("%s on the embedded store, %s time; lease %s ms, failure timeout %s ms, a "
        + "heartbeat each %s ms, a poll each %s ms, slots of %s ms, votes %d, seed %d%n", count(nodes, "node"),
        virtual ? "virtual" : "real", millis(options.config().leaseDuration()),
        millis(options.config().failureTimeout()), millis(settings.heartbeatInterval()),
        millis(settings.pollInterval()), millis(settings.electionSlot()), votes.votes, random.seed);
    try (Store store = new MemoryStore()) {
      Failover failover = virtual ? Failover.virtual(options) : Failover.real(store, options);
      return report(options, runJob("failover", count(nodes, "node"),
          phase -> failover.run(round -> phase.accept("round " + (round + 1) + " of " + rounds))));
    }
  }

  private Failover.Options options() {
    return BadInputException.parsed(reason -> reason + "; see --lease, --failure-timeout and --votes", () -> {
      MembershipConfig.Builder builder = MembershipConfig.builder().leaseDuration(lease).votes(votes.votes);
      MembershipConfig config =
          builder.failureTimeout(Options.failureTimeout(command, failureTimeout, builder)).build();
      return new Failover.Options(config, MemberSettings.of(config), nodes, rounds, random.seed);
    });
  }

  private int report(Failover.Options options, MeasuredTimes result) throws IOException {
    Duration bound = options.bound();
    Duration limit = virtual ? bound.plus(Failover.TICK) : bound.plus(options.settings().heartbeatInterval());
    Duration judged = virtual ? result.max() : result.percentile(0.99);
    boolean within = judged.compareTo(limit) <= 0;
    printf("%s from kill to the next primary's write, in ms: p50 %s, p99 %s, max %s%n",
        count(result.sorted().size(), "time"), millis(result.percentile(0.5)), millis(result.percentile(0.99)),
        millis(result.max()));
    printf("bound %s ms: lease expiry + one poll interval + four slots; %d of %d took longer%n",
        millis(bound), result.countAbove(virtual ? limit : bound), result.sorted().size());
    printf("%s %s is %s %s ms, the bound and %s%n", verdict(within),
        virtual ? "max" : "p99", within ? "within" : "beyond", millis(limit),
        virtual ? "one tick of the clock" : "one heartbeat interval");
    return finish("failover.json", new Report(virtual, nodes, rounds, lease.toMillis(), failureTimeout.toMillis(),
        votes.votes, PROCESSORS, random.seed, MeasuredTimes.millis(bound), result.millis(0.5), result.millis(0.99),
        result.millis(1), result.sorted().stream().map(MeasuredTimes::millis).toList()), within);
  }

  private static String millis(Duration time) {
    return TextTable.decimal(MeasuredTimes.millis(time), 0);
  }
}
