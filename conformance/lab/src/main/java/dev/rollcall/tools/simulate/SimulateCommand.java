package dev.rollcall.tools.simulate;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.operate.JournalLines;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario.Outcome;
import dev.rollcall.tools.simulate.schedule.FailedSchedules;
import dev.rollcall.tools.simulate.schedule.GuidedSource;
import dev.rollcall.tools.simulate.schedule.LinkOptions;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduleFile;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Simulation;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import dev.rollcall.tools.simulate.schedule.SimulationRuns;
import dev.rollcall.tools.verify.GuardOption;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "simulate",
    description = {
        "Tests the runtime with randomized fault schedules.",
        "",
        "Runs members through schedules of faults and requests on the embedded store, in virtual time. A seed "
            + "determines the schedule and the whole run.",
        "",
        "Checks the safety properties each time a member runs. Also checks that no stale write takes effect, that "
            + "applications observe what is guaranteed, and that the cluster recovers in time after the faults end.",
        "",
        "A failing schedule is minimized, shown as a timeline, and saved. See docs/running-checks.md."},
    footer = {
        "", Rollcall.EXIT_CODES,
        "", "Examples:",
        "  scripts/rollcall simulate --seeds 1000",
        "  scripts/rollcall simulate --seed 42 --save schedule.json",
        "  scripts/rollcall simulate --faults NodeCrash=10,SlowStore=0",
        "  scripts/rollcall simulate --faults Campaign=10",
        "  scripts/rollcall simulate --scenario all --first-seed 5000 --minutes 10",
        "  scripts/rollcall simulate --without SendHeartbeat.alive"})
public final class SimulateCommand implements Callable<Integer> {
  private static final int SEEDS = 500;
  private static final int FULL = 20_000;
  private static final int MAX_EXPLAINED = 3;
  private static final int MAX_RATE = 1000;
  private static final List<String> SCENARIO_OPTIONS =
      List.of("--scenario", "--seed", "--seeds", "--first-seed", "--minutes", "--threads", "--without");
  /** The options that determine the run of a seed. */
  private static final List<String> SEED_OPTIONS =
      List.of("--nodes", "--lasts", "--faults", "--round-trip", "--read-version", "--without");

  @Spec
  private CommandSpec command;

  @Option(names = "--seeds", paramLabel = "N",
      description = "Run the schedules of N consecutive seeds (default: " + SEEDS + ").")
  @Range("1..10000000")
  private Integer seeds;

  @Option(names = "--first-seed", paramLabel = "N",
      description = "Begin at this seed (default: 1, or 0 for scenarios).")
  @Range("0..1000000000000000")
  private Long firstSeed;

  @Option(names = "--full", description = "Same as --seeds " + FULL + ".")
  private boolean full;

  @Option(names = "--seed", paramLabel = "N", description = "Run the schedule of this seed, and show its timeline.")
  @Range(Range.SEED)
  private Long seed;

  @Option(names = "--schedule", paramLabel = "FILE",
      description = "Run the schedule in this file, and show its timeline.")
  private Path file;

  @Option(names = "--scenario", paramLabel = "NAME",
      description = "Run the scenario with this name, or the scenarios of the guarantee with this name. 'all' runs "
          + "every scenario. With --seed, show that run's timeline. With --seeds, run each variant N times. With "
          + "--minutes, run each variant once, and then again with further seeds until the time is up.")
  private String scenario;

