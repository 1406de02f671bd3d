package dev.rollcall.tools.bench;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextTable.decimal;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.conformance.model.ModelExploration.KnownSpec;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.tools.bench.Comparison.Contender;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.verify.Production;
import dev.rollcall.tools.workspace.ListOption;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "benchmark",
    description = {
        "Compares the speed of TLC and of conformance checking.",
        "",
        "Times the following runs of one model, one after another in one process: TLC alone; TLC while the "
            + "implementation takes every transition; the same with unknown commit outcomes and injected store "
            + "failures; and the implementation alone, with one thread and with several.",
        "",
        "Compare the ratios, not the absolute times. On a shared machine, compare the ratios of CPU time."},
    footer = {
        "", "Machine-readable results: benchmark.json in the output directory.",
        Rollcall.EXIT_CODES,
        "", "Example:",
        "  scripts/rollcall benchmark Crashes --rounds 3"})
public final class BenchmarkCommand implements Callable<Integer> {
  @Parameters(paramLabel = "MODEL", arity = "0..1", defaultValue = "QuickAll",
      description = "Name of a model in models.json (default: ${DEFAULT-VALUE}).")
  private String name;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
      description = "Number of measured rounds, after one warm-up round (default: ${DEFAULT-VALUE}).")
  @Range("1..1000")
  private int rounds;

  @Option(names = "--workers", paramLabel = "N", defaultValue = "1",
      description = "Number of TLC workers (default: ${DEFAULT-VALUE}).")
  @Range(Range.THREADS)
  private int workers;

  @Mixin
  private ListOption list;

  @Mixin
  private Workspace workspace;

  @Override
  public Integer call() throws IOException {
    workspace.refuseTraces();
    Manifest manifest = workspace.manifest();
    if (list.isWanted()) {
      return ListOption.print(manifest);
    }
    Manifest.Model model = Workspace.model(manifest, name);
    if (!model.conformance()) {
      throw Workspace.notExplorable(model);
    }
    ExploreOptions failing = ExploreOptions.ALL.without(Check.LATE_SETTLEMENT);
    List<Contender> contenders = new ArrayList<>(List.of(
        new Contender("TLC alone", () -> check(model)),
        new Contender("exploring", () -> explore(model, failing.without(Check.UNKNOWN_OUTCOME, Check.TORN_STEP))),
        new Contender("exploring with failing stores", () -> explore(model, failing))));
    if (model.digestOf(workspace.specDir()).isPresent()) {
      contenders.add(new Contender("implementation alone", () -> exploreAlone(model, 1)));
      contenders.add(new Contender("implementation alone, " + count(workspace.threads(), "thread"),
          () -> exploreAlone(model, workspace.threads())));
    }
    MeasuringCommand.printf("%s: %s, %s, %s; %s, heap of %,d MiB, Java %s%n",
        model.name(), count(model.distinct(), "state"), count(model.transitions(), "transition"),
        count(workers, "worker"), count(MeasuringCommand.PROCESSORS, "processor"),
        Runtime.getRuntime().maxMemory() >> 20, System.getProperty("java.version"));
    List<Comparison.Row> rows =
        MeasuringCommand.runJob("benchmark", name, phase -> new Comparison(contenders, phase).run(rounds));
    print(model, rows);
    workspace.write("benchmark.json", rows);
    return Rollcall.VERIFIED;
  }

  private long check(Manifest.Model model) {
    CheckResult result = Tlc.check(ModelCheck.runOf(workspace.specDir(), model, shown -> {}).withWorkers(workers));
    return require(model, result.passed(), result.stats().transitions());
  }

  private long explore(Manifest.Model model, ExploreOptions options) {
    ModelExploration explored = ModelExploration.inLockstep(workspace.specDir(), model, workers,
        Production.systems().of(model).factory(), options, List.of(), shown -> {});
    return require(model, explored.exploration().passed(), explored.exploration().performed());
  }

  private long exploreAlone(Manifest.Model model, int threads) {
    ExplorableSystem.Factory factory = Production.systems().of(model).factory();
    ModelExploration explored = ModelExploration.run(workspace.specDir(), model,
        KnownSpec.pinned(workspace.specDir(), model, factory), threads, factory,
        ExploreOptions.ALL.withChecks(ClosedExplorer.STEPS), List.of(), shown -> {});
    return require(model, explored.passed(), explored.exploration().performed());
  }

  /** Returns the transition count, or rejects an incomplete run, whose time would be misleadingly short. */
  private static long require(Manifest.Model model, boolean complete, long transitions) {
    if (!complete) {
      throw new BadInputException(model.name() + " was not explored completely; see scripts/rollcall explore "
          + model.name());
    }
    return transitions;
  }

  private static void print(Manifest.Model model, List<Comparison.Row> rows) {
    TextTable table = new TextTable().texts("").numbers("min s", "median", "max", "ratio", "CPU ratio", "transitions/s",
        "peak MiB", "B/state");
    for (Comparison.Row row : rows) {
      table.row(row.name(), decimal(Collections.min(row.seconds()), 2), decimal(row.medianSeconds(), 2),
          decimal(Collections.max(row.seconds()), 2), decimal(row.medianRatio(), 2), decimal(row.medianCpuRatio(), 2),
          decimal(row.transitions() / row.medianSeconds(), 0), row.peakBytes() >> 20,
          row.peakBytes() / model.distinct());
    }
    table.lines().forEach(System.out::println);
  }
}
