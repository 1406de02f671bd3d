package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.ReplayResult.Conforms;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Transactional;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.ElectPrimary;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MembershipSystemTest {
  private final ActionCoverage coverage = new ActionCoverage();

  private ReplayResult replay(MembershipFactory factory, Trace trace) {
    return new Replayer(factory).replay(trace.stream("two nodes"), coverage);
  }

  private ReplayResult replay(Trace trace) {
    return replay(new MembershipFactory(), trace);
  }

  private static MembershipFactory with(ProtocolAction mutant) {
    return new MembershipFactory(Protocol.standard().with(mutant));
  }

  private static SystemUnderTest start() {
    Trace trace = TwoNodes.join();
    return new MembershipFactory().start(trace.header(), trace.states().get(0));
  }

  private static Map<String, Value> process(String name) {
    return Map.of("p", Value.of(name));
  }

  @Test
  void the_refusing_guard_is_named_also_if_another_one_has_the_same_code() {
    try (SystemUnderTest system = start()) {
      Transactional details = (Transactional) system;
      Map<String, Value> forgetN1 = Map.of("d", Value.of("n2"), "t", Value.of("n1"));
      system.perform("NodeJoin", process("n1"));
      system.perform("NodeJoin", process("n2"));
      assertThat(system.perform("NodeForget", forgetN1)).isEqualTo(StepResult.refused("NOT_IN_THIS_STATE"));
      assertThat(details.refusingGuard()).contains("NodeForget.active");
      system.perform("NodeJoinComplete", process("n2"));
      assertThat(details.refusingGuard()).isEmpty();
      assertThat(system.perform("NodeForget", forgetN1)).isEqualTo(StepResult.refused("NOT_IN_THIS_STATE"));
      assertThat(details.refusingGuard()).contains("NodeForget.failed");
    }
  }

  @Test
  void a_variable_without_a_row_gets_advice_on_the_projection() {
    assertThatThrownBy(() -> StepCheck.checkVariables(Set.of("successor"), new MembershipFactory()))
        .hasMessageContaining("one row in Projection").hasMessageNotContaining("@SpecVariable");
  }

  @Test
  void the_adapter_lists_one_step_for_each_combination_of_protocol_action_and_process_and_target_node() {
    Stream<String> actions = Protocol.standard().actions().stream()
        .flatMap(action -> Stream.of("n1", "n2").map(self -> action.hasTarget()
            ? action.name() + "(d = " + self + ", t = " + (self.equals("n1") ? "n2" : "n1") + ")"
            : action.name() + "(p = " + self + ")"));
    assertThat(start().instances()).extracting(ActionInstance::step)
        .containsExactlyElementsOf(actions.toList())
        .contains("MarkNodeFailed(d = n1, t = n2)", "NodeJoin(p = n2)")
        .noneMatch(
            step -> step.startsWith("NodeCrash") || step.startsWith("LeaseEnds") || step.startsWith("FindSilent"));
  }

  @Test
  void the_implementation_refuses_every_step_that_the_spec_disables() {
    int instances = start().instances().size();
    // Subtract 1 for LeaseEnds, which is an action of the environment, not of the implementation.
    int enabled = TwoNodes.ENABLED_AT_INIT.size() + TwoNodes.ENABLED_AFTER_JOIN.size() - 1;
    assertThat(replay(TwoNodes.join())).isEqualTo(new Conforms(1, 2 * instances - enabled));
    assertThat(coverage.refusals().counts().get("ElectPrimary"))
        .isEqualTo(Map.of("FENCED", 3L, "PRIMARY_EXISTS", 1L));
  }

  @Test
  void replay_diverges_if_the_trace_marks_an_enabled_step_as_disabled() {
    List<String> enabled = TwoNodes.without(TwoNodes.ENABLED_AFTER_JOIN, "SyncViews(p = n1)");
    var diverged = (Diverged) replay(TwoNodes.join(TwoNodes.ENABLED_AT_INIT, enabled));
    assertThat(diverged.kind()).isEqualTo(Kind.PERFORMED_THOUGH_DISABLED);
    assertThat(diverged.step()).isEqualTo(1);
    assertThat(diverged.tried()).map(ActionInstance::step).contains("SyncViews(p = n1)");
  }

  @Test
  void a_missing_guard_causes_a_divergence_that_lists_the_changed_variables() {
    var diverged = (Diverged) replay(with(GuardedAction.without(new ElectPrimary(), "vacant")), TwoNodes.join());
    assertThat(diverged.kind()).isEqualTo(Kind.PERFORMED_THOUGH_DISABLED);
    assertThat(diverged.tried()).map(ActionInstance::step).contains("ElectPrimary(p = n1)");
    assertThat(diverged.details().differences()).extracting(difference -> difference.variable())
        .containsExactly("primaryTerm", "term");
  }

  @Test
  void an_exception_in_the_implementation_is_reported_as_a_crash_of_that_step() {
    var mutant = GuardedAction.withGuards(new NodeJoin(), List.of());
    var diverged = (Diverged) replay(with(mutant), TwoNodes.join());
    assertThat(diverged.kind()).isEqualTo(Kind.CRASHED);
    assertThat(diverged.tried()).map(ActionInstance::step).contains("NodeJoin(p = n1)");
  }

  @Test
  void refused_steps_do_not_change_the_state_fingerprint_of_the_cluster() {
    SystemUnderTest system = start();
    system.perform("NodeJoin", process("n1"));
    Object before = system.fingerprint();
    system.perform("NodeJoin", process("n1"));
    system.perform("ElectPrimary", process("n2"));
    assertThat(system.fingerprint()).isEqualTo(before);
  }

  @Test
  void fingerprints_are_immutable_and_differ_after_each_change_of_the_cluster_state() {
    SystemUnderTest system = start();
    Value link = Value.setOf(Value.of("n1"), Value.of("n2"));
    Object first = system.fingerprint();
    system.perform("NodeJoin", process("n1"));
    Object joined = system.fingerprint();
    // A second heartbeat changes only the heartbeat counter, which the specification does not model.
    system.perform("SendHeartbeat", process("n1"));
    Object beaten = system.fingerprint();
    system.perform("CutStore", process("n2"));
    Object cut = system.fingerprint();
    system.perform("CreatePartition", Map.of("link", link));
    Object partitioned = system.fingerprint();
    system.perform("LeaseEnds", process("n1"));
    Object later = system.fingerprint();
    system.perform("NodeCrash", process("n1"));
    assertThat(Set.of(first, joined, beaten, cut, partitioned, later, system.fingerprint())).hasSize(7);
    assertThat(first).isEqualTo(start().fingerprint());
  }

  @Test
  void the_harness_reports_its_extra_heartbeats_and_polls_only_for_the_latest_step() {
    SystemUnderTest system = start();
    system.perform("NodeJoin", process("n1"));
    system.perform("FindSilent", Map.of("d", Value.of("n1"), "t", Value.of("n2")));
    assertThat(system.extraSteps()).startsWith("n1 polls the heartbeats of [n2]",
        "SendHeartbeat(p = n1), to keep its lease", "the clock of n1 advances by half the failure timeout");
    system.perform("SendHeartbeat", process("n1"));
    assertThat(system.extraSteps()).isEmpty();
  }
}
