package dev.rollcall.tools.footprints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.Footprints.Footprint;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.tools.harness.SimulatedCluster;
import dev.rollcall.tools.membership.MembershipSystem;
import dev.rollcall.tools.migration.MigrationFactory;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a footprint has the inputs that a step gets outside its transactions. */
class RecordedInputsTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final MembershipSystem system = SmallSearch.joined("ActorsCalm", new MigrationFactory());
  private final SimulatedCluster cluster = system.driver().cluster();
  private final ClusterFootprints footprints = (ClusterFootprints) system.footprints();
  private final AccessRecorder recorder = footprints.recorder();
  private final Footprint footprint = footprints.newFootprint();
  private final int placement = recorder.cellOf(cluster.keys().actors().placement(ActorId.of("a1")));

  /** Returns the action's first step, which belongs to the first process and the first actor. */
  private ActionInstance first(String action) {
    return Stream.concat(system.instances().stream(), system.environment().stream())
        .filter(step -> step.action().equals(action)).findFirst().orElseThrow();
  }

  private void take(String action) {
    assertThat(footprints.repeat(first(action))).isEqualTo(StepResult.performed());
  }

  @Test
  void the_resolution_of_a_placement_reads_that_placement() {
    system.performUnder(StoreFault.UNKNOWN_COMMITTED, "PlaceActor", first("PlaceActor").params(),
        () -> footprints.recordInto(List.of(footprint)));
    assertThat(footprint.cells().stream())
        .containsOnly(placement, recorder.cellOfProcess(0), recorder.cellOfAnswers(0));
  }

  @Test
  void a_heartbeat_reads_the_placements_of_its_actors_only_after_an_expiry() {
    take("ActivateActor");
    footprints.recordInto(List.of(footprint));
    take("SendHeartbeat");
    take("LeaseEnds");
    assertThat(footprint.cells().stream()).doesNotContain(placement);
    take("SendHeartbeat");
    assertThat(footprint.cells().stream()).contains(placement);
  }

  @Test
  void a_probe_reads_the_link_and_the_record_and_the_process_of_its_peer() {
    footprints.recordInto(List.of(footprint));
    recorder.beginStep();
    assertThat(cluster.reaches(N1, N2)).isTrue();
    assertThat(footprint.cells().stream()).containsOnly(
        recorder.cellOf(Set.of(N1, N2)), recorder.cellOf(cluster.keys().node(N2)), recorder.cellOfAnswers(1));
  }

  @Test
  void a_step_that_takes_a_snapshot_of_the_store_depends_on_all_keys_even_later_ones() {
    footprints.recordInto(List.of(footprint));
    assertThat(cluster.stored()).isNotEmpty();
    assertThat(footprint.size()).as("between steps").isZero();
    recorder.beginStep();
    assertThat(cluster.stored()).isNotEmpty();
    int later = recorder.cellOf(cluster.keys().node(NodeId.of("later")));
    assertThat(footprint.cells().stream()).contains(placement, later);
  }

  @Test
  void the_incarnations_in_a_view_belong_to_the_process() {
    long[] before = footprints.cells();
    ProcessState state = cluster.process(0);
    MembershipView other = new MembershipView(state.view().number(), state.view().members(), node -> 99);
    assertThat(other).isEqualTo(state.view());
    ProcessState changed = new ProcessState(state.incarnation(), other, state.believesPrimary(), state.primaryTerm(),
        state.lease(), state.heartbeat(), state.history(), state.lapses());
    assertThat(cluster.supposing(0, changed, footprints::cells)).isNotEqualTo(before);
  }
}
