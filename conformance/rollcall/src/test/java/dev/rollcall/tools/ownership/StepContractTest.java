package dev.rollcall.tools.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.Machine.Effect;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.OwnershipAction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the checker of the ownership state machine's event handling contract. Covers the violations that the generated
 * mutants do not produce.
 */
class StepContractTest {
  private static final MachineRules.Call STEP = MachineRules.STANDARD.step();

  /**
   * A state with a valid lease and an activation in flight. When the activation commits, the state machine completes
   * the caller's request and schedules the actor to start.
   */
  private final MachineState acquiring = after(OwnershipAction.JOIN, OwnershipAction.RENEW, OwnershipAction.ACTIVATE);

  private static MachineState after(OwnershipAction... events) {
    MachineState state = MachineState.initial(MemberStatus.Kind.ACTOR);
    for (OwnershipAction event : events) {
      state = MachineState.after(STEP.on(state, event, 1).orElseThrow());
    }
    return state;
  }

  private Optional<String> violationWith(Effect... effects) {
    return StepContract.violation((state, event, epoch) -> STEP.on(state, event, epoch)
        .map(step -> new Machine.Step(step.status(), step.entry(), List.of(effects))),
        acquiring, OwnershipAction.ACQUIRED, 1);
  }

  @Test
  void the_event_handling_contract_allows_two_follow_up_actions_to_run_in_either_order() {
    assertThat(violationWith(Effect.GRANT, Effect.START)).isEmpty();
    assertThat(violationWith(Effect.START, Effect.GRANT)).isEmpty();
  }

  @Test
  void returning_a_side_effect_twice_violates_the_event_handling_contract() {
    assertThat(violationWith(Effect.GRANT, Effect.START, Effect.START)).isPresent();
  }

  @Test
  void refusing_an_enabled_event_violates_the_event_handling_contract() {
    assertThat(
        StepContract.violation((state, event, epoch) -> Optional.empty(), acquiring, OwnershipAction.ACQUIRED, 1))
        .hasValueSatisfying(violation -> assertThat(violation).contains("refuses the event Acquired"));
  }

  @Test
  void accepting_a_disabled_event_violates_the_event_handling_contract() {
    assertThat(StepContract.violation((state, event, epoch) -> state.take(event, List.of(), epoch), acquiring,
        OwnershipAction.RETURN, 0)).isPresent();
  }

  @Test
  void recording_the_wrong_epoch_violates_the_event_handling_contract() {
    assertThat(
        StepContract.violation((state, event, epoch) -> STEP.on(state, event, 1), acquiring, OwnershipAction.ACQUIRED,
            2))
        .isPresent();
  }

  @Test
  void a_violation_names_the_class_and_the_changes_in_the_terms_of_the_specification() {
    assertThat(violationWith(Effect.GRANT).orElseThrow())
        .startsWith(Machine.class.getName() + ".step handles the event Acquired with the changes ")
        .contains("claim: acquiring -> held", "the side effects [GRANT]").doesNotContain("Entry[");
  }
}
