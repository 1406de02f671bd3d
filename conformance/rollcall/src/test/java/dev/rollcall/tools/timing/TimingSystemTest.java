package dev.rollcall.tools.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the mapping of HeartbeatLease to the implementation's leases, polls and failure votes. */
class TimingSystemTest {
  private static final Path SPECS = Path.of("..", "..", "tla");

  private static SpecInfo spec;

  @BeforeAll
  static void readSpec() {
    spec = Tlc.evaluate(TlcRun.of(SPECS, "LeaseInvariant", SPECS.resolve("LeaseQuick.cfg")), Evaluator::spec);
  }

  /** In this model, leases last 1.5 ticks (n1) and 2 ticks (n2), and timeouts 5 ticks. */
  private final ExplorableSystem system = start(new TimingFactory());

  private static ExplorableSystem start(TimingFactory factory) {
    return factory.start(header(Map.of()), null);
  }

  private static TraceHeader header(Map<String, Value> other) {
    Map<String, Value> all = new HashMap<>(spec.constants());
    all.putAll(other);
    return TraceHeader.of("LeaseInvariant", "LeaseQuick", "test", List.of()).withConstants(all);
  }

  private static StepResult take(ExplorableSystem system, String step) {
    String[] words = step.split(" ");
    Map<String, Value> params = switch (words.length) {
      case 1 -> Map.of();
      case 2 -> Map.of(words[0].endsWith("Poll") ? "d" : "p", Value.of(words[1]));
      default -> Map.of("d", Value.of(words[1]), "t", Value.of(words[2]));
    };
    return system.perform(words[0], params);
  }

  private void take(String... steps) {
    for (String step : steps) {
      assertThat(take(system, step)).as(step).isEqualTo(StepResult.performed());
    }
  }

  private void n1Polls() {
    take("BeginPoll n1 n2", "ReadHeartbeat n1 n2", "EndPoll n1 n2");
  }

  private void n1KeepsItsLeaseForATick() {
    take("Tick n1", "BeginHeartbeat n1", "CommitHeartbeat n1", "ReceiveReply n1");
  }

  private void n1WatchesForATimeout() {
    n1Polls();
    for (int i = 0; i < 5; i++) {
      n1KeepsItsLeaseForATick();
    }
    n1Polls();
  }

  private Value shown(String variable, String... path) {
    Value value = system.project().get(variable);
    for (String step : path) {
      value = value instanceof Value.Rec rec
          ? rec.fields().get(step) : ((Value.Fun) value).entries().get(Value.of(step));
    }
    return value;
  }

  @Test
  void a_node_can_be_suspected_after_a_heartbeat_timeout_and_its_next_heartbeat_clears_the_suspicion() {
    take("Tick n2", "Tick n2", "Tick n2");
    n1WatchesForATimeout();
    assertThat(shown("watch", "n1", "n2", "silent")).isEqualTo(Value.of(true));
    assertThat(shown("silent", "n1")).isEqualTo(Value.setOf(Value.of("n2")));
    take("CheckLease n1 n2", "Vote n1 n2");
    assertThat(shown("suspicions", "n2")).isEqualTo(Value.setOf(Value.of("n1")));
    assertThat(system.violatedInvariants()).isEmpty();
    take("BeginHeartbeat n2", "CommitHeartbeat n2");
    assertThat(shown("suspicions", "n2")).isEqualTo(Value.setOf());
    assertThat(shown("watch", "n1", "n2", "since")).isEqualTo(Value.of(-1));
  }

  @Test
  void treating_a_node_as_timed_out_while_its_lease_is_valid_violates_the_timing_invariant() {
    n1WatchesForATimeout();
    assertThat(system.violatedInvariants()).as("n2's clock stands still, which HeartbeatLease does not allow")
        .singleElement().satisfies(broken -> assertThat(broken.name()).isEqualTo("SilentMeansLeaseOver"));
  }

  @Test
  void a_lease_is_measured_from_the_start_of_the_heartbeat_that_renewed_it() {
    take("BeginHeartbeat n2", "Tick n2", "CommitHeartbeat n2", "ReceiveReply n2");
    assertThat(shown("lease", "n2")).isEqualTo(Value.of(20));
  }

