package dev.rollcall.conformance.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door.Flaw;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.graph.StateTable;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests exploration with TLC: its counts, and the faults that each check detects. */
class ExplorerTest {
  private static final Path SPEC = Path.of("src/test/resources/door");

  private static TlcRun run() {
    return TlcRun.of(SPEC, "Door", SPEC.resolve("Small.cfg")).withWorkers(1);
  }

  private static Exploration explore(ExploreOptions options, Flaw... flaws) {
    return Explorer.run(run(), Door.factory(flaws), options);
  }

  private static Divergence divergence(Flaw... flaws) {
    Exploration found = explore(ExploreOptions.ALL, flaws);
    assertThat(found.passed()).isFalse();
    return found.divergence().orElseThrow();
  }

  private static String report(Divergence divergence) {
    return divergence.text("").replaceAll("\\s+", " ");
  }

  @Test
  void a_correct_system_performs_every_enabled_step_and_refuses_every_disabled_one() {
    Exploration found = explore(ExploreOptions.ALL);
    assertThat(found.passed()).isTrue();
    assertThat(found.tlc().stats().distinct()).isEqualTo(21);
    assertThat(found.coverage().counts()).isEqualTo(Map.of("Acquire", 12L, "Release", 12L));
    assertThat(found.performed()).isEqualTo(24);
    // Four steps are tried in each of 21 states. The spec enables 24 of these attempts; the rest are refused.
    assertThat(found.coverage().refusals().total()).isEqualTo(4 * 21 - 24);
    assertThat(found.coverage().refusals().counts().get("Acquire")).containsOnlyKeys("OCCUPIED", "TOO_OFTEN");
    // Each of the 24 transitions runs three times with an unknown commit outcome. The outcome is resolved (1) at once,
    // (2) after the other client tries Acquire, and (3) after it tries Release.
    assertThat(found.faults().total(StoreFault.Kind.UNKNOWN_COMMITTED)).isEqualTo(24 + 2 * 24);
    // If the commit was not applied, only the other client's enabled steps are interleaved. Both clients have an
    // enabled step (Acquire) in just four states.
    assertThat(found.faults().total(StoreFault.Kind.UNKNOWN_NOT_COMMITTED)).isEqualTo(24 + 2 * 4);
    assertThat(found.faults().total(StoreFault.Kind.UNAVAILABLE)).isEqualTo(2 * 24);
    assertThat(found.faults().counts()).containsOnlyKeys("Acquire", "Release");
    assertThat(found.audited()).isEqualTo(21);
    assertThat(found.hiddenStates()).isEqualTo(1);
    assertThat(found.reachedAgain()).isZero();
  }

  @Test
  void checks_that_are_turned_off_do_not_run() {
    ExploreOptions transitionsOnly = ExploreOptions.ALL.withChecks(EnumSet.noneOf(Check.class));
    Exploration found = explore(transitionsOnly, Flaw.NO_HOLDER, Flaw.TORN, Flaw.APPLIES_TWICE, Flaw.COUNTS_RELEASES);
    assertThat(found.passed()).isTrue();
    assertThat(found.coverage().refusals().total()).isZero();
    assertThat(found.faults().total()).isZero();
    assertThat(found.audited()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
      "NO_FREE, REFUSAL, PERFORMED_THOUGH_DISABLED, 1",
      "NO_LIMIT, REFUSAL, PERFORMED_THOUGH_DISABLED, 4",
      "NO_HOLDER, REFUSAL, PERFORMED_THOUGH_DISABLED, 0",
      "RESTLESS, REFUSAL, CHANGED_THOUGH_REFUSED, 1",
      "TOO_STRICT, TRANSITION, REFUSED, 7",
      "STUCK, TRANSITION, STATE_DIFFERS, 2",
      "UNFAIR, TRANSITION, INVARIANT_VIOLATED, 3",
      "THROWS, LATE_SETTLEMENT, CRASHED, 2",
      "COUNTS_RELEASES, HIDDEN_STATE, HIDDEN_STATE_DIFFERS, 4",
      "TIRED, TRANSITION, REFUSED, 7",
      "APPLIES_TWICE, UNKNOWN_OUTCOME, NOT_ONE_EXECUTION, 0",
      "FORGETS_ITSELF, UNKNOWN_OUTCOME, NOT_ONE_EXECUTION, 0",
      "TORN, TORN_STEP, TORN, 0",
      "OVERWRITES, LATE_SETTLEMENT, NOT_ONE_EXECUTION, 1",
      "RESTLESS_IN_DOUBT, LATE_SETTLEMENT, NOT_ONE_EXECUTION, 0",
      "THROWS_IN_DOUBT, LATE_SETTLEMENT, CRASHED, 0",
  })
  void each_deliberate_bug_is_detected_by_the_expected_check_with_a_shortest_trace(Flaw flaw, Check check, Kind kind,
      int steps) {
    Divergence divergence = divergence(flaw);
    assertThat(divergence.check()).isEqualTo(check);
    assertThat(divergence.diverged().kind()).isEqualTo(kind);
    assertThat(divergence.trace().steps()).isEqualTo(steps);
    assertThat(divergence.diverged().step()).isEqualTo(steps);
    assertThat(report(divergence)).startsWith("DIVERGED ");
  }

