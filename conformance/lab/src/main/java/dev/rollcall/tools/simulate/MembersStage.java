package dev.rollcall.tools.simulate;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.SimulationStage;
import dev.rollcall.conformance.verify.VerifyOptions;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.journal.JournalValidator;
import dev.rollcall.tools.operate.JournalLines;
import dev.rollcall.tools.operate.JournalSnapshot;
import dev.rollcall.tools.simulate.cluster.FleetApplications;
import dev.rollcall.tools.simulate.cluster.FleetApplications.ApiCall;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.Violation;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario.Outcome;
import dev.rollcall.tools.simulate.schedule.LastingFaults;
import dev.rollcall.tools.simulate.schedule.RecoverySchedules;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduleFile;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Shrinker;
import dev.rollcall.tools.simulate.schedule.Simulation;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import dev.rollcall.tools.simulate.schedule.SimulationRuns;
import dev.rollcall.tools.simulate.schedule.WitnessSchedule;
import dev.rollcall.tools.simulate.schedule.WorkerSchedules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The stage "members" of {@code scripts/verify}. It runs whole members through a schedule for each witness trace, the
 * {@link LastingFaults}, the {@link RecoverySchedules}, and fixed random schedules. Runs with the journal are validated
 * against the specification. Runs without it cover group commit, which the journal disables. It also runs each
 * {@link GuaranteeScenario}.
 */
public final class MembersStage implements SimulationStage {
  private static final int NODES = 4;
  private static final Duration LASTS = Duration.ofMinutes(2);
  /** One in this many random schedules runs with the journal. */
  private static final int JOURNAL_INTERVAL = 8;
  private static final int SEEDS_PER_WORKER_SCHEDULE = 16;
  /** Each variant of a scenario runs with one seed for this many random schedules. */
  private static final int SEEDS_PER_SCENARIO_SEED = 48;
  private static final int MAX_SCENARIO_SEEDS = 4;
  /** Calls from callbacks can be thousands, so a report has only the last ones before the violation. */
  private static final int MAX_PRINTED_CALLS = 60;
  private static final int MAX_OTHER_RULES = 6;
  private static final int MAX_OTHER_SCENARIOS = 2;
  private static final int WIDTH = 120;
  /** The last job, which validates the journals or minimizes a failed schedule. */
  private static final String RESULTS = "results";

  private static final String REJECTED = "JournalIsBehaviour";
  /** The properties to report first if several are violated. */
  private static final List<String> HEADLINE =
      List.of("NoSplitBrain", "MembershipConsistency", "SingleActivation", "SingleHolder");
  /** The systems below elections, locks and actors. */
  private static final Set<String> LOWEST_LAYER = Set.of("membership", "timing");

  private final MemberBuild build;
  private final boolean testsUpperLayers;

  public MembersStage() {
    this(MemberActions.STANDARD);
  }

  MembersStage(MemberBuild build) {
    this(build, true);
  }

  private MembersStage(MemberBuild build, boolean testsUpperLayers) {
    this.build = build;
    this.testsUpperLayers = testsUpperLayers;
  }

  /**
   * @param origin names the witness or seed that the schedule comes from
   * @param journal the recorded events; empty if the run had no journal
   * @param missed the first step that the members did not take, by witness; empty if there is none
   * @param taken the actions that the members took; empty unless they followed a witness
   */
  private record Run(String origin, SimulationResult result, Optional<List<JournalEntry>> journal,
      Map<String, String> missed, Set<String> taken) {
    Schedule schedule() {
      return result.schedule();
    }

    List<JournalEvent> events() {
      return journal.orElseThrow().stream().map(JournalEntry::event).toList();
    }
  }

  /** @param otherScenarios the further scenarios that failed, of which the text names the first few */
  private record Failure(String text, List<Outcome> otherScenarios) {}

  @Override
  public String name() {
    return "members";
  }

  /** @throws BadSpecException if the module for journals is missing, and the manifest requires intact files */
  @Override
  public Optional<String> whyNot(VerifyOptions options) {
    if (Files.exists(options.specDir().resolve("TraceElections.tla"))) {
      return Optional.empty();
    }
    String reason = options.specDir() + " has no TraceElections.tla, against which journals are validated";
    if (Manifest.read(options.specDir()).filesMustBeIntact()) {
      throw new BadSpecException(reason + "; restore it from version control");
    }
    return Optional.of(reason);
  }

