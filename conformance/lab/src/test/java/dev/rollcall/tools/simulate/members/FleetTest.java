package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.Environments;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests joins, failover and partitions in a simulated cluster. */
class FleetTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  /** Gives up a request after its first attempt, so that the application sees an unknown outcome. */
  private static final MemberBuild WITHOUT_RETRIES =
      Builds.withEnvironment(all -> Environments.withOptions(all, options -> options.withTriesAgain(tries -> false)));
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<String> events = new ArrayList<>();
  private final Fleet fleet = new Fleet(new MemoryStore(), CONFIG, SETTINGS, this::onEvent, 1);

  private void onEvent(FleetMember member, String event, String about) {
    events.add(fleet.time().now().toMillis() + " " + member.node() + ": " + event + " " + about);
  }

  private List<FleetMember> started(int count) {
    for (int i = 0; i < count; i++) {
      fleet.add().start();
    }
    assertThat(fleet.passUntil(() -> fleet.members().stream().allMatch(
        m -> m.api().state() == NodeState.ACTIVE && m.process().view().size() == count), MINUTE)).isPresent();
    return fleet.members();
  }

  /** With a copy of each id at each member, ten thousand members do not fit into the heap. */
  @Test
  void members_share_their_node_ids() {
    List<FleetMember> members = started(3);
    assertThat(members.get(1).api().view().members().first()).isSameAs(members.get(2).api().view().members().first());
  }

  @Test
  void three_members_join_and_the_first_becomes_primary() {
    started(3);
    assertThat(fleet.primary()).contains(fleet.members().get(0));
    assertThat(events).containsOnlyOnce("0 n1: joined n1").filteredOn(line -> line.endsWith(" n3: joined n3"))
        .hasSize(1);
  }

  @Test
  void a_join_requested_during_a_leave_takes_effect_after_the_leave() {
    FleetMember member = started(3).get(2);
    events.clear();
    CompletableFuture<Void> left = member.leave();
    CompletableFuture<MembershipView> joined = member.rejoin();
    fleet.time().pass(MINUTE);
    assertThat(left).isCompleted();
    assertThat(joined.join().number()).isEqualTo(5);
    assertThat(events).filteredOn(line -> line.contains("n3: left n3") || line.contains("n3: joined n3")).hasSize(2);
  }

  @Test
  void an_actor_starts_despite_an_unknown_commit_outcome_followed_by_a_store_outage() {
    Queue<Fault> faults = new ArrayDeque<>();
    Fleet faulty = new Fleet(new MemoryStore(),
        store -> new ScriptedStore(store, t -> faults.isEmpty() ? Fault.NONE : faults.remove()),
        CONFIG, SETTINGS, Fleet.Listener.SILENT, 1);
    faulty.network().disableProbes();
    faulty.useBuilds((node, time) -> WITHOUT_RETRIES);
    FleetMember member = faulty.add();
    member.start();
    faulty.time().pass(MINUTE);
    ActorId actor = ActorId.of("actor");
    // The faults for the next three transactions: the activation, the poll for newly placed actors, and the retry.
    faults.addAll(List.of(Fault.UNKNOWN_COMMITTED, Fault.NONE, Fault.UNAVAILABLE));
    assertThat(member.api().actors().activate(actor)).isCompletedExceptionally()
        .failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(OutcomeUnknownException.class);
    faulty.time().pass(MINUTE);
    assertThat(faults).isEmpty();
    assertThat(member.api().actors().runs(actor)).isTrue();
  }

  @Test
  void deactivation_removes_an_actor_whose_activation_had_an_unknown_outcome() {
    Queue<Fault> faults = new ArrayDeque<>();
    Fleet faulty = new Fleet(new MemoryStore(),
        store -> new ScriptedStore(store, t -> faults.isEmpty() ? Fault.NONE : faults.remove()),
        CONFIG, SETTINGS, Fleet.Listener.SILENT, 1);
    faulty.useBuilds((node, time) -> WITHOUT_RETRIES);
    FleetMember member = faulty.add();
    member.start();
    faulty.time().pass(MINUTE);
    ActorId actor = ActorId.of("actor");
    faults.add(Fault.UNKNOWN_COMMITTED);
    assertThat(member.api().actors().activate(actor)).isCompletedExceptionally();
    assertThat(member.api().actors().deactivate(actor)).isCompleted();
    faulty.time().pass(MINUTE);
    assertThat(member.api().actors().locate(actor).join()).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_cut_link_between_the_primary_and_one_other_member_causes_no_failover_and_no_eviction() {
    List<FleetMember> members = started(3);
    fleet.time().pass(MINUTE);
    events.clear();
    fleet.network().partition(members.get(0), members.get(1));
    fleet.time().pass(MINUTE.multipliedBy(60));
    assertThat(events).isEmpty();
    assertThat(fleet.primary()).contains(members.get(0));
  }
}