  @Test
  void an_exception_is_blamed_on_an_unknown_outcome_only_if_it_needs_one() {
    assertThat(report(divergence(Flaw.THROWS_IN_DOUBT))).contains("Injected failure: UNKNOWN_")
        .doesNotContain("forbids", "disabled in the spec");
    assertThat(report(divergence(Flaw.THROWS))).doesNotContain("Injected failure")
        .contains("This happens in Acquire(c = c2), if it follows Acquire(c = c1).");
  }

  @Test
  void a_report_distinguishes_a_performed_disabled_step_from_a_refused_enabled_step() {
    assertThat(report(divergence(Flaw.NO_FREE)))
        .contains("in state 1, trying Acquire(c = ", "the implementation did what the spec forbids",
            "(disabled in the spec)");
    assertThat(report(divergence(Flaw.TOO_STRICT)))
        .contains("at step 7, Acquire(c = ", "the spec takes this step, but the implementation refuses it",
            "NOT_TODAY");
  }

  @Test
  void a_divergence_report_shows_the_injected_store_failure_or_the_internal_states_that_differ() {
    assertThat(report(divergence(Flaw.TORN)))
        .contains("the step failed on an injected store failure", "UNAVAILABLE at store call 1");
    assertThat(report(divergence(Flaw.APPLIES_TWICE)))
        .contains("after an unknown outcome", "Injected failure: UNKNOWN_COMMITTED");
    assertThat(report(divergence(Flaw.COUNTS_RELEASES)))
        .contains("hidden state depends on the path taken", "the first time:", "this time:", "@MayDiffer");
  }

  @Test
  void a_report_names_the_step_that_was_interleaved_while_a_commit_outcome_was_unknown() {
    assertThat(report(divergence(Flaw.OVERWRITES)))
        .contains("in state 1, trying Release(c = ", "and Acquire(c = ", "ran before the outcome was resolved");
    assertThat(report(divergence(Flaw.RESTLESS_IN_DOUBT))).contains("serial execution: 0", "resolved late: 1");
    assertThat(report(divergence(Flaw.THROWS_IN_DOUBT)))
        .contains("the door jammed", "and Release(c = ", "ran before the outcome was resolved");
  }

  @Test
  void states_whose_snapshots_were_dropped_are_rebuilt_by_replay() {
    AtomicInteger asked = new AtomicInteger();
    List<String> notices = new ArrayList<>();
    Explorer explorer = new Explorer(run().rootModule(), "Small", Door.factory(),
        ExploreOptions.ALL.withHeapIsFull(() -> asked.incrementAndGet() > 0).withNotices(notices::add), List.of(),
        false);
    explorer.frontier.dropSnapshots();
    Exploration found = explorer.run(run());
    assertThat(found.passed()).isTrue();
    assertThat(found.reachedAgain()).isEqualTo(20);
    assertThat(found.performed()).isEqualTo(24);
    assertThat(notices).singleElement().asString().contains("waiting states fill the heap");
  }

