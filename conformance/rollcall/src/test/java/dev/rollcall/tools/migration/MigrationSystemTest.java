package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExplorableSystem.FaultedStep;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.membership.MembershipFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationSystemTest {
  private final ExplorableSystem system = MigrationTraces.start();

  /** Builds the parameters of a step on actor a1. {@code name} is the process, or the destination of a migration. */
  private static Map<String, Value> params(String action, String name) {
    Map<String, Value> params = new LinkedHashMap<>();
    params.put("p", Value.of(action.equals("MigrateActors") ? "n1" : name));
    if (action.equals("MigrateActors")) {
      params.put("moves", Value.funOf(Map.of(Value.of("a1"), Value.of(name))));
    } else if (action.endsWith("Actor")) {
      params.put("a", Value.of("a1"));
    }
    return params;
  }

  private StepResult perform(String step) {
    String[] words = step.split(" ");
    return system.perform(words[0], words.length == 1 ? Map.of() : params(words[0], words[1]));
  }

  private void take(String... steps) {
    for (String step : steps) {
      assertThat(perform(step)).as(step).isInstanceOf(StepResult.Performed.class);
    }
  }

  private Value shown(String variable) {
    return system.project().get(variable);
  }

  /** Makes n1 the primary. Then n2 activates actor a1 and begins to leave. */
  private void leave() {
    take("NodeJoin n1", "NodeJoin n2", "NodeJoinComplete n2", "ActivateActor n2", "NodeLeave n2");
  }

  @Test
  void the_adapter_enumerates_membership_steps_as_well_as_actor_and_migration_steps() {
    assertThat(system.instances()).extracting(ActionInstance::step)
        .contains("NodeJoin(p = n1)", "ActivateActor(p = n2, a = a1)", "DeactivateActor(p = n1, a = a1)",
            "MigrateActors(p = n1, moves = (a1 :> n2))")
        .filteredOn(step -> step.startsWith("MigrateActors")).hasSize(4);
  }

  @Test
  void the_actor_of_a_leaving_node_stops_and_restarts_at_its_new_host() {
    leave();
    assertThat(shown("due")).hasToString("{a1}");
    assertThat(shown("hosted")).hasToString("(n1 :> (a1 :> 0) @@ n2 :> (a1 :> 0))");
    take("MigrateActors n1");
    assertThat(shown("due")).hasToString("{}");
    assertThat(shown("epoch")).hasToString("(a1 :> 2)");
    take("ActivateActor n1");
    assertThat(shown("hosted")).hasToString("(n1 :> (a1 :> 2) @@ n2 :> (a1 :> 0))");
    assertThat(system.violatedInvariants()).isEmpty();
  }

  @Test
  void a_node_whose_leave_is_refused_keeps_running_its_actors() {
    take("NodeJoin n1", "ActivateActor n1", "CutStore n1");
    assertThat(perform("NodeLeave n1")).isEqualTo(StepResult.refused("STORE_UNAVAILABLE"));
    assertThat(shown("hosted")).hasToString("(n1 :> (a1 :> 1) @@ n2 :> (a1 :> 0))");
  }

  @Test
  void a_crash_stops_the_actors_of_a_process_but_keeps_their_placements() {
    take("NodeJoin n1", "ActivateActor n1", "NodeCrash n1");
    assertThat(shown("hosted")).hasToString("(n1 :> (a1 :> 0) @@ n2 :> (a1 :> 0))");
    assertThat(shown("host")).hasToString("(a1 :> n1)");
  }

  @Test
  void restoring_a_snapshot_restores_both_the_spec_variables_and_the_internal_state() {
    leave();
    Object snapshot = system.snapshot();
    Map<String, Value> projected = system.project();
    Object hidden = system.hiddenState();
    take("MigrateActors n1", "ActivateActor n1", "DeactivateActor n1");
    assertThat(system.project()).isNotEqualTo(projected);
    system.restore(snapshot);
    assertThat(system.snapshot()).isEqualTo(snapshot);
    assertThat(system.project()).isEqualTo(projected);
    assertThat(system.hiddenState()).isEqualTo(hidden);
  }

  @Test
  void the_adapter_tracks_a_pending_actor_activation_as_internal_state_outside_the_spec() {
    leave();
    take("MigrateActors n1");
    Object waiting = system.hiddenState();
    take("ActivateActor n1");
    assertThat(waiting.toString()).contains("a1 waits to be activated = 1");
    assertThat(system.hiddenState().toString()).contains("a1 waits to be activated = 0");
  }

  @ParameterizedTest
  @CsvSource({"ActivateActor,n1", "DeactivateActor,n2", "MigrateActors,n1"})
  void a_step_with_an_unknown_commit_outcome_takes_effect_exactly_once(String action, String name) {
    take("NodeJoin n1", "NodeJoin n2", "NodeJoinComplete n2");
    take(action.equals("ActivateActor") ? new String[0] : new String[] {"ActivateActor n2"});
    take(action.equals("MigrateActors") ? new String[] {"NodeLeave n2"} : new String[0]);
    Object before = system.snapshot();
    take(action + " " + name);
    Map<String, Value> once = system.project();
    Object hidden = system.hiddenState();
    for (StoreFault fault : new StoreFault[] {StoreFault.UNKNOWN_COMMITTED, StoreFault.UNKNOWN_NOT_COMMITTED}) {
      system.restore(before);
      assertThat(system.performUnder(fault, action, params(action, name)))
          .contains(new FaultedStep(StepResult.performed(), true));
      assertThat(system.project()).as(fault.toString()).isEqualTo(once);
      assertThat(system.hiddenState()).isEqualTo(hidden);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ActivateActor", "NodeLeave"})
  void a_commit_conflict_leaves_the_state_unchanged(String action) {
    take("NodeJoin n1", "ActivateActor n1", "DeactivateActor n1");
    if (action.equals("NodeLeave")) {
      take("ActivateActor n1");
    }
    Object before = system.snapshot();
    assertThat(system.performUnder(StoreFault.CONFLICT, action, params(action, "n1")))
        .contains(new FaultedStep(StepResult.refused("CONFLICT"), true));
    assertThat(system.snapshot()).isEqualTo(before);
  }

  @Test
  void an_empty_migration_batch_is_rejected() {
    Map<String, Value> params = Map.of("p", Value.of("n1"), "moves", Value.funOf(Map.of()));
    assertThatThrownBy(() -> system.perform("MigrateActors", params)).isInstanceOf(BadParameterException.class);
  }

  @Test
  void each_action_must_show_its_refusals_in_the_system_that_owns_it() {
    assertThat(new MembershipFactory().refusalReasons()).containsKey("NodeJoin");
    assertThat(new MigrationFactory().refusalReasons()).doesNotContainKey("NodeJoin")
        .containsKeys("ActivateActor", "DeactivateActor", "MigrateActors");
  }

  @Test
  void the_harness_reports_when_it_stops_actors_as_a_side_effect_of_a_leave_or_a_crash() {
    leave();
    assertThat(system.extraSteps()).singleElement().asString().startsWith("n2 stops its actors");
    take("MigrateActors n1", "ActivateActor n1", "NodeCrash n1");
    assertThat(system.extraSteps()).singleElement().asString().startsWith("a process drops the actors");
  }
}
