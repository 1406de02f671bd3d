package dev.rollcall.tools.cli;

import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.GitHubActions;
import dev.rollcall.conformance.report.Summary;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.StageResult;
import dev.rollcall.conformance.verify.Verification;
import dev.rollcall.conformance.verify.VerifyOptions;
import dev.rollcall.tools.membership.FdbStores;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "verify",
    description = {
        "Proves and model-checks the spec while production takes every transition, replays traces on production, and "
            + "shows that lost guards are noticed in both.",
        "",
        "Without a set: the standard models. docs/reference/performance.md has the times. With --store fdb: then also "
            + "witnesses and a sample of a covering suite on a live FoundationDB."},
    footer = {"", "Machine-readable results: verdict.json and junit.xml in the output directory.",
        Rollcall.EXIT_CODES})
final class VerifyCommand implements Callable<Integer> {
  private static final List<String> HEADLINE = List.of("NoSplitBrain", "MembershipConsistency");

  static final class SetOption {
    @Option(names = "--quick", description = "Small models only, for every change.")
    boolean quick;

    @Option(names = "--full", description = "All faults at once, too: about two hours.")
    boolean full;

    @Option(names = "--deep", description = "Production alone, in models too large for TLC, until the time is over.")
    boolean deep;
  }

  @ArgGroup
  private SetOption set = new SetOption();

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "60",
      description = "How long --deep takes (default: ${DEFAULT-VALUE}).")
  @Range("1..100000")
  private int minutes;

  @Option(names = "--fresh",
      description = "Run all. Otherwise results of earlier runs are kept for what has not changed since; where CI is set in "
          + "the environment, all is run.")
  private boolean fresh;

  @Option(names = "--fail-fast", negatable = true,
      description = "Whether the first problem ends the run (default: on a terminal).")
  private Boolean failFast;

  @Option(names = "--watch",
      description = "Verify the quick models again after each save, until Ctrl-C. Only scripts/verify of the sources does that.")
  private boolean watch;

  @Mixin
  private Options.Seed random;

  @Mixin
  private StoreOptions store;

  @Option(names = "--every-transition",
      description = "Replay every transition of small models on the store, too: minutes on FoundationDB. Otherwise it is a "
          + "sample, drawn with the seed, that has every action and every refusal.")
  private boolean everyTransition;

  @Mixin
  private Workspace workspace;

  @Override
  public Integer call() throws Exception {
    if (watch) {
      throw new BadInputException(
          "--watch compiles after each save, so it needs the sources: call scripts/verify --watch there");
    }
    if (set.deep) {
      return new DeepExploration(workspace, Production.systems()).run(Duration.ofMinutes(minutes));
    }
    FileChannel lock = workspace.reserve();
    try {
      return verify();
    } finally {
      lock.close();
    }
  }

  private int verify() throws IOException, InterruptedException {
    ModelSet models = set.quick ? ModelSet.QUICK : set.full ? ModelSet.FULL : ModelSet.STANDARD;
    VerifyOptions options = new VerifyOptions(
        workspace.specDir(), workspace.tracesDir(), workspace.outDir(), models, random.seed, workspace.threads(),
        Rollcall.COMMAND, failFast == null ? Operator.REAL.isThere() : failFast,
        fresh || System.getenv("CI") != null, everyTransition);
    Path file = workspace.outDir().resolve("verdict.json");
    // One that is interrupted must not leave the verdict of the run before, nor its page.
    Verdict.unfinished(models.toString(), random.seed).write(file);
    Files.deleteIfExists(ReportCommand.page(workspace));
    Verdict verdict;
    long start = System.nanoTime();
    Optional<FdbStores> stores = store.connect();
    try {
      System.err.printf(Locale.ROOT, "Verifying the %s models of %s, seed %d%n", models, workspace.specDir(),
          random.seed);
      verdict = new Verification(options, Production.systems(stores), Workspace::progress, VerifyCommand::print)
          .reporting(stage -> print(stage, start)).run();
    } catch (BadSpecException e) {
      Verdict unreadable = Verdict.unreadable(models.toString(), random.seed, e.getMessage());
      unreadable.write(file);
      GitHubActions.tell(unreadable, workspace.specDir(), System.getenv(), System.out);
      throw e;
    } finally {
      stores.ifPresent(FdbStores::close);
    }
    Summary summary = new Summary(verdict, System.out);
    if (verdict.verified() || !options.failFast()) {
      summary.print();
    } else {
      // Tables of what went well would only push the problem out of sight.
      summary.printProblems();
    }
    verdict.write(file);
    GitHubActions.tell(verdict, workspace.specDir(), System.getenv(), System.out);
    System.out.println("Details: " + file);
    ReportCommand.write(workspace);
    return verdict.verified() ? Rollcall.VERIFIED : verdict.badInput() ? Rollcall.BAD_INPUT : Rollcall.VIOLATION;
  }

  private static void print(StageResult stage, long start) {
    List<String> named = HEADLINE.stream().filter(stage.properties()::contains).toList();
    String properties = stage.properties().isEmpty() ? "" : "; " + (named.isEmpty()
        ? stage.properties().size() + " properties hold"
        : String.join(", ", named) + " and " + (stage.properties().size() - named.size()) + " more properties hold");
    System.out.printf(Locale.ROOT, "ok   %5.1f s  %s: %s%s%n", (System.nanoTime() - start) / 1e9, stage.stage(),
        stage.evidence(), properties);
  }

  private static void print(String problem) {
    ConsoleProgress.clearLine();
    System.out.println("FAIL " + problem + "\n");
  }
}
