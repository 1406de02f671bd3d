package dev.rollcall.tools.simulate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario.Outcome;
import dev.rollcall.tools.simulate.scenario.SlowStepScenarios.Case;
import dev.rollcall.tools.simulate.scenario.StepDelay.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shows that the cases of slow steps are complete, and that they can fail. The stage "members" runs them all. */
class SlowStepScenariosTest {
  private static final GuaranteeScenario SCENARIO = GuaranteeScenario.of(SlowStepScenarios::new).get(0);

  private static Outcome run(MemberBuild build, String action, Kind kind) {
    Protocol protocol = build.protocol();
    return SCENARIO.run(build,
        SlowStepScenarios.cases(protocol).indexOf(new Case(protocol.action(action), kind, true)));
  }

  private static MemberBuild with(Protocol protocol) {
    return new MemberActions(protocol, ActorActions.STANDARD);
  }

  private static MemberBuild adding(ProtocolAction action) {
    Protocol standard = Protocol.standard();
    return with(new Protocol(Stream.concat(standard.actions().stream(), Stream.of(action)).toList(),
        standard.settlement()));
  }

  @Test
  void each_action_that_has_or_earns_a_lease_has_cases() {
    Protocol protocol = Protocol.standard();
    List<ProtocolAction> tested = SlowStepScenarios.cases(protocol).stream().map(Case::action).toList();

    assertThat(protocol.actions()).filteredOn(action -> !tested.contains(action)).map(ProtocolAction::name)
        .containsExactly("NodeRecover", "TakeOver");
    assertThat(GuaranteeScenario.named(SCENARIO.name())).singleElement().matches(GuaranteeScenario::isOfMembership);
  }

  @Test
  void a_held_heartbeat_commits_after_the_vote() {
    Outcome outcome = run(MemberActions.STANDARD, "SendHeartbeat", Kind.HELD);

    assertThat(outcome.failure()).isEmpty();
    assertThat(String.join("\n", outcome.timeline())).containsSubsequence("the commit of SendHeartbeat at n1 is held",
        "n1 leaseLost", "n1 ends SendHeartbeat: performed", "n1 leaseRegained");
  }

  @Test
  void a_lease_that_runs_from_the_settlement_is_not_earned() {
    MemberBuild restartsLease = with(Protocol.standard().with(new SendHeartbeat() {
      @Override
      protected ProcessState confirmed(ProcessState before, ProcessState after, ClockReading now) {
        boolean isLate = !after.lease().isLive(now);
        return isLate ? Builds.with(after, "lease", Lease.from(now, after.lease().duration())) : after;
      }
    }));

    ScenarioFailure failure = run(restartsLease, "SendHeartbeat", Kind.UNKNOWN_APPLIED).failure().orElseThrow();

    assertThat(failure.violated()).contains(Guarantee.LEASE_IS_EARNED);
    assertThat(failure.details()).containsPattern("the lease of n1 begins 1\\d.* s after its write to "
        + "cluster/fleet/heartbeats/n1 .* wasApplied \\(Settlement.java:\\d+\\)");
  }

  @Test
  void a_new_request_is_tested_without_an_entry() {
    class Mark extends RequestedAction {
      Mark() {
        super("Mark", "mark", Guards.OWNS_RECORD);
      }

      @Override
      protected ProcessState effect(Attempt attempt) {
        attempt.registry().countFailure(attempt.self(), 0, 0);
        return attempt.process();
      }
    }

    assertThat(run(adding(new Mark()), "Mark", Kind.HELD).failure()).isEmpty();
  }

  @Test
  void a_case_fails_if_no_member_takes_its_action() {
    MemberBuild neverForgets = Builds.takingOnlyIf("NodeForget", attempt -> false);

    ScenarioFailure failure = run(neverForgets, "NodeForget", Kind.HELD).failure().orElseThrow();

    assertThat(failure.subject()).isEqualTo("n1 did not commit NodeForget just before its lease expired");
    assertThat(failure.details()).startsWith("its latest attempt ended as no_quorum. Cause the step in ");
    assertThat(failure.violated()).isEmpty();
  }
}
