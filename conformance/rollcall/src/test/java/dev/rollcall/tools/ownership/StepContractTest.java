package dev.rollcall.tools.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.Machine.Effect;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.OwnershipAction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Wrong steps that no derived mutant takes. */
class StepContractTest {
  private static final MachineRules.Call STEP = MachineRules.STANDARD.step();

  /** An activation is in flight under a valid lease. Its result grants the request and schedules the start. */
  private final MachineState acquiring = after(OwnershipAction.JOIN, OwnershipAction.RENEW, OwnershipAction.ACTIVATE);

  private static MachineState after(OwnershipAction... events) {
    MachineState state = MachineState.initial(MemberStatus.Kind.ACTOR);
    for (OwnershipAction event : events) {
      state = MachineState.after(STEP.on(state, event, 1).orElseThrow());
    }
    return state;
  }

  private Optional<String> breachWith(Effect... effects) {
    return StepContract.breach((state, event, epoch) -> STEP.on(state, event, epoch)
        .map(step -> new Machine.Step(step.status(), step.entry(), List.of(effects))),
        acquiring, OwnershipAction.ACQUIRED, 1);
  }

  @Test
  void when_automatic_actions_come_in_either_order_then_the_contract_is_kept() {
    assertThat(breachWith(Effect.GRANT, Effect.START)).isEmpty();
    assertThat(breachWith(Effect.START, Effect.GRANT)).isEmpty();
  }

  @Test
  void when_a_step_has_an_effect_too_many_then_the_contract_is_broken() {
    assertThat(breachWith(Effect.GRANT, Effect.START, Effect.START)).isPresent();
  }

  @Test
  void when_a_step_refuses_an_enabled_event_then_the_contract_is_broken() {
    assertThat(StepContract.breach((state, event, epoch) -> Optional.empty(), acquiring, OwnershipAction.ACQUIRED, 1))
        .hasValueSatisfying(breach -> assertThat(breach).contains("ACQUIRED", "refused"));
  }

  @Test
  void when_a_step_takes_a_disabled_event_then_the_contract_is_broken() {
    assertThat(StepContract.breach((state, event, epoch) -> state.take(event, List.of(), epoch), acquiring,
        OwnershipAction.RETURN, 0)).isPresent();
  }

  @Test
  void when_a_step_loses_the_epoch_then_the_contract_is_broken() {
    assertThat(
        StepContract.breach((state, event, epoch) -> STEP.on(state, event, 1), acquiring, OwnershipAction.ACQUIRED, 2))
        .isPresent();
  }
}
