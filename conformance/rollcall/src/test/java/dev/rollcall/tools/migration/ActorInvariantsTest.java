package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.harness.SimulatedCluster;
import dev.rollcall.tools.migration.SimulatedHosts.Claim;
import dev.rollcall.tools.migration.SimulatedHosts.Claims;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that each actor invariant detects a state that violates it. */
class ActorInvariantsTest {
  private static final ActorId ACTOR = ActorId.of("a1");
  private static final Value STATES = functionOf("n1", "n2");

  private final SharedStore shared = SharedStore.embedded();
  private MigrationSystem system;
  private SimulatedCluster cluster;
  private SimulatedHosts hosts;

  private static Value functionOf(String... arguments) {
    return Value.funOf(Stream.of(arguments).collect(Collectors.toMap(Value::of, argument -> Value.of("x"))));
  }

  private void start(Value nodes, Map<String, Value> twins) {
    Map<String, Value> first = Map.of("registry", nodes, "running", STATES, "host", functionOf(ACTOR.value()));
    Map<String, Value> constants = new HashMap<>(twins);
    constants.putAll(Map.of("BatchSize", Value.of(1), "Releasable", Value.setOf(), "Forgettable", Value.setOf()));
    system = (MigrationSystem) new MigrationFactory()
        .starting(TraceHeader.of("", "", "", List.copyOf(first.keySet())).withConstants(constants),
            new TraceState(0, TraceState.INIT, Map.of(), first))
        .apply(shared);
    cluster = system.cluster();
    hosts = system.hosts();
  }

  /** n1 and n2 are members; a1 is placed at n1, which runs it. */
  @BeforeEach
  void startTwoMembers() {
    start(STATES, Map.of());
    take("NodeJoin", "n1");
    take("NodeJoin", "n2");
    take("NodeJoinComplete", "n2");
    system.perform("ActivateActor", Map.of("p", Value.of("n1"), "a", Value.of("a1")));
    assertThat(violated()).isEmpty();
  }

  private void take(String action, String process) {
    system.perform(action, Map.of("p", Value.of(process)));
  }

  private void write(Consumer<Transaction> writes) {
    try (Transaction transaction = shared.store().begin()) {
      writes.accept(transaction);
      transaction.tryCommit();
    }
  }

  private ActorHost host(int process) {
    return new ActorHost(cluster.nodeOf(process), cluster.process(process).incarnation());
  }

  private Claims running(int process, long epoch) {
    Entry held = new Entry(Entry.Claim.HELD, Entry.Txn.NONE, false, epoch, Entry.Ending.NONE, Entry.Intent.NONE,
        Entry.Request.NONE, Entry.Work.RUNNING, epoch, false);
    return new Claims(cluster.process(process).incarnation(), 0, Map.of(ACTOR, new Claim(held, 0)));
  }

  private List<String> violated() {
    return system.violatedInvariants().stream().map(InvariantViolation::name)
        .filter(name -> ActorInvariants.NAMES.contains(name) || name.equals(ActorInvariants.INDEX)).toList();
  }

  @Test
  void the_single_activation_invariant_is_violated_if_two_processes_run_the_same_actor() {
    hosts.restore(List.of(running(0, 1), running(1, 1)));
    assertThat(violated()).containsExactly("SingleActivation", "RunsWherePlaced");
  }

  @Test
  void running_an_actor_in_an_epoch_other_than_the_stored_one_is_a_violation() {
    hosts.restore(List.of(running(0, 2), Claims.NONE));
    assertThat(violated()).containsExactly("RunsWherePlaced");
  }

  @Test
  void a_leaving_process_that_keeps_running_its_actor_is_a_violation() {
    List<Claims> before = hosts.snapshot();
    take("NodeLeave", "n1");
    assertThat(violated()).isEmpty();
    hosts.restore(before);
    assertThat(violated()).containsExactly("RunsWherePlaced");
  }

  @Test
  void running_an_actor_without_having_joined_is_a_violation() {
    take("NodeLeave", "n2");
    take("NodeLeaveComplete", "n2");
    hosts.restore(List.of(hosts.snapshot().get(0), running(1, 1)));
    assertThat(violated()).containsExactly("ActorsNeedIncarnation");
  }

  @Test
  void an_invariant_is_violated_if_two_processes_both_pass_the_fence_check_for_the_same_actor() {
    // Two processes can both pass the fence check only if they have the same incarnation.
    shared.restore(MemorySnapshot.EMPTY, MemorySnapshot.EMPTY);
    start(functionOf("n1"), Map.of("First", Value.of("n1"), "Second", Value.of("n2")));
    take("NodeJoin", "n1");
    system.perform("ActivateActor", Map.of("p", Value.of("n1"), "a", Value.of("a1")));
    hosts.restore(List.of(running(0, 1), running(1, 1)));
    assertThat(violated()).contains("ActorsNeedIncarnation").doesNotContain("FencePassesOne");
    // Reset the counter so that the next process to join gets the same incarnation.
    write(transaction -> {
      transaction.clear(cluster.keys().node(cluster.nodeOf(0)));
      transaction.clear(cluster.keys().incarnation());
    });
    take("NodeJoin", "n2");
    hosts.restore(List.of(running(0, 1), running(1, 1)));
    assertThat(violated()).contains("FencePassesOne");
  }

  @Test
  void an_actor_index_that_disagrees_with_the_placement_records_violates_an_invariant() {
    write(transaction -> {
      transaction.clear(cluster.keys().actors().placed(host(0), ACTOR));
      transaction.add(cluster.keys().actors().host(host(0)), -1);
    });
    assertThat(violated()).containsExactly("IndexFollowsPlacements");
    take("NodeLeave", "n1");
    assertThat(violated()).containsExactly("DueIsNotActive", "IndexFollowsPlacements");
  }
}