  @Override
  public List<TlcRun> specifications(VerifyOptions options) throws IOException {
    return List.of(JournalValidator.specification(options.specDir(), Files.createDirectories(options.workDir())));
  }

  /** Only the upper layers have workers and group commit, so the lowest one gets the schedules with a journal. */
  @Override
  public MembersStage shareOf(Set<String> systems) {
    return new MembersStage(build, !LOWEST_LAYER.containsAll(systems));
  }

  @Override
  public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) throws IOException {
    int seeds = switch (options.set()) {
      case QUICK -> 48;
      case STANDARD -> 64;
      case FULL, DEEP -> 2000;
    };
    List<Trace> traces = new ArrayList<>();
    for (Path file : witnesses) {
      Optional.of(ItfReader.readAll(file)).filter(WitnessSchedule::fits).ifPresent(traces::add);
    }
    return new MembersStage(build.specifiedIn(options.specDir()), testsUpperLayers)
        .run(options, traces, LastingFaults.all(), seeds, progress);
  }

  Result run(VerifyOptions options, List<Trace> traces, Map<String, Schedule> lasting, int seeds,
      IntFunction<Progress> progress) throws IOException {
    long began = System.nanoTime();
    List<Supplier<Run>> random = randomRuns(seeds);
    List<Supplier<Run>> jobs = new ArrayList<>(random);
    IntStream.rangeClosed(1, testsUpperLayers ? seeds / SEEDS_PER_WORKER_SCHEDULE : 0).forEach(seed -> {
      jobs.add(() -> run("an outage of workers, seed " + seed, WorkerSchedules.outage(seed), false));
      jobs.add(() -> run("a leave during starts, seed " + seed, WorkerSchedules.leave(seed), false));
      jobs.add(() -> run("a loss of commits, seed " + seed, WorkerSchedules.loss(seed), false));
    });
    IntStream.rangeClosed(1, testsUpperLayers ? seedsOfEachScenario(seeds) : 0)
        .forEach(seed -> RecoverySchedules.all(seed).forEach((fault, schedule) -> jobs
            .add(() -> run(fault + " on a distant store, seed " + seed, schedule, false))));
    lasting.forEach((name, schedule) -> jobs.add(() -> run(name, schedule, false)));
    traces.forEach(trace -> jobs.add(() -> run(trace)));
    List<Run> runs;
    List<GuaranteeScenario> scenarios = scenarios(seeds, options);
    List<Outcome> played;
    Optional<Failure> failure;
    try (Progress shown = progress.apply(scenarios.size() + jobs.size() + 1)) {
      played = play(scenarios, seeds, options, shown);
      runs = SimulationRuns.inParallel(SimulationRuns.THREADS_PER_PROCESSOR * options.threads(), jobs,
          run -> shown.done(run.origin()));
      failure = findFailure(played, runs, options, shown);
      shown.done(RESULTS);
    }
    Map<String, String> missed = new TreeMap<>();
    runs.forEach(run -> missed.putAll(run.missed()));
    int reached = traces.size() - missed.size();
    String note = (traces.isEmpty() ? "" : reached + " of " + count(traces.size(), "witness") + " reached; ")
        + count(runs.stream().filter(run -> run.journal().isPresent()).count(), "journal")
        + (scenarios.isEmpty() ? "" : "; " + count(scenarios.size(), "scenario"));
    Map<String, Long> requests = new TreeMap<>();
    runs.subList(0, random.size())
        .forEach(run -> run.result().requests().forEach((action, times) -> requests.merge(action, times, Long::sum)));
    return new Result(new Verdict.SimulationRow(name(), failure.isEmpty(), runs.size(),
        runs.stream().mapToLong(run -> run.result().checked()).sum(), (System.nanoTime() - began) / 1e9, note,
        requests),
        failure.map(Failure::text), missed,
        runs.stream().flatMap(run -> run.taken().stream()).collect(Collectors.toSet()),
        failure.stream().flatMap(found -> found.otherScenarios().stream()).limit(MAX_OTHER_SCENARIOS)
            .map(outcome -> outcome.summary(options.command())).toList());
  }

  private List<Supplier<Run>> randomRuns(int seeds) {
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.WITH_APPLICATIONS);
    ScheduleGenerator.OPT_IN.forEach(action -> rates.put(action, 1.0));
    ScheduleGenerator generator = new ScheduleGenerator(NODES, LASTS, rates, build.protocol());
    IntPredicate keepsJournal = seed -> seed % JOURNAL_INTERVAL == 0;
    return IntStream.rangeClosed(1, seeds).filter(seed -> testsUpperLayers || keepsJournal.test(seed))
        .<Supplier<Run>>mapToObj(seed -> () -> run("seed " + seed, generator.generate(seed), keepsJournal.test(seed)))
        .toList();
  }

  private List<GuaranteeScenario> scenarios(int seeds, VerifyOptions options) {
    return seeds < SEEDS_PER_SCENARIO_SEED ? List.of()
        : GuaranteeScenario.all().stream().filter(each -> testsUpperLayers || each.isOfMembership())
            .filter(each -> each.isQuick() || options.set() != ModelSet.QUICK).toList();
  }

  private static int seedsOfEachScenario(int seeds) {
    return Math.min(seeds / SEEDS_PER_SCENARIO_SEED, MAX_SCENARIO_SEEDS);
  }

  private List<Outcome> play(List<GuaranteeScenario> scenarios, int seeds, VerifyOptions options, Progress shown) {
    int seedsEach = seedsOfEachScenario(seeds);
    List<Supplier<List<Outcome>>> jobs = new ArrayList<>();
    scenarios.forEach(scenario -> jobs.add(() -> scenario.runVariants(build, seedsEach)));
    return SimulationRuns.inParallel(SimulationRuns.THREADS_PER_PROCESSOR * options.threads(), jobs,
        outcomes -> shown.done(outcomes.get(0).scenario().name())).stream().flatMap(List::stream).toList();
  }

  /**
   * Describes one failure in full, and the others in one line. Prefers a scenario, which is easier to read, unless a
   * schedule violates a headline property, or the scenario names no violated rule.
   */
  private Optional<Failure> findFailure(List<Outcome> played, List<Run> runs, VerifyOptions options, Progress shown)
      throws IOException {
    List<Outcome> scenarios = played.stream().filter(outcome -> outcome.failure().isPresent())
        .sorted(Comparator.<Outcome>comparingInt(outcome -> rank(ruleOf(outcome))).thenComparing(Outcome.REPORT_ORDER))
        .toList();
    boolean namesRule = !scenarios.isEmpty() && scenarios.get(0).violated().isPresent();
    Optional<Run> schedule = runs.stream().filter(run -> !run.result().passed())
        .filter(run -> !namesRule || HEADLINE.contains(first(run).promise()))
        .min(Comparator.<Run>comparingInt(run -> rank(first(run).promise()))
            .thenComparingInt(run -> run.schedule().entries().size()));
    if (schedule.isPresent()) {
      shown.at(RESULTS, "show a violation, minimizing its schedule");
      return Optional.of(new Failure(
          explain(schedule.get(), options) + others(first(schedule.get()).promise(), scenarios, runs), scenarios));
    } else if (scenarios.isEmpty()) {
      return validate(runs, options, shown).map(text -> new Failure(text, List.of()));
    }
    List<Outcome> rest = scenarios.subList(1, scenarios.size());
    return Optional.of(
        new Failure(scenarios.get(0).report(options.command()) + others(ruleOf(scenarios.get(0)), rest, runs), rest));
  }

  /** Returns the name of the violated rule; empty if only the script failed. */
  private static String ruleOf(Outcome outcome) {
    return outcome.violated().map(Guarantee::toString).orElse("");
  }

  /** Returns a line, with a leading newline, of the other violated rules and failed scenarios; empty if none. */
  private static String others(String shownRule, List<Outcome> scenarios, List<Run> runs) {
    List<String> rules = Stream
        .concat(scenarios.stream().map(MembersStage::ruleOf),
            runs.stream().flatMap(run -> run.result().broken().stream()))
        .filter(rule -> !rule.isEmpty() && !rule.equals(shownRule)).distinct()
        .sorted(Comparator.comparingInt(MembersStage::rank)).toList();
    List<String> names = scenarios.stream().map(outcome -> outcome.scenario().name()).toList();
    List<String> parts = new ArrayList<>();
    if (!rules.isEmpty()) {
      parts.add("Also violated: " + TextLayout.joinFirst(rules, MAX_OTHER_RULES) + ".");
    }
    if (!names.isEmpty()) {
      parts.add("Other failed scenarios: " + TextLayout.joinFirst(names, MAX_OTHER_SCENARIOS) + ".");
    }
    return parts.isEmpty() ? "" : "\n" + String.join(" ", parts);
  }

  private Run run(Trace witness) {
    String name = witness.header().model();
    WitnessSchedule derived = WitnessSchedule.reaching(witness, Math.abs((long) name.hashCode()), build);
    Simulation simulation = new Simulation(derived.schedule(), build, false);
    Supplier<Optional<String>> firstMiss = derived.firstMissIn(simulation);
    Set<String> taken = new HashSet<>();
    simulation.fleet().afterEachStep((member, action) -> taken.add(action));
    simulation.keepJournal();
    return new Run("witness " + name, simulation.run(), Optional.of(simulation.journal()),
        firstMiss.get().map(step -> Map.of(name, derived.isPossible() ? step : IMPOSSIBLE)).orElse(Map.of()), taken);
  }

  private Run run(String origin, Schedule schedule, boolean keepsJournal) {
    Simulation simulation = new Simulation(schedule, build, false);
    if (keepsJournal) {
      simulation.keepJournal();
    }
    return new Run(origin, simulation.run(), keepsJournal ? Optional.of(simulation.journal()) : Optional.empty(),
        Map.of(), Set.of());
  }

  private static Violation first(Run run) {
    return run.result().violations().stream()
        .min(Comparator.<Violation>comparingInt(each -> rank(each.promise())).thenComparing(Violation::at))
        .orElseThrow();
  }

  private static int rank(String rule) {
    return HEADLINE.contains(rule) ? HEADLINE.indexOf(rule) : HEADLINE.size();
  }

  private String explain(Run failed, VerifyOptions options) throws IOException {
    String property = first(failed).promise();
    Run smallest = shrink(failed, run -> run.result().broken().contains(property));
    Violation violation =
        smallest.result().violations().stream().filter(each -> each.promise().equals(property)).findFirst()
            .orElseThrow();
    return report(smallest, property, "at " + VirtualTime.seconds(violation.at()) + " s: " + violation, options);
  }

  /** Validates all journals, and explains the first that the specification rejects. */
  private Optional<String> validate(List<Run> runs, VerifyOptions options, Progress shown) throws IOException {
    // Loading the specification takes longer than validating a journal, so load it once for each number of votes.
    Map<Integer, List<Run>> byVotes = runs.stream().filter(run -> run.journal().isPresent())
        .collect(Collectors.groupingBy(run -> run.schedule().votes(), TreeMap::new, Collectors.toList()));
    List<Supplier<Optional<Map.Entry<Run, String>>>> jobs = new ArrayList<>();
    byVotes.forEach((votes, group) -> {
      int highest = group.stream().mapToInt(run -> run.schedule().highestNode()).max().orElseThrow();
      Set<NodeId> nodes =
          IntStream.rangeClosed(1, highest).mapToObj(i -> NodeId.of("n" + i)).collect(Collectors.toSet());
      jobs.add(() -> JournalValidator.load(options.specDir(), nodes, votes, JournalSnapshot.EMPTY, validator -> {
        Predicate<Run> isRejected = run -> {
          shown.at(RESULTS, "of " + run.origin() + ", validating the journal");
          return !validator.validate(run.events().iterator()).isAccepted();
        };
        return group.stream().filter(isRejected).findFirst().map(run -> shrink(run, isRejected))
            .map(run -> Map.entry(run, validator.validate(run.events().iterator()).rejection().orElseThrow()));
      }));
    });
    Optional<Map.Entry<Run, String>> rejected =
        SimulationRuns.inParallel(options.threads(), jobs, _ -> {}).stream().flatMap(Optional::stream).findFirst();
    return rejected.isEmpty() ? Optional.empty()
        : Optional.of(report(rejected.get().getKey(), REJECTED, rejected.get().getValue().strip(), options));
  }

  private Run shrink(Run failed, Predicate<Run> fails) {
    boolean keepsJournal = failed.journal().isPresent();
    return run(failed.origin(),
        Shrinker.shrink(failed.schedule(), smaller -> fails.test(run(failed.origin(), smaller, keepsJournal))),
        keepsJournal);
  }

  /** Lists the schedule's entries, and the calls that its applications made up to the violation. */
  private List<String> describe(Run run, String property) {
    Optional<Violation> violation =
        run.result().violations().stream().filter(each -> each.promise().equals(property)).findFirst();
    Duration end = violation.map(Violation::at).orElse(run.result().simulated());
    List<ApiCall> calls = callsOf(run).stream().filter(call -> call.at().compareTo(end) <= 0).toList();
    List<ApiCall> relevant = violation.map(found -> concerning(found, calls)).orElse(calls);
    List<ApiCall> shown = relevant.subList(Math.max(0, relevant.size() - MAX_PRINTED_CALLS), relevant.size());
    int omitted = calls.size() - shown.size();
    List<Map.Entry<Duration, String>> lines = new ArrayList<>();
    run.schedule().entries().forEach(entry -> lines.add(Map.entry(entry.at(), entry.toString())));
    lines.add(Map.entry(run.schedule().lasts(), "all faults end"));
    if (omitted > 0) {
      lines.add(Map.entry(calls.get(0).at(), "  " + count(omitted, "other call") + ", which the command below lists"));
    }
    shown.forEach(call -> lines.add(Map.entry(call.at(), "  " + call.text())));
    return lines.stream().sorted(Map.Entry.comparingByKey())
        .map(line -> "%8s s  %s".formatted(VirtualTime.seconds(line.getKey()), line.getValue())).toList();
  }

  /** Returns the calls on the actors and elections that a violation names, or all if it names none. */
  private static List<ApiCall> concerning(Violation violation, List<ApiCall> calls) {
    Set<String> names = namesIn(violation.toString());
    return calls.stream().filter(call -> names.isEmpty() || !Collections.disjoint(names, namesIn(call.text())))
        .toList();
  }

  private static Set<String> namesIn(String text) {
    return FleetApplications.NAMES.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  private List<ApiCall> callsOf(Run run) {
    List<ApiCall> calls = new ArrayList<>();
    Simulation again = new Simulation(run.schedule(), build, false);
    if (run.journal().isPresent()) {
      again.keepJournal();
    }
    again.fleet().applications().ifPresent(all -> all.onCall(calls::add));
    again.run();
    return calls;
  }

  /** Saves a failed run, and describes it with the commands that repeat it. */
  private String report(Run run, String property, String why, VerifyOptions options) throws IOException {
    Schedule schedule = run.schedule();
    Path file = OutputFiles.save(Files.createDirectories(options.failuresDir()).resolve("members.json"),
        ScheduleFile.write(schedule));
    Path journal = file.resolveSibling("members.jsonl");
    if (run.journal().isPresent()) {
      journal = OutputFiles.save(journal,
          run.journal().get().stream().map(event -> JournalLines.line(event) + "\n").collect(Collectors.joining()));
    }
    List<String> lines = new ArrayList<>(List.of(property + " is violated by whole members.",
        "The schedule of " + run.origin() + ", minimized; initial members: " + schedule.nodes()));
    lines.addAll(describe(run, property));
    lines.addAll(why.lines().flatMap(line -> TextLayout.wrap(line, WIDTH).stream()).toList());
    lines.add("Repeat with: " + options.command() + " simulate --schedule " + file
        + (run.journal().isPresent() ? " --journal " + journal : ""));
    if (property.equals(REJECTED)) {
      lines.add("and then: " + options.command() + " validate " + journal + " --votes " + schedule.votes());
    }
    return String.join("\n", lines);
  }
}
