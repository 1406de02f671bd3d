package dev.rollcall.tools.demo;

import dev.rollcall.tools.cli.Operator;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.demo.TimelineView.Speed;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.verify.GuardOption;
import dev.rollcall.tools.workspace.ListOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "demo",
    customSynopsis = {
        "rollcall demo [--storm [--minutes=N]] [OPTIONS]"},
    description = {
        "Shows five members surviving crashes, pauses and partitions.",
        "",
        "Runs the real implementation in one process, in virtual time. The primary is killed, the next one is "
            + "paused, the store becomes unavailable, and the network is partitioned. A timeline shows each member, "
            + "and captions explain why the cluster stays safe. The safety properties are checked each time a "
            + "member runs.",
        "",
        "The same seed gives the same output. The demo takes about 40 s on a terminal, and runs without delays "
            + "elsewhere.",
        "",
        "A legend above the timeline explains its symbols. A '!' after the time marks two acting primaries, "
            + "as with --without NodeJoin.first."},
    footer = {
        "", "Exit codes: 0 all properties held, 1 a property or expectation failed, 2 bad usage.",
        "", "Examples:",
        "  scripts/rollcall demo",
        "  scripts/rollcall demo --storm --minutes 60 --seed 42 --fast",
        "  scripts/rollcall demo --without SendHeartbeat.alive"})
public final class DemoCommand implements Callable<Integer> {
  @Spec
  private CommandSpec command;

  @Mixin
  private Options.Seed random;

  /** An option group, so that {@code --minutes} requires {@code --storm}. */
  static final class StormOptions {
    @Option(names = "--storm", required = true, description = "Run a randomized fault schedule instead of the script.")
    @SuppressWarnings("UnusedVariable") // Only the presence of the option group is tested.
    private boolean storm;

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "10",
        description = "Length of the randomized schedule in virtual minutes (default: ${DEFAULT-VALUE}).")
    @Range("1..100000")
    private int minutes;
  }

  @ArgGroup(exclusive = false)
  private StormOptions storm;

  @Option(names = "--speed", paramLabel = "N", defaultValue = "6",
      description = "Virtual seconds per real second (default: ${DEFAULT-VALUE}).")
  @Range("0.01..1000")
  private double speed;

  @Option(names = "--fast", description = "Run without delays.")
  private boolean fast;

  @Option(names = "--no-color",
      description = "Print plain text. This is the default without a terminal, or if NO_COLOR is set.")
  private boolean plain;

  @Mixin
  private GuardOption guard;

  @Mixin
  private ListOption list;

  @Override
  public Integer call() {
    if (list.isWanted()) {
      return ListOption.print(MemberActions.guards());
    }
    if (fast) {
      Options.refuse(command, "with --fast", "--speed");
    }
    MemberActions actions = MemberActions.of(guard);
    String without = guard.without;
    boolean live = Rollcall.environment(command).operator().isInteractive();
    Speed playback = fast || !live ? Speed.FAST : new Speed(Rollcall.environment(command).clock(), speed);
    System.out.println("Five members, virtual time, seed " + random.seed
        + (without == null ? "" : ", without the guard " + without));
    Demo demo = new Demo(actions, random.seed, theme(live), playback, System.out, Operator.columns());
    boolean held = storm == null ? demo.playScript() : demo.playRandom(Duration.ofMinutes(storm.minutes));
    System.out.println();
    if (!held) {
      System.out.println("VIOLATED with seed " + random.seed + ". To see it again: " + reproduceCommand());
      return Rollcall.VIOLATION;
    }
    System.out.println("All held, with seed " + random.seed + ".");
    if (without != null) {
      System.out.println("This run did not need " + without + ". To see a run that does: scripts/rollcall mutants "
          + without);
      return Rollcall.VERIFIED;
    }
    System.out.println("""

        What to try next
          scripts/rollcall demo --storm --seed 42                a randomized fault schedule
          scripts/rollcall demo --without SendHeartbeat.alive    this demo with one guard removed
          scripts/verify --quick                                 the exhaustive checks""");
    return Rollcall.VERIFIED;
  }

  private String reproduceCommand() {
    return "scripts/rollcall demo --seed " + random.seed
        + (storm == null ? "" : " --storm --minutes " + storm.minutes)
        + guard.asArguments();
  }

  private Theme theme(boolean live) {
    if (plain || !live || Rollcall.environment(command).variables().containsKey("NO_COLOR")) {
      return Theme.PLAIN;
    }
    boolean isUtf8 = Operator.terminal().filter(it -> it.charset().equals(StandardCharsets.UTF_8)).isPresent();
    return isUtf8 ? Theme.UNICODE : Theme.COLOURED;
  }
}
