package dev.rollcall.tools.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.StepGroup;
import dev.rollcall.migration.StepGroup.Result;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.faults.GroupCheck.Performer;
import dev.rollcall.tools.membership.MembershipSystem;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.migration.MigrationTraces;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests that the comparison of a group with a sequence passes on {@link StepGroup}, and fails on faulty groups. */
class GroupCheckTest {
  private static String violated(ActorActions actions, Performer performer) {
    try (MembershipSystem system = (MembershipSystem) MigrationTraces.start(new MigrationFactory(actions))) {
      ActionInstance join = new ActionInstance("NodeJoin", Map.of("p", Value.of("n1")));
      system.perform(join.action(), join.params());
      UnaryOperator<NodeContext> scope =
          actions.equals(ActorActions.OF_ELECTIONS) ? NodeContext::forElections : UnaryOperator.identity();
      GroupCheck check = new GroupCheck(system, system.driver(), scope, actions, List.of(ActorId.of("a1")), performer);
      return check.violatedBy(join, system.snapshot(), new FaultCounts())
          .map(InvariantViolation::explanation).orElse("");
    }
  }

  /** Returns a performer that misreports the outcomes of groups, but not of single steps. */
  private static Performer reporting(UnaryOperator<ActorOutcome> flaw) {
    return (context, process, steps) -> StepGroup.perform(context, process, steps).map(results -> steps.size() == 1
        ? results : results.stream().map(result -> new Result(flaw.apply(result.outcome()), null)).toList());
  }

  @Test
  void groups_of_actor_steps_and_of_election_steps_equal_their_sequences() {
    assertThat(violated(ActorActions.STANDARD, StepGroup::perform)).isEmpty();
    assertThat(violated(ActorActions.OF_ELECTIONS, StepGroup::perform)).isEmpty();
  }

  @Test
  void a_group_that_reports_success_without_committing_is_detected() {
    Performer flawed = (context, process, steps) -> StepGroup.perform(
        steps.size() == 1 ? context : context.withStore(new ForwardingStore(context.store()) {
          @Override
          protected Transaction wrap(Transaction transaction) {
            return new ForwardingTransaction(transaction) {
              @Override
              public CommitOutcome tryCommit() {
                return CommitOutcome.Committed.READ_ONLY;
              }
            };
          }
        }), process, steps);
    assertThat(violated(ActorActions.STANDARD, flawed)).contains("leave other data in the store than in sequence");
  }

  @Test
  void a_group_that_reports_an_unknown_outcome_as_a_refusal_is_detected() {
    assertThat(violated(ActorActions.STANDARD, reporting(outcome -> outcome instanceof ActorOutcome.OutcomeUnknown
        ? new ActorOutcome.Refused(Refusal.CONFLICT) : outcome))).endsWith("injected: [UNKNOWN_COMMITTED]");
  }

  @Test
  void a_group_that_is_not_split_after_a_conflict_is_detected() {
    Result conflict = new Result(new ActorOutcome.Refused(Refusal.CONFLICT), null);
    Performer flawed = (context, process, steps) -> StepGroup.perform(context, process, steps)
        .or(() -> Optional.of(List.of(conflict, conflict)));
    assertThat(violated(ActorActions.STANDARD, flawed)).endsWith("injected: [CONFLICT, CONFLICT]");
  }
}
