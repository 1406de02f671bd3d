package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.Lease;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetInvariants;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests actor placement and migration in a simulated cluster. */
class FleetActorsTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final ActorId CART = ActorId.of("cart");

  private final List<String> events = new ArrayList<>();
  private final Fleet fleet = new Fleet(
      new MemoryStore(), CONFIG, MemberSettings.of(CONFIG),
      (member, event, about) -> events.add(member.node() + ": " + event + " " + about), 1);
  private final FleetInvariants invariants = new FleetInvariants(fleet);

  @BeforeEach
  void threeMembersJoin() {
    for (int i = 0; i < 3; i++) {
      fleet.add().start();
    }
    assertThat(fleet.passUntil(() -> fleet.members().stream().allMatch(m -> m.process().view().size() == 3), MINUTE))
        .isPresent();
    events.clear();
  }

  @AfterEach
  void assertNoViolations() {
    assertThat(invariants.violations()).isEmpty();
  }

  private FleetMember n(int number) {
    return fleet.members().get(number - 1);
  }

  private static boolean runs(FleetMember member, ActorId actor) {
    return member.isRunning() && member.api().actors().runs(actor);
  }

  private boolean runsAtOneOf(ActorId actor, FleetMember... members) {
    return List.of(members).stream().filter(member -> runs(member, actor)).count() == 1;
  }

  private void activate(FleetMember member, int count) {
    for (int i = 0; i < count; i++) {
      member.api().actors().activate(ActorId.of("actor" + i)).join();
    }
  }

  @Test
  void an_actor_runs_only_at_the_member_that_activated_it() {
    n(2).api().actors().activate(CART);
    assertThat(runsAtOneOf(CART, n(1), n(2), n(3))).isTrue();
    assertThatThrownBy(() -> n(1).api().actors().activate(CART).join()).cause()
        .isInstanceOfSatisfying(ActorRefusedException.class,
            refused -> assertThat(refused.reason()).isEqualTo(Refusal.PLACED_ELSEWHERE));
    assertThat(n(1).api().actors().locate(CART).join().orElseThrow().host().node()).isEqualTo(n(2).node());
    n(2).api().actors().deactivate(CART);
    assertThat(n(1).api().actors().activate(CART).join()).isEqualTo(2);
    assertThat(events).containsExactly(
        "n2: activated cart epoch 1", "n2: deactivated cart epoch 1", "n1: activated cart epoch 2");
  }

  @Test
  @Tag("slow")
  void a_new_primary_completes_the_migration_that_its_crashed_predecessor_began() {
    fleet.add().start();
    fleet.add().start();
    fleet.time().pass(MINUTE);
    activate(n(3), 1000);
    fleet.afterEachRun(() -> {
      if (runningAt(2) > 0 && n(1).isRunning()) {
        assertThat(runningAt(2)).as("not yet all").isLessThan(300);
        n(1).crash();
      }
    });
    n(3).crash();
    assertThat(fleet.passUntil(() -> !n(1).isRunning(), MINUTE)).isPresent();
    assertThat(fleet.passUntil(() -> runningAt(2) + runningAt(4) + runningAt(5) == 1000, MINUTE)).isPresent();
  }

  private int runningAt(int number) {
    return n(number).api().actors().running().size();
  }

  @Test
  void a_leaving_member_stops_its_actors_first_and_they_restart_elsewhere_immediately() {
    n(3).api().actors().activate(CART);
    events.clear();
    CompletableFuture<Void> left = n(3).leave();
    assertThat(fleet.passUntil(left::isDone, MINUTE)).isPresent();
    assertThat(fleet.passUntil(() -> runsAtOneOf(CART, n(1), n(2)), Duration.ofMillis(1))).isPresent();
    assertThat(events.get(0)).isEqualTo("n3: deactivated cart epoch 1");
    assertThat(events).contains("n3: left n3").anyMatch(event -> event.endsWith(": activated cart epoch 2"));
  }

  @Test
  void a_sole_survivor_can_eventually_leave_and_its_actors_restart_once_nodes_rejoin() {
    n(1).api().actors().activate(CART);
    // The crashed nodes stay Active in the store, because the sole survivor may not mark them as failed.
    n(2).crash();
    n(3).crash();
    fleet.time().pass(CONFIG.failureTimeout());
    CompletableFuture<Void> left = n(1).leave();
    fleet.time().pass(MINUTE.minusSeconds(5));
    assertThat(left).isNotDone();
    assertThat(fleet.passUntil(left::isDone, MINUTE)).isPresent();
    n(1).rejoin();
    n(2).start();
    n(3).start();
    assertThat(fleet.passUntil(() -> runsAtOneOf(CART, n(1), n(2), n(3)), MINUTE)).isPresent();
  }

  @Test
  void the_last_member_leaves_without_waiting_to_hand_over_its_actors() {
    assertThat(fleet.passUntil(n(2).leave()::isDone, MINUTE)).isPresent();
    assertThat(fleet.passUntil(n(3).leave()::isDone, MINUTE)).isPresent();
    fleet.time().pass(MINUTE);
    n(1).api().actors().activate(CART);
    assertThat(fleet.passUntil(n(1).leave()::isDone, Duration.ofSeconds(1))).isPresent();
    n(2).rejoin();
    assertThat(fleet.passUntil(() -> runs(n(2), CART), MINUTE)).isPresent();
  }

  @Test
  void a_member_that_was_paused_reports_a_health_issue_until_its_heartbeats_are_on_time_again() {
    Lease before = n(3).process().lease();
    assertThat(fleet.passUntil(() -> !n(3).process().lease().equals(before), MINUTE)).isPresent();
    n(3).pause();
    n(2).pause();
    fleet.time().pass(CONFIG.leaseDuration().minusSeconds(1));
    n(3).resume();
    fleet.time().pass(Duration.ofMillis(1));
    assertThat(n(3).api().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(n(3).api().health().complaints()).map(Object::toString).satisfiesExactly(
        paused -> assertThat(paused).startsWith("PAUSED: paused for"),
        late -> assertThat(late).startsWith("HEARTBEAT_LATE"));
    assertThat(n(3).api().health().isHealthy()).isFalse();
    fleet.time().pass(CONFIG.leaseDuration());
    assertThat(n(3).api().health().complaints()).isEmpty();
  }
}
