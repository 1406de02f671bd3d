package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import dev.rollcall.conformance.trace.TraceState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a distributed run gives the same results as a single-process run. */
@Tag("slow")
class DistributedTest {
  private static TlcRun run(String module, String config) {
    return Specs.run(module, module + config);
  }

  private static Map<String, Long> taken(CheckResult result) {
    return result.coverage().stream().collect(Collectors.toMap(ActionCount::action, ActionCount::taken));
  }

  @ParameterizedTest
  @CsvSource({"Lock, Three", "Lock, Symmetric", "Counter, Constrained", "Fork, Constrained"})
  void distributed_counts_and_coverage_match_a_single_process_run(String module, String config) {
    CheckResult alone = Tlc.check(run(module, config));
    CheckResult together = TlcCluster.check(run(module, config));
    assertThat(together.outcome()).as(together.rawOutput()).isEqualTo(new Outcome.Passed());
    assertThat(together.stats().distinct()).isEqualTo(alone.stats().distinct());
    assertThat(together.stats().transitions()).isEqualTo(alone.stats().transitions());
    assertThat(together.stats().generated()).isEqualTo(alone.stats().generated());
    assertThat(together.stats().initial()).isEqualTo(alone.stats().initial());
    assertThat(taken(together)).isEqualTo(taken(alone));
  }

  @ParameterizedTest
  @CsvSource({
      "Lock, InvariantViolated", "Lock, ActionViolated", "Lock, SymmetricViolated", "Counter, RefinementViolated",
      "Counter, WrongStart", "Counter, Assumption", "Wheel, NeverBack"})
  void a_distributed_run_reports_the_same_violation_as_a_single_process_run(String module, String config) {
    Violated alone = Specs.violated(Tlc.check(run(module, config)));
    Violated together = Specs.violated(TlcCluster.check(run(module, config)));
    assertThat(together.property()).isEqualTo(alone.property());
    assertThat(together.kind()).isEqualTo(alone.kind());
    assertThat(together.counterexample().steps().isEmpty()).isEqualTo(alone.counterexample().steps().isEmpty());
  }

  @Test
  void a_counterexample_shows_each_step_with_its_action_and_parameters() {
    List<TraceState> steps =
        Specs.violated(TlcCluster.check(Specs.lock("InvariantViolated"))).counterexample().steps();
    assertThat(steps.get(0).action()).isEqualTo(TraceState.INIT);
    assertThat(steps).hasSizeGreaterThanOrEqualTo(4);
    assertThat(steps.subList(1, steps.size())).allSatisfy(step -> {
      assertThat(step.action()).isIn("Acquire", "Release");
      assertThat(step.params()).containsOnlyKeys("c");
    });
  }

  @Test
  void an_action_property_is_also_checked_on_a_step_that_leads_to_an_already_visited_state() {
    Violated violated = Specs.violated(TlcCluster.check(Specs.run("Wheel", "WheelNeverBack")));
    assertThat(violated.kind()).isEqualTo(Kind.ACTION_PROPERTY);
    List<TraceState> steps = violated.counterexample().steps();
    assertThat(steps).hasSize(6);
    assertThat(steps.get(5).vars()).isEqualTo(steps.get(0).vars());
  }

  @Test
  void a_deadlock_is_reported_only_if_the_check_is_enabled() {
    TlcRun run = Specs.counter("Deadlock");
    assertThat(TlcCluster.check(run).passed()).isTrue();
    assertThat(Specs.violated(TlcCluster.check(run.withDeadlockCheck(true))).kind()).isEqualTo(Kind.DEADLOCK);
  }

  @Test
  void a_distributed_run_reports_the_same_evaluation_error_as_a_single_process_run() {
    SpecError alone = Specs.error(Tlc.check(Specs.counter("EvaluationError")));
    SpecError together = Specs.error(TlcCluster.check(Specs.counter("EvaluationError")));
    assertThat(together.file()).isEqualTo(alone.file());
    assertThat(together.line()).isEqualTo(alone.line());
    assertThat(together.message()).isEqualTo(alone.message());
    assertThat(together.trace()).hasSameSizeAs(alone.trace());
  }

  @ParameterizedTest
  @CsvSource({"Unparsable, InitNext", "LacksModule, InitNext", "Lock, LockMissingConstant"})
  void an_invalid_spec_is_reported_without_waiting_for_workers(String module, String config) {
    TlcCluster cluster = TlcCluster.ofProcesses();
    SpecError together = Specs.error(Distributed.check(cluster.of(Specs.run(module, config))));
    SpecError alone = Specs.error(Tlc.check(Specs.run(module, config)));
    assertThat(together.file()).isEqualTo(alone.file());
    assertThat(together.line()).isEqualTo(alone.line());
    assertThat(cluster.joined).isEmpty();
  }

  @Test
  void a_distributed_run_rejects_temporal_properties_without_waiting_for_workers() {
    TlcCluster cluster = TlcCluster.ofProcesses();
    SpecError error = Specs.error(Distributed.check(cluster.of(Specs.lock("TemporalViolated"))));
    assertThat(error.message()).contains("[EventuallyHeld, HeldForEver]", "without --distributed");
    assertThat(error.file()).contains("LockTemporalViolated.cfg");
    assertThat(cluster.joined).isEmpty();
  }

  @Test
  void workers_receive_their_modules_from_the_server(@TempDir Path overlay) throws Exception {
    String original = Files.readString(Specs.DIRECTORY.resolve("Lock.tla"));
    Files.writeString(overlay.resolve("Lock.tla"), original.replace("holder = Free /\\ uses[c]", "uses[c]")
        .replace("holder' = {c}", "holder' = holder \\cup {c}"));
    CheckResult result = TlcCluster.check(Specs.lock("Passes").withOverlay(overlay));
    assertThat(Specs.violated(result).property()).isEqualTo("MutualExclusion");
  }

  @Test
  void a_run_ends_at_its_time_limit() {
    CheckResult result =
        TlcCluster.check(Specs.run("Endless", "Endless").withTimeLimit(Duration.ofMillis(1500)));
    assertThat(result.outcome()).isEqualTo(new Outcome.TimedOut());
  }

  @Test
  void a_cancelled_run_ends() {
    CheckResult result = TlcCluster.check(Specs.run("Endless", "Endless").withCancellation(() -> true));
    assertThat(result.outcome()).isEqualTo(new Outcome.Cancelled());
  }
}
