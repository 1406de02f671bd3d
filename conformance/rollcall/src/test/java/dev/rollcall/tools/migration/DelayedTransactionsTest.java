package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.migration.ActivateActor;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorAttempt;
import dev.rollcall.migration.DeactivateActor;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.ReleaseActor;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A delayed transaction with a stale epoch or incarnation must write nothing. Tests that the check of this rule passes
 * with the real guards and fails with mutated ones.
 */
class DelayedTransactionsTest {
  private static final String LEFT = "NodeJoin n1, ActivateActor n1, NodeLeave n1";
  private static final String ACTIVATED_AGAIN = "NodeJoin n1, ActivateActor n1, DeactivateActor n1, ActivateActor n1";
  private static final String BACK = LEFT + ", NodeLeaveComplete n1, NodeJoin n1";
  private static final String BACK_WITHOUT_ACTOR = "NodeJoin n1, NodeLeave n1, NodeLeaveComplete n1, NodeJoin n1";

  /**
   * A test case: setup steps and a mutated action.
   *
   * @param stale describes the stale epoch or incarnation that the mutant wrongly accepts
   */
  record Case(String steps, ActorAction mutant, String stale) {
    @Override
    public String toString() {
      return mutant.name() + " with " + stale;
    }
  }

  static Stream<Case> cases() {
    Predicate<ActorAttempt> isPlacedHere = attempt -> attempt.placement().isAt(attempt.host());
    Predicate<ActorAttempt> isInEpoch = isPlacedHere.and(attempt -> attempt.placement().epoch() == attempt.epoch());
    Predicate<ActorAttempt> isInAnyEpoch = isPlacedHere.and(attempt -> attempt.epoch() > 0);
    Predicate<ActorAttempt> hasJoined = attempt -> attempt.process().isRunning();
    return Stream.of(
        new Case(LEFT, with(new DeactivateActor(), "placed", isInEpoch), "incarnation 2 and epoch 1"),
        new Case(ACTIVATED_AGAIN, with(new DeactivateActor(), "placed", isInAnyEpoch), "incarnation 2 and epoch 1"),
        new Case(ACTIVATED_AGAIN, with(new ReleaseActor(), "placed", isInAnyEpoch), "incarnation 2 and epoch 1"),
        new Case(BACK, with(new DeactivateActor(), "owns", hasJoined), "incarnation 2 and epoch 1"),
        new Case(BACK, with(new ReleaseActor(), "active", hasJoined), "incarnation 2 and epoch 1"),
        new Case(BACK + ", NodeJoin n2, NodeJoinComplete n2", with(new HandOverActors(), "placed", isPlacedHere),
            "incarnation 2"),
        new Case(BACK_WITHOUT_ACTOR, with(new ActivateActor(), "owns", hasJoined), "incarnation 2"),
        new Case(BACK, with(new TakeDueActor(), "owns", hasJoined), "incarnation 2"));
  }

  /** Returns the action with the condition of one guard replaced. */
  private static ActorAction with(ActorAction action, String guard, Predicate<ActorAttempt> test) {
    List<Guard<? super ActorAttempt>> guards = new ArrayList<>(action.guards());
    guards.replaceAll(each -> each.name().equals(guard) ? new Guard<>(guard, each.refusal(), test) : each);
    return GuardedAction.withGuards(action, guards);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void a_guard_that_accepts_a_stale_epoch_or_incarnation_is_detected(Case wrong) {
    ActorActions shipped = wrong.mutant() instanceof TakeDueActor ? ActorActions.OF_ELECTIONS : ActorActions.STANDARD;
    assertThat(extraSteps(shipped, wrong)).isEmpty();
    assertThat(extraSteps(shipped.with(wrong.mutant()), wrong)).singleElement().asString()
        .startsWith("the transaction was delayed: it has " + wrong.stale());
  }

  private static List<String> extraSteps(ActorActions actions, Case wrong) {
    try (ExplorableSystem system = MigrationTraces.start(new MigrationFactory(actions))) {
      for (String step : wrong.steps().split(", ", -1)) {
        String[] words = step.split(" ", -1);
        assertThat(system.perform(words[0], params(words[0], words[1]))).as(step).isEqualTo(StepResult.performed());
      }
      system.perform(wrong.mutant().name(), params(wrong.mutant().name(), "n1"));
      return system.extraSteps();
    }
  }

  private static Map<String, Value> params(String action, String process) {
    Value actor = Value.of("a1");
    if (action.equals("HandOverActors")) {
      return Map.of("p", Value.of(process), "moves", Value.funOf(Map.of(actor, Value.of("n2"))));
    }
    return action.endsWith("Actor") ? Map.of("p", Value.of(process), "a", actor) : Map.of("p", Value.of(process));
  }
}
