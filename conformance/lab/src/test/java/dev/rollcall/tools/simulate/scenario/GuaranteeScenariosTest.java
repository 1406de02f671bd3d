package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.Complaint.Code.KEYS_UNREADABLE;
import static dev.rollcall.tools.history.Guarantee.EPOCHS_RISE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.conformance.report.ViolatedProperty;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.store.Bytes;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the frame of the scenarios, and compares them with the promises. The stage "members" runs them all. */
class GuaranteeScenariosTest {
  @Test
  void the_stated_promises_and_the_scenarios_have_the_same_properties() {
    List<Guarantee> checked = GuaranteeScenario.all().stream().flatMap(each -> each.guarantees().stream()).toList();

    assertThat(checked).hasSameElementsAs(Stream.of(Guarantee.values()).filter(Guarantee::isPromise).toList());
    assertThat(GuaranteeScenario.all()).map(GuaranteeScenario::name).doesNotHaveDuplicates();
  }

  @Test
  void a_scenario_runs_once_for_each_combination_of_its_choices() {
    List<String> seen = new ArrayList<>();
    class Choices extends Script {
      @Checks(EPOCHS_RISE)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void choose() {
        seen.add(oneOf("a", "b") + oneOf(1, 2, 3));
      }
    }

    GuaranteeScenario.of(Choices::new).get(0).runVariants(MemberActions.STANDARD, 1);

    assertThat(seen).containsExactlyInAnyOrder("a1", "a2", "a3", "b1", "b2", "b3");
  }

  @Test
  void a_failure_names_the_scenario_the_calls_and_a_command_that_repeats_it() {
    MemberBuild ignoresCancel = Builds.acquiring(lock -> lock.acquireAsync().copy());
    GuaranteeScenario scenario = GuaranteeScenario.named("NoLockIsLeftBehind").get(0);

    List<GuaranteeScenario.Outcome> runs = scenario.runVariants(ignoresCancel, 1);

    GuaranteeScenario.Outcome failed = runs.getLast();
    assertThat(failed.report("rollcall")).contains(" in the scenario " + scenario.name() + ", seed " + failed.seed())
        .contains("n2 calls lock(x).acquireAsync()")
        .endsWith("Repeat with: rollcall simulate --scenario " + scenario.name() + " --seed " + failed.seed());
    assertThat(scenario.run(ignoresCancel, failed.seed())).isEqualTo(failed);
    assertThat(scenario.run(MemberActions.STANDARD, failed.seed()).failure()).isEmpty();
  }

  private static ScenarioFailure failureOf(String scenario, MemberBuild build) {
    List<GuaranteeScenario.Outcome> runs = GuaranteeScenario.named(scenario).get(0).runVariants(build, 1);
    return runs.getLast().failure().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      12 | A reaction came too early | ".+" held at 15\\.\\d+ s, but must not hold before 18\\.\\d+ s
      20 | A deadline was missed     | waited 17\\.\\d+ s for ".+"
      """)
  void a_reaction_can_be_too_early_or_too_late(int failureTimeout, String what, String subject) {
    MemberBuild mistimed = Builds.withConfig(config -> config.withFailureTimeout(Duration.ofSeconds(failureTimeout)));

    ScenarioFailure failure = failureOf("an_actor_migrates_with_a_single_activation", mistimed);

    assertThat(failure.what()).isEqualTo(what);
    assertThat(failure.subject()).matches(subject);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0 | A deadline was missed in the scenario fail, seed 0: waited 2 s for "the term is 7".
      1 | An expectation failed in the scenario fail, seed 1: "the term is 7".
      2 | An exception was thrown in the scenario fail, seed 2: NoSuchElementException.
      3 | An exception was thrown in the scenario fail, seed 3: NoSuchElementException.
      4 | A deadline was missed in the scenario fail, seed 4: waited
      """)
  void a_failed_script_violates_no_rule(int seed, String headline) {
    class Failing extends ClusterScript {
      @Checks(Guarantee.NO_SPLIT_BRAIN)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void fail() {
        ScriptedMember n1 = member();
        Runnable throwing = () -> {
          throw new NoSuchElementException();
        };
        either(() -> await(termIs(7)), () -> expect(termIs(7)), throwing, () -> after(AT_ONCE, throwing),
            () -> run().calls().add(new Call<>(n1, "call", new CompletableFuture<>())));
        pass(MOMENT);
      }
    }

    String report = GuaranteeScenario.of(Failing::new).get(0).run(MemberActions.STANDARD, seed).report("rollcall");

    assertThat(report).startsWith(headline).doesNotContain("NoSplitBrain")
        .endsWith("Repeat with: rollcall simulate --scenario fail --seed " + seed);
    assertThat(ViolatedProperty.in(List.of(report))).isEmpty();
  }

  @Test
  void a_condition_that_ends_too_early_is_reported_with_the_time_until_which_it_must_hold() {
    MemberBuild hasty = Builds.withConfig(config -> config.withFailureTimeout(Duration.ofSeconds(12)));

    assertThat(failureOf("missed_heartbeats_are_detected_as_a_failure", hasty).details())
        .matches("the expectation fails, but must hold until \\d+\\.\\d+ s");
  }

  @Test
  void a_failed_comparison_shows_the_actual_values() {
    class WrongTerm extends ClusterScript {
      @Checks(Guarantee.NO_SPLIT_BRAIN)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void compare() {
        members(2);
        expect(termIs(7).and(not(viewNumberIs(3))));
      }
    }

    assertThat(GuaranteeScenario.of(WrongTerm::new).get(0).run(MemberActions.STANDARD, 0).failure().orElseThrow()
        .details()).endsWith("; actual: the term is 1, and the view number is 2");
  }

