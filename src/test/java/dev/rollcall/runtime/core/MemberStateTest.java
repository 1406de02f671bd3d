package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rollcall.Complaint;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.ownership.LeaveStage;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests every transition from every state. A row lists the next state for each source state, or "-" if it throws. */
class MemberStateTest {
  private static final Complaint WHY = new Complaint(Complaint.Code.EVICTED, "evicted");
  private static final List<Lifecycle> LIFECYCLES = List.of(new Lifecycle.Out(), new Lifecycle.Joining(),
      new Lifecycle.Active(), new Lifecycle.Leaving(), new Lifecycle.Expelled(NodeState.ACTIVE));
  private static final List<Goal> GOALS = List.of(new Goal.None(), new Goal.Member(),
      new Goal.Leave(Optional.empty(), LeaveStage.SERVING, false),
      new Goal.Leave(Optional.of(WHY), LeaveStage.DRAINING, false), new Goal.Terminal(WHY));
  private static final List<Role> ROLES = List.of(new Role.Follower(), new Role.Candidate(), new Role.Probing(),
      new Role.Primary());

  private static <S> String row(List<S> sources, UnaryOperator<S> transition) {
    return sources.stream().map(source -> {
      try {
        return name(transition.apply(source));
      } catch (IllegalStateException e) {
        return "-";
      }
    }).collect(Collectors.joining(" "));
  }

  private static String name(Object state) {
    String detail = state instanceof Goal.Leave leave && leave.why().isPresent() ? "/Terminal" : "";
    return state.getClass().getSimpleName() + detail;
  }

  @Test
  void the_member_lifecycle_allows_only_its_legal_transitions() {
    assertThat(row(LIFECYCLES, state -> state.joined(false))).isEqualTo("Joining - - - -");
    assertThat(row(LIFECYCLES, state -> state.joined(true))).isEqualTo("Active - - - -");
    assertThat(row(LIFECYCLES, Lifecycle::admitted)).isEqualTo("- Active - - -");
    assertThat(row(LIFECYCLES, Lifecycle::leaving)).isEqualTo("- Leaving Leaving - -");
    assertThat(row(LIFECYCLES, Lifecycle::left)).isEqualTo("- Out Out Out -");
    assertThat(row(LIFECYCLES, Lifecycle::expelled)).isEqualTo("- Expelled Expelled Expelled Expelled");
    assertThat(row(LIFECYCLES, state -> state.corrected(NodeState.JOINING))).isEqualTo("- - - - Joining");
    assertThat(row(LIFECYCLES, state -> state.corrected(NodeState.ACTIVE))).isEqualTo("- - - - Active");
    assertThat(row(LIFECYCLES, state -> state.corrected(NodeState.LEAVING))).isEqualTo("- - - - Leaving");
    assertThat(row(LIFECYCLES, state -> state.corrected(NodeState.FAILED))).isEqualTo("- - - - -");
    assertThat(row(LIFECYCLES, Lifecycle::recovered)).isEqualTo("- - - - Out");
  }

  @Test
  void the_lifecycle_of_an_expelled_member_reports_the_node_state_from_before_the_expulsion() {
    assertThat(LIFECYCLES).map(Lifecycle::nodeState)
        .containsExactly(NodeState.LEFT, NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING, NodeState.ACTIVE);
    assertThat(new Lifecycle.Leaving().expelled().expelled().nodeState()).isEqualTo(NodeState.LEAVING);
  }

  @Test
  void only_a_join_request_takes_a_member_out_of_a_terminal_state() {
    assertThat(row(GOALS, Goal::askedToJoin)).isEqualTo("Member Member Leave Leave Member");
    assertThat(row(GOALS, Goal::askedToLeave)).isEqualTo("Leave Leave Leave Leave/Terminal Leave/Terminal");
    assertThat(row(GOALS, goal -> goal.mustLeave(WHY))).isEqualTo("- Leave/Terminal Leave/Terminal Leave/Terminal -");
    assertThat(row(GOALS, goal -> goal.mustStayOut(WHY))).isEqualTo("- Terminal - - Terminal");
    assertThat(row(GOALS, goal -> goal.left(false))).isEqualTo("- - Left Terminal -");
    assertThat(row(GOALS, goal -> goal.left(true))).isEqualTo("- - Member Member -");
    assertThat(row(GOALS, goal -> goal.reached(LeaveStage.DRAINING))).isEqualTo("- - Leave Leave/Terminal -");
    assertThat(GOALS.get(3).reached(LeaveStage.STOPPING_ACTORS).askedToJoin().stage()).isEqualTo(LeaveStage.DRAINING);
  }

  @Test
  void a_temporary_leave_ends_in_a_join_unless_the_application_asks_to_leave() {
    assertThat(row(GOALS, Goal::leavesTemporarily)).isEqualTo("- Leave - - -");
    Goal temporary = new Goal.Member().leavesTemporarily().reached(LeaveStage.DRAINING);
    assertThat(temporary.left(false)).isEqualTo(new Goal.Member());
    assertThat(temporary.askedToLeave().left(false)).isEqualTo(new Goal.Left());
  }

  @Test
  void only_a_follower_campaigns_and_only_a_candidate_probes() {
    assertThat(row(ROLES, Role::campaigns)).isEqualTo("Candidate - - -");
    assertThat(row(ROLES, Role::probes)).isEqualTo("- Probing - -");
    assertThat(row(ROLES, Role::leads)).isEqualTo("Primary Primary Primary Primary");
    assertThat(row(ROLES, Role::follows)).isEqualTo("Follower Follower Follower Follower");
    assertThat(ROLES).map(Role::isProbing).containsExactly(false, false, true, false);
  }

  @Test
  void the_error_for_an_illegal_transition_names_both_states() {
    assertThatIllegalStateException().isThrownBy(() -> new Lifecycle.Out().admitted())
        .withMessage("illegal transition from Out[] to Active[]");
  }
}
