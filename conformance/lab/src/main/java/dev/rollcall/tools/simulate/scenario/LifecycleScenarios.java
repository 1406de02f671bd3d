package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.ONLY_STARTED_ACTORS_RESUME;
import static dev.rollcall.tools.history.Guarantee.STOPS_PRECEDE_LEFT;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LISTENER;

import dev.rollcall.ActorId;
import java.util.HashSet;
import java.util.Set;

/** Scenarios for what the application sees when its member leaves, or returns after a lease expiry. */
final class LifecycleScenarios extends Script {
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
    // A start that returns before the renewal would be stopped.
    await(n1.hasLease(), LEASE);
    pass(oneOf(MOMENT, POLL));
    n1.unblockAll();
    await(n1.saw("leaseRegained", "start queued"), LEASE);
    expect(new Condition("running() in leaseRegained, " + resumed + ", is [started]",
        () -> resumed.equals(Set.of(ActorId.of("started")))));
  }
}
