package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.NodeState.ACTIVE;
import static dev.rollcall.NodeState.FAILED;
import static dev.rollcall.NodeState.JOINING;
import static dev.rollcall.NodeState.LEAVING;
import static dev.rollcall.NodeState.LEFT;
import static dev.rollcall.tools.history.Guarantee.ACTORS_FAIL_OVER;
import static dev.rollcall.tools.history.Guarantee.EXPIRY_ENDS_TERM;
import static dev.rollcall.tools.history.Guarantee.FAILURES_ARE_DETECTED_IN_TIME;
import static dev.rollcall.tools.history.Guarantee.MEMBERSHIP_CONSISTENCY;
import static dev.rollcall.tools.history.Guarantee.MEMBERS_ARE_DETERMINISTIC;
import static dev.rollcall.tools.history.Guarantee.MINORITY_DECIDES_NOTHING;
import static dev.rollcall.tools.history.Guarantee.NODES_FOLLOW_LIFECYCLE;
import static dev.rollcall.tools.history.Guarantee.NO_SPLIT_BRAIN;
import static dev.rollcall.tools.history.Guarantee.PARTITION_EVICTS_NOBODY;
import static dev.rollcall.tools.history.Guarantee.PRIMARY_NEEDS_HALF;
import static dev.rollcall.tools.history.Guarantee.SINGLE_ACTIVATION;

