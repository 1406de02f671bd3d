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
    assertThat(protocol.actions()).hasSizeGreaterThanOrEqualTo(14).doesNotHaveDuplicates()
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
   * The runtime relies on this: during an outage it skips all actions except stepping down. The conformance tests also
   * require the other actions to change nothing during an outage.
   */
  @Test
  void stepping_down_as_primary_is_the_only_action_that_works_during_a_store_outage() {
    assertThat(Protocol.standard().actions().stream().filter(ProtocolAction::actsWithoutStore))
        .singleElement().isInstanceOf(PrimaryStepDown.class);
  }

  /** The list must be complete, because verification requires coverage only of the listed refusal reasons. */
  @Test
  void an_action_lists_each_guard_failure_and_store_unavailability_as_its_refusal_reasons() {
    assertThat(new PrimaryResign().refusals())
        .containsExactlyInAnyOrder(Refusal.FENCED, Refusal.NOT_PRIMARY, Refusal.STORE_UNAVAILABLE);
  }

  @Test
  void removing_a_guard_keeps_the_other_guards() {
    assertThat(GuardedAction.without(new PrimaryResign(), "owns").guards()).containsExactly(Guards.HOLDER);
  }
}
