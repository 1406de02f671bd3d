package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.Guarantee.LEASE_EVENTS_ALTERNATE;
import static dev.rollcall.tools.simulate.Guarantee.ONLY_STARTED_ACTORS_RESUME;
import static dev.rollcall.tools.simulate.Guarantee.PRIMARY_EVENTS_ALTERNATE;
import static dev.rollcall.tools.simulate.Guarantee.STOPS_PRECEDE_LEFT;
import static dev.rollcall.tools.simulate.ScheduledAction.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.WorkKind.LISTENER;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import java.util.HashSet;
import java.util.Set;

/** Scenarios for what the application sees when its member leaves, or returns after a leave or a lease expiry. */
final class LifecycleScenarios extends Script {

  @Checks(LEASE_EVENTS_ALTERNATE)
  void lease_events_alternate_across_a_leave_without_a_lease() {
    member();
    ScriptedMember n2 = member();
    either(n2::cut, () -> n2.inject(CONFLICT_COMMITS));
    await(oneOf(n2.saw("leaseLost"), not(n2.isInView())), RECOVERY);

    Call<?> leave = n2.leave();
    n2.heal();
    await(leave.succeeds(), LEASE);
    await(n2.join().succeeds(), RECOVERY);
    await(n2.saw("leaseLost", "leaseRegained"));
  }

  @Checks(PRIMARY_EVENTS_ALTERNATE)
  void a_former_primary_learns_of_its_successor_once() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    either(n1::pause, n1::suspend, n1::cut);
    await(n2.saw("primaryElected n2"), FAILOVER);

    n1.heal();
    // If its heartbeats conflict, the member reads the new primary before it has stepped down.
    either(() -> {}, () -> n1.inject(CONFLICT_COMMITS));
    either(() -> {}, () -> n1.call("resign()", ClusterMember::resign));
    pass(MOMENT);
    n1.heal();
    await(n1.saw("primaryLost n1", "primaryElected n2").and(n1.saw("leaseRegained")), LEASE);
    // A member that was marked as failed starts over without a primary.
    keep(not(n1.saw("primaryLost n2").and(not(n1.saw("failed n1")))), SOON);
  }

  @Checks(STOPS_PRECEDE_LEFT)
  void every_actor_of_a_listener_stops_before_its_member_reports_that_it_has_left() {
    ScriptedMember n1 = member(LISTENER);
    n1.block(oneOf("start slow", "stop slow"));
    n1.take("x", "slow");

    n1.mayOverlapAfter(DRAIN_TIMEOUT);
    n1.leave();
    pass(oneOf(SOON, DRAIN_TIMEOUT.plus(SOON)));
    n1.unblockAll();
    await(n1.saw("stop x", "left n1").and(n1.saw("stop slow", "left n1")));
  }

  /** A listener resumes the actors of {@code running()}, which must not start one twice or after its stop. */
  @Checks(ONLY_STARTED_ACTORS_RESUME)
  void exactly_the_started_actors_are_listed_when_the_lease_is_regained() {
    ScriptedMember n1 = member(LISTENER);
    Set<ActorId> resumed = new HashSet<>();
    n1.on("leaseRegained", () -> resumed.addAll(n1.api().actors().running().keySet()));
    n1.block("start started");
    n1.take("stopped", "started");
    n1.deactivate("stopped");
    await(n1.activate("queued").succeeds());

    either(n1::cut, n1::pause);
    await(not(n1.hasLease()), FAILOVER);
    n1.heal();
    either(() -> {}, () -> pass(POLL));
    n1.unblockAll();
    await(n1.saw("leaseRegained", "start queued"), LEASE);
    expect(new Condition("running() in leaseRegained, " + resumed + ", is [started]",
        () -> resumed.equals(Set.of(ActorId.of("started")))));
  }
}