  @Test
  void exploration_yields_the_same_counts_with_two_threads_as_with_one() {
    Exploration one = explore(ExploreOptions.ALL);
    Exploration two = Explorer.run(run().withWorkers(2), Door.factory(), ExploreOptions.ALL);
    assertThat(two.coverage().counts()).isEqualTo(one.coverage().counts());
    assertThat(two.coverage().refusals().counts()).isEqualTo(one.coverage().refusals().counts());
    assertThat(two.faults().counts()).isEqualTo(one.faults().counts());
  }

  @Test
  void each_mutant_is_reported_with_the_checks_that_killed_it() {
    Set<Check> all = EnumSet.allOf(Check.class);
    Set<String> actions = Set.of("Acquire", "Release");
    List<Variant> variants = Arrays.stream(Flaw.values()).filter(flaw -> flaw != Flaw.THROWS && flaw != Flaw.UNFAIR)
        .map(flaw -> new Variant(flaw.name(), Door.factory(flaw), actions, all)).collect(Collectors.toList());
    variants.add(new Variant("NONE", Door.factory(), actions, all));
    Exploration found = Explorer.run(run(), "Small", Door.factory(), ExploreOptions.ALL, variants);
    assertThat(found.passed()).isTrue();
    assertThat(found.noticed().get("NONE")).isEmpty();
    assertThat(found.noticed().get("NO_LIMIT")).isEqualTo(Map.of(Check.REFUSAL, "Acquire(c = c1)"));
    assertThat(found.noticed().get("STUCK")).containsKey(Check.TRANSITION);
    assertThat(found.noticed().get("FORGETS_ITSELF")).containsOnlyKeys(Check.UNKNOWN_OUTCOME);
    assertThat(found.noticed().get("TORN")).containsOnlyKeys(Check.TORN_STEP);
    assertThat(found.noticed().get("OVERWRITES")).containsOnlyKeys(Check.LATE_SETTLEMENT);
    assertThat(found.noticed().get("COUNTS_RELEASES")).containsKey(Check.HIDDEN_STATE);
  }

  @Test
  void an_adapter_that_omits_a_spec_variable_from_the_state_it_reports_causes_an_error() {
    ExplorableSystem.Factory doors = Door.factory();
    ExplorableSystem.Factory bad = new ExplorableSystem.Factory() {
      @Override
      public Set<String> variables() {
        return doors.variables();
      }

      @Override
      public ExplorableSystem start(TraceHeader header, TraceState first) {
        return new Misprojected(doors.start(header, first));
      }
    };
    assertThatThrownBy(() -> Explorer.run(run(), bad, ExploreOptions.ALL))
        .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining("only in the trace: uses");
  }

  private record Misprojected(ExplorableSystem door) implements ExplorableSystem {
    @Override
    public StepResult perform(String action, Map<String, Value> params) {
      return door.perform(action, params);
    }

    @Override
    public Map<String, Value> project() {
      return Map.of("holder", door.project().get("holder"));
    }

    @Override
    public List<InvariantViolation> violatedInvariants() {
      return List.of();
    }

    @Override
    public List<ActionInstance> instances() {
      return door.instances();
    }

    @Override
    public Object snapshot() {
      return door.snapshot();
    }

    @Override
    public void restore(Object snapshot) {
      door.restore(snapshot);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 1000, 100_000})
  void the_state_table_keeps_the_first_entry_for_each_key(int size) {
    StateTable table = new StateTable();
    for (long key = 0; key < size; key++) {
      assertThat(table.putIfAbsent(key << 40, ~key, (int) key)).isEqualTo(-1);
      assertThat(table.putIfAbsent(key << 40, 0, 5)).isEqualTo((int) key);
    }
    assertThat(table.size()).isEqualTo(size);
    assertThat(table.get(1)).isNull();
    for (long key = 0; key < size; key++) {
      assertThat(table.get(key << 40)).isEqualTo(new StateTable.Entry(~key, (int) key));
    }
  }
}
