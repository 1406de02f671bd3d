package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolTest {

  @Test
  void when_an_action_is_looked_up_by_its_name_then_it_is_found() {
    Protocol protocol = Protocol.standard();
    assertThat(protocol.actions()).hasSize(14)
        .allSatisfy(action -> assertThat(protocol.action(action.name())).isSameAs(action));
    assertThat(protocol.action("NodeCrash")).isNull();
  }

  @Test
  void oneActionCanBeReplacedInItsPlace() {
    ElectPrimary other = new ElectPrimary();
    Protocol changed = Protocol.standard().with(other);
    assertThat(changed.action("ElectPrimary")).isSameAs(other);
    assertThat(changed.actions().stream().map(ProtocolAction::name))
        .containsExactlyElementsOf(Protocol.standard().actions().stream().map(ProtocolAction::name).toList());
  }

  @Test
  void namesAreUniqueAndOnlyWhatIsThereCanBeReplaced() {
    assertThatThrownBy(() -> new Protocol(List.of(new SyncViews(), new SyncViews()), new Settlement()))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("SyncViews");
    assertThatThrownBy(() -> new Protocol(List.of(new SyncViews()), new Settlement()).with(new NodeJoin()))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("NodeJoin");
  }

  @Test
  void anActionInsistsOnItsTarget() {
    SteppedCluster cluster = new SteppedCluster();
    TestProcess n1 = cluster.member("n1");
    assertThatThrownBy(() -> n1.tries(new DetectFailure())).hasMessage("DetectFailure needs a target");
    assertThatThrownBy(() -> n1.tries(new MarkNodeFailed(), n1)).hasMessageContaining("not about n1 itself");
    assertThatThrownBy(() -> n1.tries(new SyncViews(), n1)).hasMessage("SyncViews has no target");
  }

  /** The runtime skips all other actions during an outage, and conformance requires that they change nothing then. */
  @Test
  void only_stepping_down_acts_without_the_store() {
    assertThat(Protocol.standard().actions().stream().filter(ProtocolAction::actsWithoutStore))
        .singleElement().isInstanceOf(PrimaryStepDown.class);
  }

  /** Verification requires that each of them is seen, so one that is missing here would go unchecked. */
  @Test
  void the_refusals_of_an_action_are_those_of_its_guards_and_the_one_without_a_store() {
    assertThat(new PrimaryResign().refusals())
        .containsExactlyInAnyOrder(Refusal.FENCED, Refusal.NOT_PRIMARY, Refusal.STORE_UNAVAILABLE);
  }

  @Test
  void an_action_without_a_guard_keeps_the_others() {
    assertThat(GuardedAction.without(new PrimaryResign(), "owns").guards()).containsExactly(Guards.HOLDER);
  }
}
