package dev.rollcall;

import static dev.rollcall.NodeState.ACTIVE;
import static dev.rollcall.NodeState.FAILED;
import static dev.rollcall.NodeState.JOINING;
import static dev.rollcall.NodeState.LEAVING;
import static dev.rollcall.NodeState.LEFT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NodeStateTest {
  private static final Path SPECIFICATION = Path.of("../tla/ClusterMembership.tla");

  /** The legal state transitions, transcribed from the design documentation independently of the code. */
  private static final Map<NodeState, Set<NodeState>> ALLOWED = Map.of(
      LEFT, Set.of(JOINING, ACTIVE),
      JOINING, Set.of(ACTIVE, LEFT),
      ACTIVE, Set.of(LEAVING, FAILED),
      LEAVING, Set.of(LEFT),
      FAILED, Set.of(LEFT));

  static Stream<Arguments> pairs() {
    return Arrays.stream(NodeState.values())
        .flatMap(from -> Arrays.stream(NodeState.values()).map(to -> Arguments.of(from, to)));
  }

  @ParameterizedTest(name = "{0} to {1}")
  @MethodSource("pairs")
  void only_the_documented_state_transitions_are_allowed(NodeState from, NodeState to) {
    if (ALLOWED.get(from).contains(to)) {
      assertThat(from.to(to)).isEqualTo(to);
    } else {
      assertThatThrownBy(() -> from.to(to)).isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("from " + from.specName() + " to " + to.specName());
    }
  }

  @Test
  void a_node_can_reach_the_state_named_left_from_every_other_state() {
    for (NodeState state : NodeState.values()) {
      assertThat(reachesLeft(state)).as("%s reaches Left", state).isTrue();
    }
  }

  private static boolean reachesLeft(NodeState state) {
    return state == LEFT || state.successors().contains(LEFT)
        || state.successors().stream().anyMatch(next -> next.successors().contains(LEFT));
  }

  @Test
  void the_node_state_determines_voting_rights_and_membership_and_whether_the_node_is_alive() {
    assertThat(Arrays.stream(NodeState.values()).filter(NodeState::isVoter)).containsExactly(JOINING, ACTIVE);
    assertThat(Arrays.stream(NodeState.values()).filter(NodeState::isMember)).containsExactly(ACTIVE, LEAVING);
    assertThat(Arrays.stream(NodeState.values()).filter(NodeState::isAlive)).containsExactly(JOINING, ACTIVE, LEAVING);
  }

  @Test
  void state_names_match_the_specification() throws IOException {
    Matcher states = Pattern.compile("(?m)^States\\s*==\\s*\\{([^}]*)}").matcher(Files.readString(SPECIFICATION));
    assertThat(states.find()).as("%s defines the set States", SPECIFICATION).isTrue();

    assertThat(Arrays.stream(NodeState.values()).map(NodeState::specName))
        .containsExactlyInAnyOrder(states.group(1).replaceAll("[\"\\s]", "").split(","));
  }

  @Test
  void callers_cannot_modify_the_transition_table() {
    LEFT.successors().clear();
    assertThat(LEFT.to(JOINING)).isEqualTo(JOINING);
  }
}