import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * What membership promises, shown on production members in virtual time. NoSplitBrain, MembershipConsistency and
 * SingleActivation are also asserted after every event. {@link #awaitAt} checks a time in both directions.
 *
 * <p>{@code scripts/verify} runs all of them. To see the timeline of one, run
 * {@code scripts/rollcall simulate --scenario no_split_brain --seed 1}. Add {@code --without SendHeartbeat.claims} to
 * see it fail. Members test quorums and votes before they try a step, so only exploration notices if those guards go.
 */
final class MembershipScenarios extends ClusterScript {
  @Checks(NO_SPLIT_BRAIN)
  void no_split_brain() {
    ScriptedMember n1 = member();
    List<ScriptedMember> others = members(2);
    Fence fence = n1.api().fence().orElseThrow();
    Duration lastHeartbeat = nextHeartbeat(n1);
    expect(passes(fence));

    either(n1::crash, n1::pause, n1::suspend, n1::cut);

    awaitAt(primaryAmong(others), lastHeartbeat.plus(LEASE), FAILOVER.minus(LEASE));
    n1.heal();
    keep(primaryAmong(others).and(not(n1.isPrimary())).and(not(passes(fence))), LEASE);
  }

  @Checks(EXPIRY_ENDS_TERM)
  void the_term_of_a_primary_ends_with_its_lease() {
    List<ScriptedMember> all = members(oneOf(1, 3));
    ScriptedMember n1 = all.get(0);
    Fence fence = n1.api().fence().orElseThrow();
    Consumer<ScriptedMember> outage = oneOf(ScriptedMember::stallStore, ScriptedMember::cut, ScriptedMember::pause);

    all.forEach(outage);
    await(not(n1.hasLease()), LEASE);
    pass(MOMENT);

    all.forEach(ScriptedMember::heal);
    // The rules check how soon primaryLost follows, and that no query reports the term again.
    await(n1.hasLease().and(n1.saw("leaseLost", "primaryLost n1")), LEASE.plus(SOON));
    // Less than the pause after resign(), which would leave a lone member without a primary.
    await(primaryAmong(all).and(not(passes(fence))), all.size() == 1 ? MOMENT : RECOVERY);
  }

  /** A member that misses two changes keeps its old view under the old number, and then catches up. */
  @Checks(MEMBERSHIP_CONSISTENCY)
  void membership_consistency() {
    List<ScriptedMember> all = members(3);
    ScriptedMember n2 = all.get(1);
    await(viewIs(all));
    MembershipView old = n2.api().view();

    either(n2::pause, n2::cut);
    await(all.get(2).leave().succeeds());
    ScriptedMember n4 = member();

    expect(viewNumberIs(old.number() + 2).and(equal("the view at n2", n2.api()::view, old)));
    n2.heal();
    await(viewIs(List.of(all.get(0), n2, n4)).and(equal("the view at n2", n2.api()::view, n4.api().view())), LEASE);
  }

  /** With nine members, each probes only some of the others until it becomes a candidate. */
  @Checks(MINORITY_DECIDES_NOTHING)
  void an_election_needs_a_quorum() {
    List<ScriptedMember> all = probingMembers(9);

    partition(all.subList(0, 3), all.subList(3, 9));
    partition(all.subList(3, 6), all.subList(6, 9));

    await(not(primaryAmong(all)), PROBING);
    keep(termIs(1), LEASE);
    heal(all.subList(5, 6), all.subList(6, 7)); // n6 and n7 now reach four of nine.
    keep(termIs(1), PROBING);
    heal(all.subList(5, 6), all.subList(7, 8)); // n6 now reaches five.
    await(all.get(5).isPrimary(), PROBING);
  }

  @Checks(PRIMARY_NEEDS_HALF)
  void the_primary_steps_down_on_quorum_loss() {
    List<ScriptedMember> all = probingMembers(8);
    List<ScriptedMember> n1 = all.subList(0, 1);
    List<ScriptedMember> n4 = all.subList(3, 4);
    partition(n1, all.subList(4, 8));
    keep(primaryAmong(n1), PROBING); // Half is enough to stay.

    either(() -> partition(n1, n4), () -> partitionOneWay(n1, n4), () -> partitionOneWay(n4, n1));

    await(not(primaryAmong(n1)), DETECTION);
    await(primaryAmong(all.subList(1, 8)), PROBING);
  }

  @Checks(FAILURES_ARE_DETECTED_IN_TIME)
  void missed_heartbeats_are_detected_as_a_failure() {
    Duration timeout = oneOf(FAILURE_TIMEOUT, Duration.ofSeconds(40));
    List<ScriptedMember> all = members(7, MembershipConfig.DEFAULT.withFailureTimeout(timeout));
    ScriptedMember n7 = all.get(6);
    nextHeartbeat(n7);
    n7.pause();
    keep(n7.isInView(), timeout.minus(MOMENT));
    n7.heal();
    keep(n7.isInView(), POLL.multipliedBy(2));
    Duration lastHeartbeat = nextHeartbeat(n7);

    n7.crash();

    awaitAt(n7.isSuspected(), lastHeartbeat.plus(LEASE), DETECTION);
    awaitAt(n7.isStoredAs(FAILED), lastHeartbeat.plus(timeout), DETECTION);
    await(viewIs(all.subList(0, 6)));
  }

  @Checks(PARTITION_EVICTS_NOBODY)
  void a_partition_heals() {
    List<ScriptedMember> all = probingMembers(5);
    List<ScriptedMember> minority = all.subList(0, 2);
    List<ScriptedMember> majority = all.subList(2, 5);
    Condition stable = primaryAmong(majority).and(termIs(2)).and(viewIs(all));
    partition(minority, majority);
    await(stable, PROBING);
    keep(stable, RECOVERY);

    heal(minority, majority);

    keep(stable, PROBING);
    majority.forEach(ScriptedMember::leave);
    await(primaryAmong(minority).and(viewIs(minority)), PROBING);
  }

  @Checks(MEMBERS_ARE_DETERMINISTIC)
  void members_are_deterministic() {
    List<Object> first = historyOf(1);
    List<Object> repeated = historyOf(1);
    List<Object> other = historyOf(2);

    expect(new Condition("the same seed gives the same events and stored bytes", () -> first.equals(repeated)));
    expect(new Condition("another seed gives another history", () -> !first.equals(other)));
  }

  @Checks(NODES_FOLLOW_LIFECYCLE)
  void state_transitions_are_legal() {
    member();
    ScriptedMember n2 = outsider();
    List<NodeState> stored = statesOf(n2);

    await(n2.join().succeeds().and(equal("state()", n2.api()::state, ACTIVE)));
    n2.cut();
    await(n2.isStoredAs(FAILED), RECOVERY);
    n2.heal();
    await(n2.saw("failed n2", "joined n2"), LEASE);
    await(n2.leave().succeeds().and(equal("state()", n2.api()::state, LEFT)));

    keep(equal("the history of n2", () -> stored,
        List.of(JOINING, ACTIVE, FAILED, LEFT, JOINING, ACTIVE, LEAVING, LEFT)), LEASE);
  }

  @Checks({ACTORS_FAIL_OVER, SINGLE_ACTIVATION})
  void an_actor_migrates_with_a_single_activation() {
    List<ScriptedMember> both = members(2);
    int index = oneOf(0, 1); // The host is the primary, or the other member.
    ScriptedMember host = both.get(index);
    ScriptedMember survivor = both.get(1 - index);
    host.take("x");
    Duration lastHeartbeat = nextHeartbeat(host);

    either(host::crash, host::pause, host::cut);

    awaitAt(not(host.owns("x")), lastHeartbeat.plus(FAILURE_TIMEOUT), DETECTION);
    await(survivor.works("x"));
    host.heal();
    keep(survivor.reports("x"), LEASE);
  }
}
