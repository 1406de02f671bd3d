package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Summary;
import dev.rollcall.conformance.report.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the replay of traces on a second store during a verification. */
class OtherStoreTest extends DoorVerification {
  private static OtherStore elsewhere(Optional<SystemUnderTest.Factory> factory) {
    return new OtherStore("Elsewhere", "verify --store elsewhere", factory, 2, "replay --store elsewhere");
  }

  private static String summary(Verdict verdict) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new Summary(verdict, new PrintStream(out, true, StandardCharsets.UTF_8)).printBrief(List.of());
    return out.toString(StandardCharsets.UTF_8);
  }

  private Verdict verifyOn(OtherStore store) throws IOException {
    keepOneSpecMutant();
    return verify(new Implementation(Door.factory(), List.of(NO_FREE, NO_LIMIT, NO_HOLDER), List.of(store)));
  }

  @Test
  @Tag("slow")
  void a_store_that_is_not_enabled_is_reported_as_skipped_without_failing_the_run() throws IOException {
    Verdict verdict = verifyOn(elsewhere(Optional.empty()));
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.notRun())
        .containsExactly(new Verdict.NotRun("Elsewhere", "enable it with verify --store elsewhere"));
    assertThat(verdict.suites()).extracting(Verdict.SuiteRow::name).noneMatch(name -> name.startsWith("Elsewhere"));
  }

  @Test
  @Tag("slow")
  void witness_traces_and_traces_that_cover_every_transition_are_replayed_on_a_second_store() throws IOException {
    Verdict verdict = verifyOn(elsewhere(Optional.of(Door.factory())));
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.notRun()).isEmpty();
    assertThat(verdict.suites()).extracting(Verdict.SuiteRow::name)
        .containsExactly(
            "witnesses of door", "walks Wander", "Elsewhere witnesses of door", "Elsewhere covering Small");
    Verdict.SuiteRow covering = verdict.suites().get(3);
    assertThat(covering.steps()).isGreaterThanOrEqualTo(24);
    // Replay tries each disabled step once in each of the 21 states. Exhaustive exploration gives the same count.
    assertThat(covering.refused()).isEqualTo(60);
    assertThat(covering.note()).contains("once per state");
    long traces = verdict.suites().get(2).traces() + covering.traces();
    assertThat(summary(verdict)).containsPattern("ok   on Elsewhere +" + traces + " replays with ")
        .contains("--   only these replays ran on Elsewhere, none cached: witnesses of door, covering Small");
  }

  @Test
  @Tag("slow")
  void a_run_with_cached_results_still_replays_on_the_second_store() throws IOException {
    assertThat(verifyOn(elsewhere(Optional.of(Door.factory()))).verified()).isTrue();
    Verdict again = verify(new Implementation(Door.factory(), List.of(NO_FREE, NO_LIMIT, NO_HOLDER),
        List.of(elsewhere(Optional.of(Door.factory(Door.Flaw.NO_LIMIT))))));
    assertThat(again.kept()).isNotEmpty();
    assertThat(again.problems()).isNotEmpty().allMatch(problem -> problem.contains("suite 'Elsewhere "));
  }

  @Test
  @Tag("slow")
  void a_system_that_cannot_use_the_requested_store_is_reported_as_not_run_on_it() throws IOException {
    keepOneSpecMutant();
    Implementation other =
        new Implementation(Door.factory(), List.of(), List.of(elsewhere(Optional.of(Door.factory()))));
    Verdict verdict = verify(new Systems(Map.of("door", CORRECT, "other", other)), options("out", 1));
    assertThat(summary(verdict)).contains("--   door on Elsewhere not run").doesNotContain("ok   on Elsewhere");
  }

  @Test
  void a_name_that_cannot_run_on_the_requested_store_is_refused() throws IOException {
    Implementation onStore =
        new Implementation(Door.factory(), List.of(), List.of(elsewhere(Optional.of(Door.factory()))));
    Systems doorWithout = new Systems(Map.of("door", CORRECT, "other", onStore));
    for (String name : List.of("door", "Small")) {
      assertThatThrownBy(() -> Plan.choose(options("out", 1), doorWithout, List.of(name)))
          .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining(name + " has no adapter for Elsewhere");
    }

    Systems doorWith = new Systems(Map.of("door", onStore));
    assertThat(Plan.choose(options("out", 1), doorWith, List.of("Small")).models()).hasSize(1);
    door.replacing("models.json", "\"covering\": true", "\"conformance\": false");
    assertThatThrownBy(() -> Plan.choose(options("out", 1), doorWith, List.of("Small")))
        .hasMessageContaining("model Small checks only the specification, so it cannot run on Elsewhere");
  }

  @Test
  @Tag("slow")
  void every_transition_is_replayed_on_a_second_store_even_if_the_model_uses_symmetry_reduction() throws IOException {
    door.replacing("Small.cfg", "INVARIANTS", "SYMMETRY Sym\nINVARIANTS")
        .replacing("Door.tla", "Naturals, FiniteSets", "Naturals, FiniteSets, TLC")
        .replacing("Door.tla", "Next ==", "Sym == Permutations(Clients)\nNext ==");
    Verdict verdict = verifyOn(elsewhere(Optional.of(Door.factory())));
    // With symmetry, TLC finds fewer states than the manifest expects.
    assertThat(verdict.problems()).isNotEmpty().allSatisfy(problem -> assertThat(problem).startsWith("model Small: ")
        .containsAnyOf("the manifest says", "transitions by action"));
    Verdict.SuiteRow covering = verdict.suites().get(3);
    assertThat(covering.name()).isEqualTo("Elsewhere covering Small");
    assertThat(covering.steps()).isGreaterThanOrEqualTo(24);
    assertThat(covering.note()).startsWith("every transition of the model");
    assertThat(covering.sampled()).isFalse();
  }

  @Test
  @Tag("slow")
  void exporting_traces_for_every_transition_fails_if_the_model_has_a_tlc_view() throws IOException {
    door.replacing("Small.cfg", "INVARIANTS", "VIEW Seen\nINVARIANTS")
        .replacing("Door.tla", "Next ==", "Seen == <<holder, uses>>\nNext ==");
    assertThat(verifyOn(elsewhere(Optional.of(Door.factory()))).problems())
        .anySatisfy(problem -> assertThat(problem).contains("Small has no covering suite", "a VIEW"));
  }

  @Test
  void a_divergence_on_a_second_store_is_reported_with_its_replay_command() throws IOException {
    Verdict verdict = verifyOn(elsewhere(Optional.of(Door.factory(Door.Flaw.NO_LIMIT))));
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.problems()).isNotEmpty().allSatisfy(p -> assertThat(p).contains("suite 'Elsewhere "))
        .first().asString().contains("replay --store elsewhere ");
  }

  @Test
  @Tag("slow")
  void verification_fails_if_a_second_store_is_enabled_but_no_model_exports_traces_for_it() throws IOException {
    door.replacing("models.json", "\"covering\": true", "\"covering\": false");
    assertOnlyProblem(verifyOn(elsewhere(Optional.of(Door.factory()))), "Elsewhere: ",
        "no model is marked as covering");
  }
}
