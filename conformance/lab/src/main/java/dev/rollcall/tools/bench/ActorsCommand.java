package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextTable.decimal;

import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.verify.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "actors",
    description = {
        "Measures actor downtime during restarts and after a crash.",
        "",
        "Runs members and their actors in this process, in real time. Measures how long actors are unavailable "
            + "during a rolling restart, during rebalancing, and after one member is lost. Also counts the "
            + "transactions of each phase and of the idle cluster."},
    footer = {
        "", "Machine-readable results: actors.json in the output directory.",
        Rollcall.EXIT_CODES + " Here 1 means that after the restarts the actors were unbalanced: two members differed "
            + "by more than one actor, and by more than 10 %% of the average.",
        "", "Example:",
        "  scripts/rollcall actors --members 10 --actors 100000"})
public final class ActorsCommand extends MeasuringCommand {
  @Option(names = "--members", paramLabel = "N", defaultValue = "5",
      description = "Number of members (default: ${DEFAULT-VALUE}).")
  @Range("2..100")
  private int members;

  @Option(names = "--actors", paramLabel = "N", defaultValue = "1000",
      description = "Number of actors (default: ${DEFAULT-VALUE}).")
  @Range("1..1000000")
  private int actors;

  @Option(names = "--lease", paramLabel = "MS", defaultValue = "10000",
      description = "Lease duration in milliseconds (default: ${DEFAULT-VALUE}).")
  @Range("100..600000")
  private int lease;

  @Option(names = "--rest", paramLabel = "N", defaultValue = "60",
      description = "Idle seconds before and after the restarts (default: ${DEFAULT-VALUE}).")
  @Range("1..3600")
  private int rest;

  @Option(names = "--backwards", description = "Restart the last node first.")
  private boolean backwards;

  @Mixin
  private StoreOptions store;

  record Report(String store, int leaseMillis, int processors, boolean backwards, ActorLoad.Result result) {}

  @Override
  public Integer call() throws IOException {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(Duration.ofMillis(lease)).build();
    ActorLoad.Options options = new ActorLoad.Options(config, members, actors, Duration.ofSeconds(rest), backwards);
    return ScratchStore.use(store, scratch -> {
      ActorLoad.Result result =
          runJob("actors", "actors", phase -> new ActorLoad(scratch.store(), options, phase).run());
      print(scratch.name(), result);
      return finish("actors.json", new Report(scratch.name(), lease, PROCESSORS, backwards, result), result.isEven());
    });
  }

  private void print(String storeName, ActorLoad.Result result) {
    printf("%s on %s, on %s; %s, lease %d ms%n", count(actors, "actor"), count(members, "member"), storeName,
        count(PROCESSORS, "processor"),
        lease);
    printTable(new TextTable().texts("").numbers("s", "trans", "moves per actor", "downtime: p50 s", "p99 s", "max s"),
        result.phases(), phase -> List.of(phase.name(), decimal(phase.seconds(), 2), phase.transactions(),
            decimal((double) phase.moves() / actors, 2), decimal(phase.idleMedianSeconds(), 3),
            decimal(phase.idleP99Seconds(), 3), decimal(phase.idleMostSeconds(), 3)));
    Long bytesPerActor = result.bytesPerActor();
    printf("%nidle: %.1f transactions a second; heap: %s%n", result.idleTransactions(), bytesPerActor == null
        ? "measured with " + decimal(ActorLoad.MIN_ACTORS_FOR_HEAP, 0) + " actors or more"
        : decimal(bytesPerActor, 0) + " bytes per actor");
    printf("%s %d s after the restarts, each member has %,d to %s%n",
        verdict(result.isEven()), rest, result.fewest(), count(result.most(), "actor"));
  }
}
