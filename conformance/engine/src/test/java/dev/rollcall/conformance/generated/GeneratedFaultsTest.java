package dev.rollcall.conformance.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.diff.SpecComparison;
import dev.rollcall.conformance.diff.SpecDiff;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.generated.AnnotatedProgram.Copied;
import dev.rollcall.conformance.generated.LogProperties.Case;
import dev.rollcall.conformance.generated.LogProperties.Verdict;
import dev.rollcall.conformance.model.CoveringTraces;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Prover;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.Rejection;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.conformance.verify.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mutation test of the engine on generated specifications. Every verification method (a route) must accept a correct
 * implementation, and reject one with a single fault. {@code -Dspecs=200} tries more specifications, and
 * {@code -Dseed=N -Dspecs=1} repeats one.
 */
class GeneratedFaultsTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int MANY_SPECS = 100;
  private static final int LOGS_PER_FAULT = 5;
  private static final String WITH_COPIES = "class with copies";
  private static final String WITHOUT_COPIES = "class without copies";
  private static final String TRACE_REPLAY = "trace replay";
  private static final String WITH_SNAPSHOTS = "child with snapshots";
  private static final String WITHOUT_SNAPSHOTS = "child without snapshots";

  @TempDir
  Path directory;

  /** Counts the correct verdicts for each pair of verification method and injected fault. */
  private final Map<String, Integer> exercised = new TreeMap<>();
  private final List<AssertionError> failures = new ArrayList<>();
  /** For failure messages: the current generated specification, and the command that reruns the test on it. */
  private String context = "";

  @Test
  @Tag("slow")
  void a_generated_class_passes_exploration_and_replay_unless_it_has_a_fault(TestInfo test) {
    forEachModel(test, 2, this::checkClasses,
        Stream.of(WITH_COPIES, WITHOUT_COPIES, TRACE_REPLAY).flatMap(route -> cases(route, Program.Fault.values())));
  }

  @Test
  @Tag("slow")
  void a_generated_process_passes_exploration_unless_it_has_a_fault(TestInfo test) {
    forEachModel(test, 2, this::checkProcesses,
        Stream.of(WITH_SNAPSHOTS, WITHOUT_SNAPSHOTS).flatMap(route -> cases(route, Program.Fault.values())));
  }

  @Test
  @Tag("slow")
  void log_validation_accepts_a_generated_log_unless_a_fault_was_injected_into_it(TestInfo test) {
    forEachModel(test, 4, this::checkLogs, Stream.concat(cases("log", Logs.Fault.values()), Stream.of("log, ASSUME")));
  }

  @Test
  void log_validation_accepts_a_generated_log_unless_it_violates_a_generated_property(TestInfo test) {
    forEachModel(test, 3, this::checkProperties, LogProperties.kinds());
  }

  @Test
  @Tag("slow")
  void the_prover_does_not_prove_a_property_that_is_violated_for_some_model_size(TestInfo test) {
    forEachModel(test, 6, this::checkProofs,
        Stream.concat(cases("proof", FalseClaim.Fault.values()), Stream.of("proof, NONE")));
  }

  @Test
  @Tag("slow")
  void diff_never_calls_two_versions_equal_if_check_gives_them_different_verdicts(TestInfo test) {
    forEachModel(test, 2, this::checkEdits, cases("diff", SpecEdit.values()));
  }

  private static Stream<String> cases(String route, Enum<?>[] faults) {
    return Stream.of(faults).map(fault -> route + ", " + fault);
  }

  /**
   * @param quick how many specifications to generate by default; together they must cover every case in
   *     {@code required}
   */
  private void forEachModel(TestInfo test, int quick, ThrowingConsumer<Model> check, Stream<String> required) {
    int specs = Integer.getInteger("specs", quick);
    for (long seed = SEED; seed < SEED + specs; seed++) {
      Model model = RandomModel.of(seed);
      context =
          "Seed " + seed + ":\n" + model + "Repeat with: mvn test -pl conformance/engine -Dtest=GeneratedFaultsTest#"
              + test.getTestMethod().orElseThrow().getName() + " -Dseed=" + seed + " -Dspecs=1";
      try {
        check.accept(model);
      } catch (Throwable e) {
        fail("the specification", e);
      }
    }
    System.out.println(test.getDisplayName() + ": -Dseed=" + SEED + " -Dspecs=" + specs + ", "
        + exercised.values().stream().mapToInt(Integer::intValue).sum() + " correct verdicts");
    assertAll(failures.stream().map(failure -> () -> {
      throw failure;
    }));
    // A short run with a custom seed may miss some kinds of fault, so it skips this coverage check.
    if (specs >= (SEED == 1 ? quick : MANY_SPECS)) {
      assertThat(exercised.keySet()).as("routes and faults that were exercised").containsAll(required.toList());
    }
  }

  private void fail(String subject, Throwable cause) {
    failures.add(new AssertionError(subject + "\n" + cause + "\n" + context, cause));
  }

  /** @param finding runs the engine and returns the violation that it reports; an exception fails the test */
  private void expect(String route, Enum<?> fault, String subject, Supplier<Optional<String>> finding) {
    String what = route + ", " + fault;
    try {
      Optional<String> found = finding.get();
      if (found.isPresent() == fault.name().equals("NONE")) {
        fail(what + "\n" + subject, new AssertionError(found.map(text -> "false alarm: " + text).orElse("false pass")));
      } else {
        exercised.merge(what, 1, Integer::sum);
      }
    } catch (RuntimeException e) {
      fail(what + "\n" + subject, e);
    }
  }

  private void checkClasses(Model model) throws IOException {
    TlcRun run = model.write(directory, "", "");
    List<Value> messages = model.valuesOf(Expr.MSGS, model.states());
    List<Trace> traces = coveringTraces(run, model);
    programs(model).forEach((fault, program) -> {
      ExplorableSystem.Factory copied = AnnotatedSystem.of(() -> new Copied(program, messages));
      expect(WITH_COPIES, fault, program.toString(), () -> explore(run, copied));
      expect(WITHOUT_COPIES, fault, program.toString(),
          () -> explore(run, AnnotatedSystem.of(() -> new AnnotatedProgram(program, messages))));
      expect(TRACE_REPLAY, fault, program.toString(), () -> replay(traces, copied));
    });
  }

  private void checkProcesses(Model model) throws IOException {
    TlcRun run = model.write(directory, "", "");
    Map<Program.Fault, Program> programs = programs(model);
    Path id = Files.writeString(directory.resolve("program"), programs.get(Program.Fault.NONE).id());
    ChildProcess.Options options = ChildProcess.Options.forModel(run);
    try (ChildProcess restored = ChildProcess.factory(ChildProgram.command(model, id, true), options);
        ChildProcess replayed = ChildProcess.factory(ChildProgram.command(model, id, false), options)) {
      for (Program.Fault fault : programs.keySet()) {
        Program program = programs.get(fault);
        Files.writeString(id, program.id());
        expect(WITH_SNAPSHOTS, fault, program.toString(), () -> explore(run, restored));
        expect(WITHOUT_SNAPSHOTS, fault, program.toString(), () -> explore(run, replayed));
      }
    }
  }

  /** Returns the faithful program, and one for each fault that can change the behaviour of the model. */
  private static Map<Program.Fault, Program> programs(Model model) {
    Map<Program.Fault, Program> programs = new EnumMap<>(Program.Fault.class);
    for (Program.Fault fault : Program.Fault.values()) {
      if (fault == Program.Fault.NONE) {
        programs.put(fault, new Program(model, fault, 0));
      } else {
        Program.withObservable(fault, model).ifPresent(program -> programs.put(fault, program));
      }
    }
    return programs;
  }

  private static Optional<String> explore(TlcRun run, ExplorableSystem.Factory factory) {
    Exploration found = Explorer.run(run, factory, ExploreOptions.ALL);
    if (!found.passed() && found.divergence().isEmpty()) {
      throw new IllegalStateException("the exploration has no verdict: " + found.tlc().outcome());
    }
    return found.divergence().map(divergence -> divergence.text(""));
  }

  private static List<Trace> coveringTraces(TlcRun run, Model model) {
    CoveringTraces covering = new CoveringTraces();
    CheckResult result = covering.explore(run);
    assertThat(result.passed()).as("outcome %s", result.outcome()).isTrue();
    assertThat(result.stats().distinct()).as("TLC's states").isEqualTo(model.states().size());
    TraceHeader header = TraceHeader.of(run.rootModule(), run.model(), "TLC", result.spec().variables())
        .withConstants(result.spec().constants());
    CoveringSuite suite = covering.suite();
    return StreamSupport.stream(
        covering.traces(suite, suite.walks(), header, CoveringTraces.Enabled.ONCE_PER_STATE).spliterator(), false)
        .toList();
  }

  private static Optional<String> replay(List<Trace> traces, ExplorableSystem.Factory factory) {
    return traces.stream().map(trace -> new Replayer(factory).replay(trace.stream("covering"), new ActionCoverage()))
        .filter(ReplayResult.Diverged.class::isInstance).findFirst().map(Object::toString);
  }

  private void checkLogs(Model model) throws IOException {
    Logs logs = new Logs(model, Set.of());
    TraceValidator.load(model.write(directory, "", ""), Set.of(), validator -> {
      for (Logs.Fault fault : Logs.Fault.values()) {
        Stream.generate(() -> logs.with(fault)).limit(LOGS_PER_FAULT).flatMap(Optional::stream)
            .forEach(log -> expect("log", fault, Logs.text(log),
                () -> validator.validate(log.iterator()).rejection().map(Rejection::text)));
      }
      return null;
    });
    Expr assumption = Stream.generate(new Grammar(new SplittableRandom(model.seed()), model, List.of())::assumption)
        .filter(formula -> !formula.holds(model.constants())).findFirst().orElseThrow();
    TlcRun run = model.assuming(assumption).write(directory, "", "");
    List<TraceState> log = logs.with(Logs.Fault.NONE).orElseThrow();
    assertThatThrownBy(() -> TraceValidator.load(run, Set.of(), validator -> validator.validate(log.iterator())),
        "false pass: a log is validated under ASSUME %s", assumption).hasMessageFindingMatch("(?i)assum");
    exercised.merge("log, ASSUME", 1, Integer::sum);
  }

  private void checkProperties(Model model) throws IOException {
    checkSupported(model, Set.of());
    checkRefused(model);
    checkSupported(model, Set.of(Grammar.pick(new SplittableRandom(model.seed()), model.actions()).name()));
  }

  private void checkSupported(Model model, Set<String> unlogged) throws IOException {
    LogProperties properties = new LogProperties(model, unlogged);
    List<Case> cases = properties.supported();
    if (cases.isEmpty()) {
      return;
    }
    List<String> unchecked = TraceValidator.load(properties.write(directory, cases), unlogged, validator -> {
      for (Case each : cases) {
        for (List<TraceState> log : each.logs()) {
          List<Verdict> allowed = properties.allowed(each, log);
          Verdict found = Verdict.of(validator.validate(log.iterator()));
          assertThat(found).withFailMessage(() -> "the log is " + found + ", but must be " + allowed.getFirst() + "\n"
              + properties.describe(each, log)).isIn(allowed);
        }
        each.kinds().forEach(kind -> exercised.merge(kind, 1, Integer::sum));
      }
      return validator.uncheckedLiveness();
    });
    for (Case each : cases) {
      assertThat(unchecked.contains(each.name())).as("listed as liveness:%n%s", each.definitions())
          .isEqualTo(each.property().hasLiveness());
    }
  }

  private void checkRefused(Model model) throws IOException {
    LogProperties properties = new LogProperties(model, Set.of());
    for (Case each : properties.refused()) {
      TlcRun run = properties.write(directory, List.of(each));
      List<TraceState> log = each.logs().getFirst();
      assertThatThrownBy(() -> TraceValidator.load(run, Set.of(), validator -> validator.validate(log.iterator())),
          "the form of the property must be refused%n%s", properties.describe(each, log))
          .isInstanceOf(SpecErrorException.class)
          .hasMessageContaining("this part of " + each.name() + " forbids states or steps");
      each.kinds().forEach(kind -> exercised.merge(kind, 1, Integer::sum));
    }
  }

  private void checkEdits(Model model) throws IOException {
    Path before = Files.createDirectories(directory.resolve("before"));
    Path after = Files.createDirectories(directory.resolve("after"));
    assertThat(Tlc.check(SpecEdit.NONE.write(model, before)).outcome()).isInstanceOf(Outcome.Passed.class);
    Systems unused = new Systems(Map.of("door", new Implementation(Door.factory(), List.of())));
    for (SpecEdit edit : SpecEdit.values()) {
      TlcRun run = edit.write(model, after);
      boolean passes = Tlc.check(run).passed();
      if (edit == SpecEdit.NONE || !passes) {
        SpecDiff diff = new SpecComparison(before, after, unused, directory, "", Progress.NONE)
            .compareWithoutManifest(run, List.of());
        expect("diff", edit, diff.text(),
            () -> Optional.of(diff.text()).filter(text -> !text.endsWith("No behaviour differs in 1 model.\n")));
      }
    }
  }

  private void checkProofs(Model model) throws IOException {
    for (FalseClaim.Fault fault : FalseClaim.Fault.values()) {
      for (FalseClaim claim : FalseClaim.of(fault, model).stream().toList()) {
        Proof proof = Prover.prove(model.write(directory, claim.definitions(), claim.checks()), 1, (done, all) -> {});
        for (Proof.Property property : proof.properties()) {
          boolean isProved = property.status() == Proof.Status.PROVED;
          if (claim.formulas().containsKey(property.name())) {
            expect("proof", fault, property.name() + " == " + claim.formulas().get(property.name()),
                () -> isProved ? Optional.empty() : Optional.of(property.reason()));
          } else if (fault == FalseClaim.Fault.NEVER_TAKEN) {
            // Require a proof of TypeOK. Without it, even an unsound prover proves nothing, and the test passes
            // vacuously.
            expect("proof", Program.Fault.NONE, "TypeOK",
                () -> isProved ? Optional.empty() : Optional.of(proof.text()));
          }
        }
      }
    }
  }
}
