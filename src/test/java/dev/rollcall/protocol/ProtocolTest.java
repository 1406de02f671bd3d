package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolTest {

  @Test
  void actions_can_be_looked_up_by_name() {
    Protocol protocol = Protocol.standard();
    assertThat(protocol.actions()).hasSize(14)
        .allSatisfy(action -> assertThat(protocol.action(action.name())).isSameAs(action));
    assertThat(protocol.action("NodeCrash")).isNull();
  }

  @Test
  void replacing_an_action_keeps_the_order_of_actions() {
    ElectPrimary other = new ElectPrimary();
    Protocol changed = Protocol.standard().with(other);
    assertThat(changed.action("ElectPrimary")).isSameAs(other);
    assertThat(changed.actions().stream().map(ProtocolAction::name))
        .containsExactlyElementsOf(Protocol.standard().actions().stream().map(ProtocolAction::name).toList());
  }

  @Test
  void duplicate_action_names_and_replacements_of_unknown_actions_are_rejected() {
    assertThatThrownBy(() -> new Protocol(List.of(new SyncViews(), new SyncViews()), new Settlement()))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("SyncViews");
    assertThatThrownBy(() -> new Protocol(List.of(new SyncViews()), new Settlement()).with(new NodeJoin()))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("NodeJoin");
  }

  @Test
  void an_action_rejects_a_missing_or_invalid_target() {
    SteppedCluster cluster = new SteppedCluster();
    TestProcess n1 = cluster.member("n1");
    assertThatThrownBy(() -> n1.tries(new DetectFailure())).hasMessage("DetectFailure needs a target");
    assertThatThrownBy(() -> n1.tries(new MarkNodeFailed(), n1)).hasMessageContaining("cannot target its own node n1");
    assertThatThrownBy(() -> n1.tries(new SyncViews(), n1)).hasMessage("SyncViews has no target");
  }

  /**
   * During an outage the runtime skips every action except stepping down, and the conformance tests require that those
   * actions change nothing without the store.
   */
  @Test
  void a_primary_stepping_down_is_the_only_action_that_works_during_a_store_outage() {
    assertThat(Protocol.standard().actions().stream().filter(ProtocolAction::actsWithoutStore))
        .singleElement().isInstanceOf(PrimaryStepDown.class);
  }

  /** Verification must exercise every refusal reason that an action lists, so an unlisted reason would go untested. */
  @Test
  void the_refusal_reasons_of_an_action_are_those_of_its_guards_plus_store_unavailability() {
    assertThat(new PrimaryResign().refusals())
        .containsExactlyInAnyOrder(Refusal.FENCED, Refusal.NOT_PRIMARY, Refusal.STORE_UNAVAILABLE);
  }

  @Test
  void removing_a_guard_keeps_the_other_guards() {
    assertThat(GuardedAction.without(new PrimaryResign(), "owns").guards()).containsExactly(Guards.HOLDER);
  }
}
