package dev.rollcall.conformance.verify.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.verify.jobs.Problem.Kind;
import dev.rollcall.conformance.verify.jobs.Problems.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a fail-fast run stops as soon as the root cause of a failure is known, and no earlier. */
class ProblemsTest {
  private final Problems problems = new Problems(true, text -> {});

  private boolean stopsAfter(Kind kind, String text) {
    problems.add(List.of(kind.of("", text)));
    return problems.whyStopped().isPresent();
  }

  @Test
  void an_outdated_generated_file_does_not_stop_a_fail_fast_run() {
    problems.modelsChecked();
    assertThat(stopsAfter(Kind.OUTDATED, "pins")).isFalse();
  }

  @Test
  void a_divergence_stops_a_fail_fast_run_at_once() {
    assertThat(stopsAfter(Kind.DIVERGED, "step")).isTrue();
    assertThat(Activity.values()).noneMatch(problems::allows);
  }

  @Test
  void the_first_failure_and_each_likelier_cause_are_announced_at_once() {
    List<String> announced = new ArrayList<>();
    Problems continuing = new Problems(false, text -> {});
    continuing.onLikelyCause(announced::add);

    Stream.of(Kind.OUTDATED, Kind.DIVERGED, Kind.DIVERGED, Kind.UNTESTED, Kind.VIOLATED)
        .forEach(kind -> continuing.add(kind.of("", kind.name())));

    assertThat(announced).containsExactly("DIVERGED", "VIOLATED");
  }

  @Test
  void a_failed_proof_stops_a_fail_fast_run_only_after_model_checking() {
    assertThat(stopsAfter(Kind.UNPROVED, "gap")).isFalse();
    assertThat(Activity.values()).filteredOn(problems::allows).containsExactly(Activity.SEARCH_FOR_VIOLATION);
    problems.modelsChecked();
    assertThat(problems.whyStopped()).isPresent();
  }

  @Test
  void a_violation_stops_a_fail_fast_run_at_once_and_suppresses_the_advice_to_skip_a_proof() {
    stopsAfter(Kind.UNPROVABLE, "Safe is not proved");
    stopsAfter(Kind.DIVERGED, "step");
    assertThat(stopsAfter(Kind.VIOLATED, "trace")).isTrue();
    assertThat(problems.all()).extracting(Problem::text).containsExactly("trace", "step");
  }
}