  @Test
  void a_record_that_cannot_be_decoded_is_reported_with_its_key() {
    class Undecodable extends ClusterScript {
      @Checks(Guarantee.CHANGE_MATCHES_THE_STORE)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void write() {
        ScriptedMember n1 = member();
        Fleet fleet = run().fleet();
        fleet.store().run(transaction -> transaction.set(fleet.keys().node(n1.node()), Bytes.utf8("garbage")));
        pass(LEASE);
      }
    }

    ScenarioFailure failure =
        GuaranteeScenario.of(Undecodable::new).get(0).run(MemberActions.STANDARD, 0).failure().orElseThrow();

    assertThat(failure.details()).startsWith("Doctor: the stored value of ").contains("n1 cannot be decoded: ");
  }

  @Test
  void an_endless_series_of_callbacks_fails_a_scenario_with_a_short_timeline() {
    MemberBuild endless = Builds.withListener(real -> Builds.replacing(MembershipListener.class, real, "joined", _ -> {
      while (true) {
        real.missed(0);
      }
    }));

    GuaranteeScenario.Outcome outcome = GuaranteeScenario.named("MembershipConsistency").getFirst().run(endless, 0);

    assertThat(outcome.failure().orElseThrow().details())
        .startsWith("ComesToRest: the series of callbacks does not end").endsWith("\"missed 0\"");
    assertThat(outcome.timeline()).hasSizeLessThan(20).last().asString().endsWith("n1 missed 0");
  }

  @Test
  void a_follower_that_names_no_primary_fails_at_rest() {
    MemberBuild namesOnlyItself =
        Builds.answering("primary", real -> _ -> real.api().primary().filter(_ -> real.api().isPrimary()));

    assertThat(failureOf("MembershipConsistency", namesOnlyItself).details())
        .matches("QueriesEqualTheStore: at rest, primary\\(\\) of n\\d is Optional.empty, but should be .+");
  }

  /** The rule judges only the kinds that a member keeps reading, so the scenario must last long enough for each. */
  @Test
  @Tag("slow")
  void a_member_that_never_reports_unreadable_keys_fails_for_each_kind_that_it_needs() {
    MemberBuild silent = Builds.answering("health", real -> _ -> Builds.with(real.api().health(), "complaints",
        real.api().health().complaints().stream().filter(issue -> issue.code() != KEYS_UNREADABLE).toList()));
    GuaranteeScenario scenario =
        GuaranteeScenario.named("one_unreadable_kind_of_key_stops_only_the_roles_that_need_it").getFirst();

    List<String> failures = LongStream.range(0, scenario.run(silent, 0).variants())
        .mapToObj(seed -> scenario.run(silent, seed))
        .filter(outcome -> outcome.violated().equals(Optional.of(Guarantee.UNREADABLE_KEYS_ARE_REPORTED)))
        .map(outcome -> outcome.failure().orElseThrow().details()).toList();

    // Only a primary reads these, and it gives way when its report is due. UnreadableKeysTest covers that report.
    Set<String> ofThePrimary = Set.of("placed", "epoch_floor");
    assertThat(Stream.of(UnreadableKeyScenarios.NEEDED_BY_ACTORS, UnreadableKeyScenarios.NEEDED_BY_ELECTIONS)
        .flatMap(Set::stream).filter(kind -> !ofThePrimary.contains(kind)))
        .allSatisfy(kind -> assertThat(failures).as(kind).anyMatch(text -> text.contains("read \"" + kind + "\"")));
  }

  @Test
  void views_with_one_number_and_different_members_are_inconsistent() {
    MemberBuild stopsCounting = Builds.answering("view",
        real -> _ -> new MembershipView(Math.min(3, real.api().view().number()), real.api().view().members()));

    assertThat(failureOf("MembershipConsistency", stopsCounting).what())
        .isEqualTo("MembershipConsistency is violated by whole members");
  }

  @Test
  void the_simulator_counts_the_votes_itself() {
    MemberBuild capped = Builds.withConfig(config -> config.withVotes(2));

    assertThat(failureOf("VotesFailNodes", capped).details()).contains("with 2 of 3 votes",
        "DecisionChecks.java restates VotesDecide");
  }

  @Test
  void a_pending_probe_does_not_excuse_an_election_across_an_old_cut() {
    class OldCut extends ClusterScript {
      @Checks(Guarantee.MINORITY_DECIDES_NOTHING)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void split() {
        List<ScriptedMember> all = probingMembers(9);
        partition(all.subList(0, 3), all.subList(3, 9));
        partition(all.subList(3, 6), all.subList(6, 9));
        pass(RECOVERY);
      }
    }
    MemberBuild countsPendingProbes = Builds.withProbes(real -> Builds.replacing(PeerProbes.class, real, "answered",
        arguments -> real.answered((NodeId) arguments[0]).or(() -> Optional.of(true))));

    assertThat(GuaranteeScenario.of(OldCut::new).get(0).run(countsPendingProbes, 0).failure().orElseThrow()
        .details()).contains("performed ElectPrimary although it reaches only");
  }

  @Test
  void a_member_cannot_excuse_an_overlap_by_denying_its_lease() {
    MemberBuild deniesLease = Builds.answering("leaseLeft", real -> _ -> Duration.ZERO);
    MemberBuild impatient = assembly -> deniesLease.start(new Assembly(assembly.context(),
        assembly.settings().withDrainTimeout(Duration.ofSeconds(1)), assembly.environment(), assembly.platform(),
        assembly.leaveOnClose()));

    assertThat(GuaranteeScenario.named("DrainTimeoutReleases")).isNotEmpty().allSatisfy(scenario -> assertThat(
        scenario.run(impatient, 0).violated()).contains(Guarantee.WORKS_ONLY_WHILE_PLACED));
  }
}
