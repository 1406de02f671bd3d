package dev.rollcall.tools.footprints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.store.ReadSet;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.mutants.ProductionMutants;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that fault injection misses no bugs when it tries only one step from each group of equivalent steps. */
@Tag("slow")
class EqualStepsTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final ClosedModel MODEL =
      ModelExploration.read(SPEC, Manifest.read(SPEC).model("QuickBystanders").orElseThrow(), Set.of()).orElseThrow();
  private static final ExploreOptions ALL_STEPS =
      ExploreOptions.ALL.withChecks(Set.of(Check.UNKNOWN_OUTCOME, Check.TORN_STEP));

  private static Exploration explore(Protocol protocol, ExploreOptions options) {
    return Explorer.run(MODEL, new MembershipFactory(protocol), options, List.of(), ClosedExplorer.Options.DEFAULT);
  }

  @Test
  void fault_injection_still_covers_each_failure_kind_in_each_action_when_it_skips_equivalent_steps() {
    Exploration all = explore(Protocol.standard(), ALL_STEPS);
    Exploration reduced = explore(Protocol.standard(), ALL_STEPS.skippingEqualWork());
    assertThat(reduced.passed()).isTrue();
    assertThat(reduced.digest()).isEqualTo(all.digest());
    assertThat(reduced.faults().covered()).isEqualTo(all.faults().total());
    assertThat(reduced.faults().total()).isLessThan(all.faults().total() / 2);
    all.faults().counts().forEach((action, kinds) -> kinds.forEach((kind, count) -> assertThat(
        reduced.faults().counts().get(action).get(kind) > 0).as("%s, %s", action, kind).isEqualTo(count > 0)));
  }

  @Test
  void a_sample_injects_fewer_failures_but_explores_the_same_graph_and_kills_the_same_mutants_of_guards() {
    List<Variant> mutants = ProductionMutants.all().stream().filter(Implementation.Mutant::replayable)
        .map(Implementation.Mutant::variant).toList();
    ExploreOptions options = ExploreOptions.ALL.skippingEqualWork().without(Check.LIVE_WALK, Check.LATE_SETTLEMENT);
    Exploration all = Explorer.run(MODEL, new MembershipFactory(), options, mutants, ClosedExplorer.Options.DEFAULT);
    Exploration sample =
        Explorer.run(MODEL, new MembershipFactory(), options.sampling(), mutants, ClosedExplorer.Options.DEFAULT);
    assertThat(sample.passed()).isTrue();
    assertThat(sample.digest()).isEqualTo(all.digest());
    assertThat(sample.faults().total()).isPositive().isLessThan(all.faults().total());
    assertThat(sample.faults().covered() - sample.faults().total()).as("skipped single failures").isPositive()
        .isEqualTo(all.faults().covered() - all.faults().total());
    assertThat(sample.effects()).isEqualTo(all.effects());
    all.noticed().forEach(
        (mutant, kills) -> assertThat(sample.noticed().get(mutant).isEmpty()).as(mutant).isEqualTo(kills.isEmpty()));
  }

  @Test
  void a_sample_still_tries_the_other_paths_of_a_step() {
    Protocol flawed = Protocol.standard().with(new NodeJoin() {
      @Override
      public void declareReads(Attempt attempt, ReadSet reads) {}
    });
    assertThat(explore(flawed, ALL_STEPS.sampling()).divergence().orElseThrow().text(""))
        .contains("the step reads keys that it has not declared", "ReadsAreDeclared", "cluster/replay/nodes/n1");
  }

  /**
   * Returns rare conditions that trigger the injected bug. Each depends on state that a step reads only after a store
   * failure.
   */
  static Stream<Named<Predicate<Attempt>>> rareSituations() {
    return Stream.of(
        Named.of("a key", attempt -> attempt.registry().viewNumber() == 3),
        Named.of("a range", attempt -> attempt.registry().suspicions().size() == 2),
        Named.of("the process", attempt -> attempt.process().lapses() > 0 && attempt.process().view().number() == 2));
  }

  @ParameterizedTest
  @MethodSource("rareSituations")
  void fault_injection_still_finds_a_rare_commit_resolution_bug_when_it_skips_equivalent_steps(
      Predicate<Attempt> isWrong) {
    Protocol flawed = Protocol.standard()
        .with(new Settlement((attempt, receipt) -> isWrong.test(attempt) || Settlement.APPLIED.test(attempt, receipt)));
    assertThat(explore(flawed, ALL_STEPS.skippingEqualWork()).divergence().orElseThrow().text(""))
        .isEqualTo(explore(flawed, ALL_STEPS).divergence().orElseThrow().text(""));
  }
}
