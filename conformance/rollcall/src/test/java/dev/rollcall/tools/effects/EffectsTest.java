package dev.rollcall.tools.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.PrimaryResign;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.migration.MigrationFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that exploration detects extra and missing writes, and that it reports a model's coverage gaps. */
@Tag("slow")
class EffectsTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Map<String, ClosedModel> READ = new HashMap<>();

  private static Manifest.Model model(String name) {
    return Manifest.read(SPEC).models().stream().filter(model -> model.name().equals(name)).findFirst().orElseThrow();
  }

  private static Exploration explore(String name, MembershipFactory factory) {
    ClosedModel model =
        READ.computeIfAbsent(name, _ -> ModelExploration.read(SPEC, model(name), Set.of()).orElseThrow());
    return Explorer.run(model, factory, ExploreOptions.ALL.withChecks(Set.of(Check.TRANSITION)),
        List.of(new Variant("any", factory, Set.of(), Set.of())), ClosedExplorer.Options.DEFAULT);
  }

  /** Returns a mutant whose PrimaryResign makes additional writes in its transaction. */
  private static MembershipFactory resigningAnd(Consumer<WritableRegistry> more) {
    List<Guard<? super Attempt>> guards = new ArrayList<>(new PrimaryResign().guards());
    guards.add(new Guard<Attempt>("more", Refusal.FENCED, attempt -> {
      more.accept(attempt.registry());
      return true;
    }));
    return new MembershipFactory(Protocol.standard().with(GuardedAction.withGuards(new PrimaryResign(), guards)));
  }

  /**
   * Returns the expected digest of the state graph. The specification's hash is not checked, so that a cosmetic edit
   * does not require recording the expected values again.
   */
  private static Optional<GraphDigest> pinnedDigest() {
    return Optional.of(GraphDigest.parse(model("QuickBystanders").digest()));
  }

  @Test
  void the_explored_state_graph_changes_if_a_mutant_voids_all_failure_votes_on_resignation() {
    Exploration found = explore("QuickBystanders", resigningAnd(registry -> registry.suspicions()
        .forEach((target, votes) -> votes.forEach(
            (voter, vote) -> registry.putSuspicion(target, voter, new Suspicion(ActorHost.RELEASED, vote.seen()))))));
    assertThat(found.digest()).isPresent().isNotEqualTo(pinnedDigest());
  }

  @Test
  void exploration_reports_a_deleted_vote_that_the_journal_would_omit() {
    Exploration found = explore("QuickBystanders",
        resigningAnd(registry -> registry.records().keySet().forEach(registry::clearSuspicions)));
    assertThat(found.divergence().orElseThrow().text("")).contains(
        JournalRule.NAME, "PrimaryResign deletes cluster/replay/suspicions/", "replace the vote");
  }

  @Test
  void exploration_reports_an_unexpected_write_to_unmodelled_store_data() {
    Exploration found = explore("QuickClones",
        resigningAnd(registry -> registry.records().keySet().forEach(node -> Kinds.EVICTION.put(registry, 2L, node))));
    assertThat(found.divergence().orElseThrow().text(""))
        .contains(StoreRules.KEPT, "PrimaryResign inserts cluster/replay/evictions/n1, which no action may write");
  }

  @Test
  void a_model_with_bystander_nodes_kills_every_mutant_that_drops_a_write_or_deletes_data() {
    Exploration found = explore("QuickBystanders", new MembershipFactory());
    assertThat(found.digest()).isEqualTo(pinnedDigest());
    assertThat(found.effects().situations())
        .containsEntry(EffectCoverage.withAnotherNode("PrimaryResign"), true)
        .containsEntry(EffectCoverage.preserving("PrimaryResign", "suspicions"), true)
        .doesNotContainKey(EffectCoverage.preserving("PrimaryResign", "primary"));
    assertThat(found.effects().mutants()).doesNotContainValue("").containsKeys(
        "PrimaryResign.wipes-suspicion", "PrimaryResign.wipes-election-placement", "PrimaryResign.wipes-journal",
        "NodeJoin.drops-insert-of-format", "NodeJoin.drops-update-of-incarnation",
        "SendHeartbeat.drops-delete-of-suspicion", "NodeLeaveComplete.drops-delete-of-heartbeat");
  }

  @Test
  void no_model_has_to_show_that_an_action_preserves_the_variables_of_another_layer() {
    Exploration found = explore("ActorsVacant", new MigrationFactory());
    assertThat(found.effects().situations()).containsKey(EffectCoverage.preserving("ActivateActor", "floor"))
        .doesNotContainKeys(
            EffectCoverage.preserving("ActivateActor", "term"), EffectCoverage.preserving("SendHeartbeat", "floor"));
    assertThat(found.effects().mutants()).doesNotContainValue("")
        .containsKeys("ActivateActor.wipes-primary", "ActivateActor.wipes-election-placement");
  }

  @Test
  void exploration_reports_that_a_single_node_model_does_not_cover_effects_on_other_nodes() {
    assertThat(explore("QuickClones", new MembershipFactory()).effects().situations())
        .containsEntry(EffectCoverage.withAnotherNode("PrimaryResign"), false)
        .containsEntry(EffectCoverage.preserving("PrimaryResign", "suspicions"), false)
        .containsEntry(EffectCoverage.preserving("PrimaryResign", "term"), true)
        .as("an action that the model never takes")
        .containsEntry(EffectCoverage.withAnotherNode("PrimaryStepDown"), false);
  }
}
