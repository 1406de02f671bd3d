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
import java.util.Locale;
import java.util.concurrent.Callable;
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
        Rollcall.EXIT_CODES + " Here 1 means that after the restarts one member had more than 10 %% plus one "
            + "actor more than another.",
        "", "Example:",
        "  scripts/rollcall actors --members 10 --actors 100000"})
public final class ActorsCommand implements Callable<Integer> {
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

  @Mixin
  private Options.Results out;

  record Report(String store, int leaseMillis, int processors, boolean backwards, ActorLoad.Result result) {}

  @Override
  public Integer call() throws IOException {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(Duration.ofMillis(lease)).build();
    try (Load.Place place = LoadCommand.open(store); Progress progress = Workspace.progress("actors", 1)) {
      ActorLoad.Result result = new ActorLoad(place.store(),
          new ActorLoad.Options(config, members, actors, Duration.ofSeconds(rest), backwards),
          what -> progress.at("actors", what)).run();
      progress.done("actors");
      print(place, result);
      out.write("actors.json",
          new Report(place.name(), lease, Runtime.getRuntime().availableProcessors(), backwards, result));
      return Rollcall.exitCode(result.isEven());
    } catch (StoreUnavailableException e) {
      throw new BadInputException("the store became unavailable: " + e.getMessage());
    }
  }

  private void print(Load.Place place, ActorLoad.Result result) {
    System.out.printf(Locale.ROOT, "%,d actors on %d members, on %s; %d processors, lease %d ms%n%n", result.actors(),
        result.members(), place.name(), Runtime.getRuntime().availableProcessors(), lease);
    TextTable table = new TextTable().texts("").numbers("s", "trans", "moves an actor", "nowhere: p50 s", "p99 s", "most s");
    result.phases().forEach(phase -> table.row(phase.name(), decimal(phase.seconds(), 2), phase.transactions(),
        decimal((double) phase.moves() / result.actors(), 2), decimal(phase.idleMedianSeconds(), 3),
        decimal(phase.idleP99Seconds(), 3), decimal(phase.idleMostSeconds(), 3)));
    table.lines().forEach(System.out::println);
    System.out.printf(Locale.ROOT, "%nidle: %.1f transactions a second; heap: %s%n",
        result.idleTransactions(), result.bytesPerActor() == null
            ? String.format(Locale.ROOT, "measured with %,d actors or more", ActorLoad.ENOUGH_FOR_HEAP)
            : String.format(Locale.ROOT, "%,d bytes an actor", result.bytesPerActor()));
    System.out.printf(Locale.ROOT, "%s %d s after the restarts, each member has %,d to %,d actors%n",
        result.isEven() ? "ok  " : "FAIL", rest, result.fewest(), result.most());
  }
}