  @Option(names = "--minutes", paramLabel = "N",
      description = "Search for N minutes. Without --scenario or --uniform, the search is coverage-guided: it mutates "
          + "the schedules that reached new states.")
  @Range("0.01..100000")
  private Double minutes;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "5",
      description = "Initial number of processes (default: ${DEFAULT-VALUE}).")
  @Range("1..100")
  private int nodes;

  @Option(names = "--lasts", paramLabel = "TIME", defaultValue = "5m",
      description = "Virtual time after which all faults end (default: ${DEFAULT-VALUE}).")
  @Range("1s..24h")
  private Duration lasts;

  @Option(names = "--uniform", description = "With --minutes: generate each schedule independently of earlier ones.")
  private boolean uniform;

  @Option(names = "--journal", paramLabel = "FILE",
      description = "With --seed or --schedule: enable the journal, and write it to this file as JSON lines.")
  private Path journal;

  @Option(names = "--save", paramLabel = "FILE",
      description = "With --seed: write the schedule to this file, which you can edit and run with --schedule.")
  private Path save;

  @Option(names = "--faults", paramLabel = "NAME=RATE", split = ",",
      description = "Relative rates of these faults or requests in random schedules. A fault with rate 0 is never "
          + "chosen at random, but may still be part of another fault. ScheduledAction.java has the defaults.")
  private Map<String, Double> faults = Map.of();

  @Mixin
  private GuardOption guard;

  @Mixin
  private LinkOptions latency;

  @Option(names = "--threads", paramLabel = "N",
      description = "Number of parallel runs (default: " + SimulationRuns.THREADS_PER_PROCESSOR + " per processor).")
  @Range(Range.THREADS)
  private Integer threads;

  @Mixin
  private Options.Results out;

  @Override
  public Integer call() throws IOException {
    MemberActions actions = MemberActions.of(guard);
    ScheduleGenerator generator = new ScheduleGenerator(nodes, lasts, rates());
    if (Stream.of(seeds, full ? FULL : null, seed, file, minutes).filter(Objects::nonNull).count() > 1) {
      throw new BadInputException("give only one of --seeds, --full, --seed, --schedule and --minutes");
    }
    if (firstSeed != null && (seed != null || file != null)) {
      throw new BadInputException("--first-seed begins a series of runs: remove it, or give --seeds or --minutes");
    }
    if (scenario != null) {
      return scenarios(actions);
    }
    if (journal != null && seed == null && file == null) {
      throw new BadInputException("--journal records a single run: give --seed or --schedule, too");
    }
    if (save != null && seed == null) {
      throw new BadInputException("--save writes the schedule of one seed: give --seed, too");
    }
    if (minutes == null) {
      Options.refuse(command, "without --minutes", "--uniform");
    }
    if (file != null) {
      Options.refuse(command, "with --schedule", "--faults", "--nodes", "--lasts");
      Schedule schedule = latency.apply(ScheduleFile.read(file.toString(), TextFile.read(file)));
      schedule.beyondAssumptions().forEach(beyond -> System.out.println(
          "This schedule breaks an assumption of the protocol, so a violation need not be a bug: "
              + beyond));
      return one(schedule, actions);
    } else if (seed != null) {
      Schedule schedule = latency.apply(generator.generate(seed));
      if (save != null) {
        Files.writeString(save, ScheduleFile.write(schedule));
        System.out.println("Schedule: " + save);
      }
      return one(schedule, actions);
    }
    return minutes == null ? seeds(generator, actions) : minutes(generator, actions);
  }

  private Map<ScheduledAction, Double> rates() {
    Map<ScheduledAction, Double> rates = new TreeMap<>(ScheduleGenerator.WITH_APPLICATIONS);
    ScheduleGenerator.OPT_IN.forEach(fault -> rates.put(fault, 0.0));
    faults.forEach((name, rate) -> {
      ScheduledAction fault = rates.keySet().stream().filter(known -> known.toString().equals(name)).findFirst()
          .orElseThrow(() -> new BadInputException("--faults: no fault is named " + name + "; give some of "
              + String.join(", ", rates.keySet().stream().map(ScheduledAction::toString).toList())));
      if (!(rate >= 0 && rate <= MAX_RATE)) {
        throw new BadInputException("--faults: " + name + " is " + rate + "; give a number from 0 to " + MAX_RATE);
      }
      rates.put(fault, rate);
    });
    if (rates.values().stream().allMatch(rate -> rate == 0)) {
      throw new BadInputException("--faults: all are 0; give at least one a higher rate");
    }
    return rates;
  }

  private int one(Schedule schedule, MemberActions actions) throws IOException {
    Simulation simulation = new Simulation(schedule, actions, true);
    if (journal != null) {
      simulation.keepJournal();
    }
    SimulationResult result = simulation.run();
    if (journal != null) {
      Files.write(journal, simulation.journal().stream().map(JournalLines::line).toList());
      System.out.println("Journal: " + journal);
    }
    FailedSchedules.print(result);
    System.out.printf(Locale.ROOT, "%s %,d faults and requests, %d skipped; %s checked%n",
        result.passed() ? "ok  " : "FAIL", schedule.entries().size(), result.idle(),
        count(result.checked(), "state"));
    return Rollcall.exitCode(result.passed());
  }

  private int scenarios(MemberActions actions) {
    Options.refuseOthers(command, "with --scenario", SCENARIO_OPTIONS);
    List<GuaranteeScenario> selected = GuaranteeScenario.named(scenario);
    if (selected.isEmpty()) {
      throw new BadInputException("--scenario: " + scenario + " is neither a scenario nor a property that has scenarios"
          + "; give a property such as NoSplitBrain, or all, which runs and names every scenario");
    }
    List<Outcome> failed = seed == null ? search(selected, actions) : showTimelines(selected, actions);
    describe(failed, guard.asArguments()).forEach(text -> System.out.println("FAIL " + text));
    return Rollcall.exitCode(failed.isEmpty());
  }

  /** Runs each scenario with the one seed, and returns the failures. */
  private List<Outcome> showTimelines(List<GuaranteeScenario> selected, MemberActions actions) {
    List<Outcome> failed = new ArrayList<>();
    for (GuaranteeScenario each : selected) {
      Outcome outcome = each.run(actions, seed);
      if (outcome.failure().isPresent()) {
        failed.add(outcome);
      } else {
        outcome.timeline().forEach(System.out::println);
        printPass(each.name(), 1);
      }
    }
    return failed;
  }

  /** Runs the scenarios in rounds, and returns the failures. Only --minutes asks for more than one round. */
  private List<Outcome> search(List<GuaranteeScenario> selected, MemberActions actions) {
    List<ScenarioSearch> all = selected.stream()
        .map(each -> new ScenarioSearch(each, actions, Objects.requireNonNullElse(firstSeed, 0L))).toList();
    BooleanSupplier hasTime = timeLimit();
    try (Progress progress = Workspace.progress("simulate", minutes == null ? all.size() : 0)) {
      List<ScenarioSearch> passing = all;
      do {
        List<Supplier<String>> jobs = passing.stream().<Supplier<String>>map(each -> () -> {
          if (each.runs() == 0 || hasTime.getAsBoolean()) {
            each.advance(Objects.requireNonNullElse(seeds, 1));
          }
          return each.name();
        }).toList();
        SimulationRuns.inParallel(parallel(), jobs, progress::done);
        passing = passing.stream().filter(each -> each.failure().isEmpty()).toList();
      } while (!passing.isEmpty() && hasTime.getAsBoolean());
    }
    all.stream().filter(each -> each.failure().isEmpty()).forEach(each -> printPass(each.name(), each.runs()));
    return all.stream().flatMap(each -> each.failure().stream()).toList();
  }

  private static void printPass(String scenario, long runs) {
    System.out.println("ok   " + scenario + ": " + count(runs, "run"));
  }

  /** Describes one failed scenario in full. The others get their headline and the command that repeats them. */
  static List<String> describe(List<Outcome> failed, String arguments) {
    List<Outcome> sorted = failed.stream().sorted(Outcome.REPORT_ORDER).toList();
    return Stream.concat(sorted.stream().limit(1).map(first -> first.report(Rollcall.COMMAND)),
        sorted.stream().skip(1).map(other -> other.headline() + "\n" + other.repetition(Rollcall.COMMAND)))
        .map(text -> text + arguments).toList();
  }

  private int seeds(ScheduleGenerator generator, MemberActions actions) throws IOException {
    int count = full ? FULL : seeds == null ? SEEDS : seeds;
    SimulationRuns runs = new SimulationRuns(actions, false);
    return report(runs, count, consecutive(generator).limit(count), actions, result -> {});
  }

  private int minutes(ScheduleGenerator generator, MemberActions actions) throws IOException {
    GuidedSource guided = new GuidedSource(generator, firstScheduleSeed());
    BooleanSupplier hasTime = timeLimit();
    Stream<Schedule> schedules =
        (uniform ? consecutive(generator) : Stream.generate(guided::next)).takeWhile(next -> hasTime.getAsBoolean());
    int exit = report(new SimulationRuns(actions, true), 0, schedules, actions, guided::ran);
    System.out.printf(Locale.ROOT, "     %s visited%n", count(guided.states(), "abstract state"));
    return exit;
  }

  private Stream<Schedule> consecutive(ScheduleGenerator generator) {
    return LongStream.iterate(firstScheduleSeed(), next -> next + 1).mapToObj(generator::generate);
  }

  private long firstScheduleSeed() {
    return Objects.requireNonNullElse(firstSeed, 1L);
  }

  /** Starts the time of --minutes, and returns a test of whether any is left. Without that option, none is. */
  private BooleanSupplier timeLimit() {
    long end = System.nanoTime() + (minutes == null ? 0 : (long) (minutes * TimeUnit.MINUTES.toNanos(1)));
    return () -> System.nanoTime() - end < 0;
  }

  private int parallel() {
    return Objects.requireNonNullElse(threads,
        SimulationRuns.THREADS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /** Returns the command that generates and runs the schedule of a seed again, and so needs no saved file. */
  private String commandFor(long failedSeed) {
    return Rollcall.COMMAND + " simulate --seed " + failedSeed + command.commandLine().getParseResult().matchedOptions()
        .stream().distinct().filter(option -> SEED_OPTIONS.contains(option.longestName()))
        .map(option -> " " + option.longestName() + " " + String.join(",", option.originalStringValues()))
        .collect(Collectors.joining());
  }

  private int report(SimulationRuns runs, int count, Stream<Schedule> schedules, MemberActions actions,
      Consumer<SimulationResult> each) throws IOException {
    long began = System.nanoTime();
    try (Progress progress = Workspace.progress("simulate", count)) {
      runs.run(parallel(), schedules.map(latency::apply).iterator(), result -> {
        each.accept(result);
        progress.at("schedules", runs.failures().size() + " failed");
        progress.done("");
      });
    }
    double seconds = (System.nanoTime() - began) / 1e9;
    TextTable table = new TextTable().texts("fault or request").numbers("happened");
    new TreeMap<>(runs.happened()).forEach(table::row);
    runs.requests().forEach((action, times) -> table.row(action + " performed", times));
    table.lines().forEach(System.out::println);
    FailedSchedules failed = new FailedSchedules(actions, guard.asArguments(), out.directory());
    int explained = 0;
    for (SimulationResult failure : runs.failures()) {
      System.out.println("FAIL seed " + failure.schedule().seed() + ": " + String.join(", ", failure.broken()));
      // The guided search mutates schedules, so a seed alone does not repeat them.
      if (minutes == null || uniform) {
        System.out.println("     run the whole schedule with: " + commandFor(failure.schedule().seed()));
      }
      if (explained++ < MAX_EXPLAINED) {
        failed.explain(failure, smaller -> !Collections.disjoint(smaller.broken(), failure.broken()));
      }
    }
    runs.missing().forEach(action -> System.out.println("FAIL " + action + " was asked for, but never happened"));
    boolean passed = runs.failures().isEmpty() && runs.missing().isEmpty();
    System.out.printf(Locale.ROOT,
        "%s %,d of %s failed; %s checked, %s refused%n"
            + "     %,.1f hours of virtual time in %,.1f s: %,.0f times faster than real time%n",
        passed ? "ok  " : "FAIL", runs.failures().size(), count(runs.done(), "schedule"),
        count(runs.checked(), "state"), count(runs.refused(), "stale write"),
        runs.simulated().toSeconds() / 3600.0, seconds, runs.simulated().toSeconds() / seconds);
    return Rollcall.exitCode(passed);
  }
}
