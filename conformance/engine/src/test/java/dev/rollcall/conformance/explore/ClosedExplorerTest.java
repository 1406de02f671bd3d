package dev.rollcall.conformance.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door.Flaw;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.compare.SpecDigest;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests exploration without TLC, on a system that simulates its own environment. */
class ClosedExplorerTest {
  private static final Path SPEC = Path.of("src/test/resources/door");
  private static final TlcRun RUN = TlcRun.of(SPEC, "Door", SPEC.resolve("Small.cfg")).withWorkers(1);
  private static final ExploreOptions STEPS = ExploreOptions.ALL.withChecks(ClosedExplorer.CHECKS);

  private static ClosedModel model;
  private static GraphDigest ofSpec;

  @BeforeAll
  static void askTlc() {
    SpecDigest digest = new SpecDigest();
    assertThat(Tlc.check(RUN.withTransitions(digest)).passed()).isTrue();
    ofSpec = digest.digest();
    model = ClosedModel.read(RUN, "Small", Set.of()).orElseThrow();
  }

  private static Exploration explore(ExploreOptions checks, Flaw... flaws) {
    return Explorer.run(model, Door.factory(flaws), checks, List.of(), ClosedExplorer.Options.DEFAULT);
  }

  /** The list of check names is part of a cache key, so its order must be the same in every JVM. */
  @Test
  void the_set_of_checks_has_a_stable_order() {
    assertThat(ClosedExplorer.CHECKS).containsExactly(Check.TRANSITION, Check.REFUSAL, Check.HIDDEN_STATE);
  }

  @Test
  void a_conforming_system_has_the_same_digest_as_the_spec() {
    Exploration found = explore(STEPS);
    assertThat(found.passed()).isTrue();
    assertThat(found.digest()).contains(ofSpec);
    assertThat(found.tlc().stats().distinct()).isEqualTo(21);
    assertThat(found.tlc().stats().transitions()).isEqualTo(24);
    assertThat(found.tlc().stats().depth()).isEqualTo(9);
    assertThat(found.coverage().counts()).isEqualTo(Map.of("Acquire", 12L, "Release", 12L));
    assertThat(found.coverage().refusals().total()).isEqualTo(4 * 21 - 24);
    assertThat(found.audited()).isEqualTo(21);
  }

  @Test
  void the_state_graph_digest_is_unaffected_by_multiple_threads_and_by_a_full_heap() {
    Exploration found = Explorer.run(model, Door.factory(), STEPS.withHeapIsFull(() -> true).withNotices(notice -> {}),
        List.of(), ClosedExplorer.Options.DEFAULT.withThreads(3));
    assertThat(found.digest()).contains(ofSpec);
    assertThat(found.tlc().stats().depth()).isEqualTo(9);
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_FREE", "NO_LIMIT", "NO_HOLDER", "TOO_STRICT", "STUCK", "TIRED"})
  void a_system_with_different_transitions_has_a_different_digest(Flaw flaw) {
    Exploration found = Explorer.run(model, Door.factory(flaw), STEPS.withChecks(Set.of()), List.of(),
        ClosedExplorer.Options.DEFAULT.withStates(21));
    assertThat(found.digest()).isPresent().isNotEqualTo(Optional.of(ofSpec));
  }

  @ParameterizedTest
  @CsvSource({
      "RESTLESS, REFUSAL, CHANGED_THOUGH_REFUSED, 1",
      "UNFAIR, TRANSITION, INVARIANT_VIOLATED, 3",
      "THROWS, TRANSITION, CRASHED, 3",
      "COUNTS_RELEASES, HIDDEN_STATE, HIDDEN_STATE_DIFFERS, 4",
  })
  void a_failure_found_without_tlc_is_reported_with_its_trace(Flaw flaw, Check check, Kind kind, int steps) {
    Divergence divergence = explore(STEPS, flaw).divergence().orElseThrow();
    assertThat(divergence.check()).isEqualTo(check);
    assertThat(divergence.diverged().kind()).isEqualTo(kind);
    assertThat(divergence.trace().steps()).isEqualTo(steps);
    assertThat(divergence.trace().states().get(0).enabled()).isPresent();
    assertThat(divergence.text("")).contains("DIVERGED");
  }

  @ParameterizedTest
  @CsvSource({
      "APPLIES_TWICE, UNKNOWN_OUTCOME", "TORN, TORN_STEP", "OVERWRITES, LATE_SETTLEMENT", "WEARS_OUT, LIVE_WALK",
  })
  void exploration_without_tlc_also_injects_store_failures_and_runs_walks_without_snapshots(Flaw flaw, Check check) {
    assertThat(explore(ExploreOptions.ALL).digest()).contains(ofSpec);
    Exploration found = explore(ExploreOptions.ALL.withChecks(EnumSet.of(check)), flaw);
    assertThat(found.divergence()).map(Divergence::check).contains(check);
  }

  @Test
  void the_failure_of_one_of_several_threads_reaches_the_caller() {
    RuntimeException failure = new IllegalStateException("thrown on a worker's thread");
    ClosedExplorer.Options failing = ClosedExplorer.Options.DEFAULT.withThreads(3).withCancellation(() -> {
      throw failure;
    });
    assertThatThrownBy(() -> ClosedExplorer.run(model, Door.factory(), STEPS, failing)).isSameAs(failure);
  }

  @Test
  void mutants_are_killed_during_an_exploration_without_tlc() {
    Variant variant = new Variant("flawed", Door.factory(Flaw.NO_FREE), Set.of("Acquire"), EnumSet.allOf(Check.class));
    Exploration found = Explorer.run(
        model, Door.factory(), STEPS, List.of(variant), ClosedExplorer.Options.DEFAULT);
    assertThat(found.digest()).contains(ofSpec);
    assertThat(found.noticed().get("flawed")).containsKey(Check.REFUSAL);
  }

  @Test
  void an_infinite_search_is_cancelled_at_the_state_limit() {
    Exploration found = Explorer.run(model, Door.factory(Flaw.NO_LIMIT), STEPS, List.of(),
        ClosedExplorer.Options.DEFAULT.withStates(1000));
    assertThat(found.passed()).isFalse();
    assertThat(found.tlc().outcome()).isInstanceOf(Outcome.Cancelled.class);
    assertThat(found.tlc().stats().distinct()).isGreaterThan(1000);
  }

  @Test
  void a_search_that_fills_the_heap_ends_with_a_partial_result() {
    List<String> notices = new ArrayList<>();
    Exploration found = Explorer.run(model, Door.factory(Flaw.NO_LIMIT),
        STEPS.withChecks(Set.of()).withHeapIsFull(() -> true).withNotices(notices::add), List.of(),
        ClosedExplorer.Options.DEFAULT);
    assertThat(found.tlc().outcome()).isInstanceOf(Outcome.Cancelled.class);
    assertThat(found.tlc().stats().distinct()).isGreaterThan(8000);
    assertThat(notices).hasSize(2).last().asString().contains("states fill the heap");
  }

  @Test
  void even_a_small_search_stops_on_cancellation_or_timeout() {
    ClosedExplorer.Options how = ClosedExplorer.Options.DEFAULT;
    assertThat(Explorer.run(model, Door.factory(), STEPS, List.of(), how.withCancellation(() -> true)).tlc().outcome())
        .isInstanceOf(Outcome.Cancelled.class);
    assertThat(Explorer.run(model, Door.factory(), STEPS, List.of(), how.withTime(Duration.ZERO)).tlc().outcome())
        .isInstanceOf(Outcome.TimedOut.class);
  }
}
