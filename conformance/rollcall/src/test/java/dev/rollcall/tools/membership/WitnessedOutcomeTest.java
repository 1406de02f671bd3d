package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Injects store faults into every action that writes, in a state where a witness trace takes it. */
class WitnessedOutcomeTest {
  private static final Map<String, Ready> BY_ACTION = new TreeMap<>();

  /** A step that writes to the store, and the snapshot before it. */
  private record Ready(MembershipSystem system, Object from, ActionInstance step) {
    SimulatedCluster restore() {
      system.restore(from);
      return system.driver().cluster();
    }

    int process() {
      return system.driver().cluster().processOf(step.params());
    }

    ProtocolAction action() {
      return Protocol.standard().action(step.action());
    }

    StepOutcome perform(Fault fault) {
      NodeId target = action().hasTarget() ? NodeId.of(step.params().get("t").toString()) : null;
      ScriptedStore store = new ScriptedStore(system.driver().cluster().shared().store(), transaction -> fault);
      return system.driver().act(action(), process(),
          (context, state) -> action().perform(context.withStore(store), state, target));
    }
  }

  @BeforeAll
  static void findAStepOfEachAction() throws IOException {
    for (Path file : CommittedTraces.of("membership")) {
      Trace trace = ItfReader.readAll(file);
      MembershipSystem system = (MembershipSystem) new MembershipFactory().start(trace.header(), trace.states().get(0));
      for (TraceState state : trace.states().subList(1, trace.states().size())) {
        Ready ready = new Ready(system, system.snapshot(), new ActionInstance(state.action(), state.params()));
        MemorySnapshot before = system.driver().cluster().stored();
        system.perform(state.action(), state.params());
        if (!system.driver().cluster().stored().equals(before)) {
          BY_ACTION.putIfAbsent(state.action(), ready);
        }
      }
    }
    assertThat(BY_ACTION.keySet()).as("each action needs a witness that takes it").containsAll(actions().toList());
  }

  static Stream<String> actions() {
    return Protocol.standard().actions().stream().map(ProtocolAction::name).filter(name -> !name.equals("SyncViews"));
  }

  @ParameterizedTest
  @MethodSource("actions")
  void a_conflict_or_an_outage_changes_nothing(String action) {
    Ready ready = BY_ACTION.get(action);
    SimulatedCluster cluster = ready.restore();
    MemorySnapshot contents = cluster.stored();
    ProcessState before = cluster.process(ready.process());
    assertThat(ready.perform(Fault.CONFLICT)).isEqualTo(new StepOutcome.Refused(Refusal.CONFLICT, before));
    for (int call = 0; call < 4; call++) {
      StepOutcome outcome = ready.perform(Fault.unavailableAt(call));
      if (!ready.action().actsWithoutStore()) {
        assertThat(outcome).isEqualTo(new StepOutcome.Refused(Refusal.STORE_UNAVAILABLE, before));
      }
    }
    assertThat(cluster.stored()).isEqualTo(contents);
  }

  @ParameterizedTest
  @MethodSource("actions")
  void an_unknown_outcome_grants_no_new_role_or_lease(String action) {
    Ready ready = BY_ACTION.get(action);
    for (Fault fault : List.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED)) {
      ProcessState before = ready.restore().process(ready.process());
      StepOutcome outcome = ready.perform(fault);
      assertThat(outcome).isInstanceOf(StepOutcome.OutcomeUnknown.class);
      assertThat(outcome.process()).isEqualTo(ready.action().inFlight(before));
      assertThat(outcome.process().believesPrimary()).isIn(before.believesPrimary(), false);
      assertThat(outcome.process().lease()).isIn(before.lease(), Lease.NONE);
    }
  }

  @ParameterizedTest
  @MethodSource("actions")
  void an_action_is_applied_at_most_once_despite_repeated_failures(String action) {
    Ready ready = BY_ACTION.get(action);
    assertThat(ready.system().otherPaths().violatedBy(ready.step(), ready.from(), new FaultCounts())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("actions")
  void a_damaged_value_is_reported_with_its_key_and_nothing_is_written(String action) {
    Ready ready = BY_ACTION.get(action);
    SimulatedCluster cluster = ready.restore();
    Bytes key = cluster.keys().node(cluster.nodeOf(ready.process()));
    cluster.shared().store().run(transaction -> transaction.set(key, Bytes.utf8("\u0007")));
    MemorySnapshot contents = cluster.stored();
    assertThatThrownBy(() -> ready.perform(Fault.NONE)).isInstanceOf(DamagedValueException.class)
        .hasMessageContaining("'" + Keys.describe(key) + "'");
    assertThat(cluster.stored()).isEqualTo(contents);
  }
}