  @Test
  void a_failed_poll_or_an_expired_lease_restarts_monitoring() {
    n1Polls();
    take("BeginPoll n1 n2", "FailPoll n1");
    assertThat(shown("watch", "n1", "n2", "since")).isEqualTo(Value.of(-1));
    n1Polls();
    take("Tick n1", "Tick n1", "BeginPoll n1 n2");
    assertThat(shown("watch", "n1", "n2", "since")).isEqualTo(Value.of(-1));
    assertThat(shown("step", "n1", "doing")).isEqualTo(Value.of("nothing"));
  }

  @Test
  void a_suspended_machine_loses_its_lease_although_its_monotonic_clock_stopped() {
    take("Suspend n1", "Suspend n1");
    assertThat(take(system, "CheckLease n1 n2")).isEqualTo(StepResult.refused("NO_LIVE_LEASE"));
  }

  @Test
  void a_failure_vote_during_a_store_outage_changes_nothing() {
    take("Tick n2", "Tick n2", "Tick n2");
    n1WatchesForATimeout();
    take("StoreDown", "CheckLease n1 n2", "Vote n1 n2");
    assertThat(shown("suspicions", "n2")).isEqualTo(Value.setOf());
  }

  @Test
  void restoring_a_snapshot_restores_the_projected_state() {
    n1Polls();
    Object snapshot = system.snapshot();
    Map<String, Value> before = Map.copyOf(system.project());
    take("Tick n1", "BeginHeartbeat n2", "CommitHeartbeat n2", "BeginPoll n1 n2");
    system.restore(snapshot);
    assertThat(system.snapshot()).isEqualTo(snapshot);
    assertThat(system.project()).isEqualTo(before);
  }

  @Test
  void an_unknown_action_is_rejected_with_a_list_of_all_specified_actions() {
    List<String> actions = spec.actions().stream().map(SpecInfo.ActionInfo::name).toList();
    assertThat(actions).isNotEmpty();
    assertThatThrownBy(() -> system.perform("Nothing", Map.of())).isInstanceOf(UnknownActionException.class)
        .satisfies(e -> actions.forEach(action -> assertThat(e).hasMessageContaining(action)));
  }

  @Test
  void the_projection_has_exactly_the_variables_of_the_spec() {
    assertThat(new TimingFactory().variables()).containsExactlyInAnyOrderElementsOf(spec.variables());
  }

  @Test
  void a_model_with_unsupported_constants_is_rejected() {
    assertThatThrownBy(() -> new TimingFactory().start(header(Map.of("Processes", Value.setOf())), null))
        .isInstanceOf(BadTraceConstantException.class).hasMessageContaining("Processes");
    assertThatThrownBy(() -> new TimingFactory().start(header(Map.of("Margin", Value.of("much"))), null))
        .isInstanceOf(BadTraceConstantException.class).hasMessageContaining("Margin");
  }

  @Test
  void every_timing_mutant_that_violates_a_property_has_a_specification_mutant_of_the_same_name() {
    List<String> mutants = TimingMutants.all().stream().map(mutant -> mutant.name()).toList();
    assertThat(mutants).doesNotHaveDuplicates().contains(TimingMutants.HARMLESS);
    List<String> ofTiming = Manifest.read(SPECS).mutants().stream()
        .filter(mutant -> mutant.module().equals("MCHeartbeatLease")).map(Manifest.Mutant::name).toList();
    assertThat(mutants).filteredOn(name -> !name.equals(TimingMutants.HARMLESS))
        .containsExactlyInAnyOrderElementsOf(ofTiming);
  }

  @Test
  void every_action_has_a_java_class() {
    TimingFactory factory = new TimingFactory();
    assertThat(spec.actions()).isNotEmpty().allSatisfy(action -> assertThat(factory.javaClassOf(action.name()))
        .hasValueSatisfying(name -> assertThat(name).startsWith("dev.rollcall.")));
    assertThat(factory.javaClassOf("Vote")).contains("dev.rollcall.protocol.DetectFailure");
  }
}
