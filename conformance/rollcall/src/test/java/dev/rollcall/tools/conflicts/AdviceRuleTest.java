package dev.rollcall.tools.conflicts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.TwoNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

/** Tests the rule in exploration and replay. {@link MemberTransactionsTest} covers each kind of key and of read. */
class AdviceRuleTest {
  private static MembershipFactory leavingOnlyIfEvicted() {
    Guard<Attempt> evicted =
        new Guard<>("evicted", Refusal.NOT_IN_THIS_STATE, attempt -> attempt.registry().evicted(attempt.self()) > 0);
    return new MembershipFactory(Protocol.standard().with(GuardedAction.withGuards(new NodeLeave(), List.of(evicted))));
  }

  @Test
  void a_guard_that_would_hold_only_with_advice_is_reported_although_no_model_has_that_key() {
    Trace trace = TwoNodes.join();

    try (ExplorableSystem system = leavingOnlyIfEvicted().start(trace.header(), trace.states().get(0))) {
      assertThatThrownBy(() -> system.perform("NodeLeave", Map.of("p", Value.of("n1"))))
          .isInstanceOf(RuleViolation.class)
          .hasMessageStartingWith("ActionsReadNoAdvice: an action reads cluster/replay/evictions/n1.");
    }
  }

  @Test
  void a_step_that_is_correctly_refused_is_not_said_to_break_a_guard() {
    List<Path> witness = List.of(Path.of("../traces/HalfElectsNobody.itf.json"));
    DynamicTest replay =
        ConformanceTests.perTrace(witness, leavingOnlyIfEvicted(), Path.of("../../tla")).toList().get(0);

    assertThatThrownBy(replay.getExecutable()::execute).hasMessageContainingAll("trying NodeLeave", AdviceRule.NAME)
        .hasMessageNotContaining("Broken guard");
  }
}
