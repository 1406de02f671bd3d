package dev.rollcall.tools.interleave;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "interleave",
    description = {
        "Tests the thread interleavings of two members.",
        "",
        "Explores the orders in which the threads of two members can run, with one actor, election or lock, and "
            + "checks what their applications observe. It controls the next task, the application's calls, the "
            + "outcomes of commits, and delays.",
        "",
        "It first tries all runs within the bounds, and then longer random runs. A failing run is minimized and "
            + "printed.",
        "",
        "Limits: if two tasks overlap, the one that started later always finishes first. Election jobs and the waiting "
            + "in ClusterMember.close() are not explored; 'simulate --scenario all' runs them in virtual time."},
    footer = {
        "", Rollcall.EXIT_CODES,
        "", "Examples:",
        "  scripts/rollcall interleave",
        "  scripts/rollcall interleave --calls 3 --deviations 0 --seeds 100000",
        "  scripts/rollcall interleave --replay 0:1,1:2"})
public final class InterleaveCommand implements Callable<Integer> {
  @Option(names = "--calls", paramLabel = "N", defaultValue = "2",
      description = "Maximum number of application calls in the exhaustive runs (default: ${DEFAULT-VALUE}).")
  @Range("0..10")
  private int calls;

  @Option(names = "--deviations", paramLabel = "N", defaultValue = "1",
      description = "Maximum number of faults, delays, early calls or reordered tasks in the exhaustive runs (default: "
          + "${DEFAULT-VALUE}).")
  @Range("0..10")
  private int deviations;

  @Option(names = "--stalls", paramLabel = "N", defaultValue = "1",
      description = "Maximum number of deviations that last longer than the lease or the drain timeout (default: "
          + "${DEFAULT-VALUE}).")
  @Range("0..10")
  private int stalls;

  @Option(names = "--seeds", paramLabel = "N", defaultValue = "20000",
      description = "Number of random runs, with the seeds 1 to N (default: ${DEFAULT-VALUE}).")
  @Range("0..1000000000")
  private int seeds;

  @Option(names = "--replay", paramLabel = "CHOICES", description = "Show only the run with these choices.")
  private String replay;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    Interleavings interleavings = new Interleavings(MemberFactory.STANDARD);
    if (replay != null) {
      Options.refuse(command, "with --replay", "--calls", "--deviations", "--stalls", "--seeds");
      Interleavings.Replay run =
          interleavings.replay(BadInputException.parsed("--replay", () -> Choices.parse(replay)));
      print(run);
      System.out.println((run.violations().isEmpty() ? "ok   " : "FAIL ") + run.choices());
      return Rollcall.exitCode(run.violations().isEmpty());
    }
    interleavings.exhaust(calls, deviations, stalls);
    long exhausted = interleavings.runs();
    LongStream.rangeClosed(1, seeds).forEach(interleavings::sample);
    interleavings.failures().forEach((property, run) -> {
      System.out.println("FAIL " + property);
      print(run);
      System.out.println("     repeat with: scripts/rollcall interleave --replay " + run.choices());
    });
    System.out.printf(Locale.ROOT,
        "%s %,d of %s failed; %,d are all with --calls %d --deviations %d --stalls %d%n",
        interleavings.failed() == 0 ? "ok  " : "FAIL", interleavings.failed(), count(interleavings.runs(), "run"),
        exhausted, calls,
        deviations, stalls);
    return Rollcall.exitCode(interleavings.failed() == 0);
  }

  private static void print(Interleavings.Replay run) {
    System.out.println("Timeline in s, * is a choice:");
    run.lines().forEach(System.out::println);
    run.violations().forEach((property, why) -> System.out.println("     VIOLATED " + property + ": " + why));
  }
}
