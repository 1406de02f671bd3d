package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.NO_SPLIT_BRAIN;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.DRIFT_CLOCK;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.DeadNodeRemoval;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MachineClock;
import java.time.Duration;
import java.util.UUID;

/** Scenarios for {@link DeadNodeRemoval}, through which an operator takes actions in the name of a node. */
final class RemovalScenarios extends ClusterScript {
  /** Longer than the failure timeout of the operator, who uses the default settings. */
  private static final Duration LONG_LEASE = Duration.ofSeconds(30);

  @Checks(NO_SPLIT_BRAIN)
  void an_operator_removes_a_silent_primary_only_after_its_own_lease() {
    double drift = oneOf(MembershipConfig.DEFAULT.maxDrift(), 0.5);
    MembershipConfig config = MembershipConfig.builder().leaseDuration(LONG_LEASE).maxDrift(drift).build();
    ScriptedMember n1 = member(config);
    ScriptedMember operator = outsider();
    operator.inject(DRIFT_CLOCK, drift);
    nextHeartbeat(n1);

    either(n1::cut, n1::pause);
    startRemoval(n1, operator);

    await(n1.isStoredAs(NodeState.LEFT), LONG_LEASE.plus(SOON));
    ScriptedMember successor = member(config);
    await(successor.isPrimary());
    n1.heal();
    await(n1.saw("leaseLost", "leaseRegained"), LONG_LEASE);
    expect(successor.isPrimary());
  }

  @Checks(NO_SPLIT_BRAIN)
  void an_operator_does_not_remove_a_primary_whose_heartbeats_resume() {
    ScriptedMember n1 = member();
    n1.cut();
    startRemoval(n1, outsider());

    pass(LEASE.dividedBy(2));
    n1.heal();

    keep(n1.isPrimary(), FAILURE_TIMEOUT.plus(SOON));
    n1.crash();
  }

  /** Polls the node, on the clock of the operator's machine, until its record is gone. */
  private void startRemoval(ScriptedMember target, ScriptedMember operator) {
    run().log("* an operator begins to remove " + target);
    Fleet fleet = run().fleet();
    MachineClock clock = operator.machine().clock();
    advance(new DeadNodeRemoval(new NodeContext(target.node(), "", fleet.keys(), fleet.storeOfOperator(target.node()),
        clock::nanos, clock, peer -> false, MembershipConfig.DEFAULT, () -> new UUID(0, 0), Journal.OFF)));
  }

  private void advance(DeadNodeRemoval removal) {
    if (removal.advance().record().isPresent()) {
      after(DeadNodeRemoval.pause(MembershipConfig.DEFAULT), () -> advance(removal));
    } else {
      run().log("* the removal has ended");
    }
  }
}
