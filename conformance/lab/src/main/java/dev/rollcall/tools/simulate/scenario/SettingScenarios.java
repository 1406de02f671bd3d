package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.FAILURES_ARE_DETECTED_IN_TIME;
import static dev.rollcall.tools.history.Guarantee.NO_SPLIT_BRAIN;
import static dev.rollcall.tools.history.Guarantee.RESIGNATION_ENDS_TERM;
import static dev.rollcall.tools.history.Guarantee.SETTINGS_TAKE_EFFECT;
import static dev.rollcall.tools.history.Guarantee.VOTES_FAIL_NODES;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.DRIFT_CLOCK;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.LOSE_WATCHES;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.STEP_CLOCK;

import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeDetails;
import dev.rollcall.NodeState;
import dev.rollcall.SettingsMismatchException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Gives each setting of membership a value with which the default, or a neighbouring setting, would fail. */
final class SettingScenarios extends ClusterScript {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = ScenarioRun.SETTINGS;

  @Checks(VOTES_FAIL_NODES)
  void a_node_is_failed_by_the_last_of_the_required_votes() {
    int votes = oneOf(3, 5);
    MembershipConfig config = MembershipConfig.builder().votes(votes).build();
    List<ScriptedMember> survivors = new ArrayList<>(members(votes - 1, config));
    List<ScriptedMember> crashed = members(votes + 1, config);
    crashed.forEach(ScriptedMember::crash);
    keep(viewNumberIs(2L * votes), FAILURE_TIMEOUT.plus(DETECTION));

    survivors.add(member(config));

    await(viewIs(survivors), RECOVERY);
  }

  /** A member monitors many more nodes for a while after it has joined, so the crash must come later. */
  @Checks(FAILURES_ARE_DETECTED_IN_TIME)
  void adjacent_nodes_fail_within_one_timeout_if_all_are_successors_and_otherwise_within_two() {
    int successors = oneOf(1, 6);
    List<ScriptedMember> all = members(8, CONFIG.withSuccessors(successors));
    pass(FAILURE_TIMEOUT.plus(PROBING));

    all.subList(2, 8).forEach(ScriptedMember::crash);

    await(viewIs(all.subList(0, 2)), successors == 6 ? FAILURE_TIMEOUT.plus(POLL).plus(SOON) : RECOVERY);
  }

  @Checks(NO_SPLIT_BRAIN)
  void a_primary_is_replaced_after_its_own_lease_whatever_the_lease_of_its_watcher() {
    Duration lease = oneOf(Duration.ofSeconds(3), Duration.ofSeconds(30));
    ScriptedMember n1 = member(MembershipConfig.builder().leaseDuration(lease).build());
    ScriptedMember n2 = member();
    Duration lastHeartbeat = nextHeartbeat(n1);

    n1.cut();

    keep(n1.isPrimary(), lease.minus(MOMENT));
    awaitAt(n2.isPrimary(), lastHeartbeat.plus(lease), DETECTION.plus(MOMENT));
  }

  @Checks(NO_SPLIT_BRAIN)
  void a_watcher_with_a_fast_clock_waits_for_the_maximum_drift() {
    MembershipConfig config = MembershipConfig.builder().maxDrift(0.5).build();
    ScriptedMember n1 = member(config);
    ScriptedMember n2 = member(config);
    n2.inject(DRIFT_CLOCK, 0.5);
    Duration lastHeartbeat = nextHeartbeat(n1);

    n1.cut();

    awaitAt(n2.isPrimary(), lastHeartbeat.plus(LEASE), DETECTION);
  }

  @Checks(NO_SPLIT_BRAIN)
  void a_step_of_a_wall_clock_neither_extends_a_lease_nor_shortens_a_watch() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    Duration lastHeartbeat = nextHeartbeat(n1);
    n1.cut();
    pass(POLL);

    oneOf(n1, n2).inject(STEP_CLOCK, Duration.ofSeconds(oneOf(-3600, -6, -1, 6, 3600)));

    await(not(n1.isPrimary()), LEASE.minus(POLL));
    // A watcher whose own lease has expired on the wall clock starts its watch again.
    awaitAt(n2.isPrimary(), lastHeartbeat.plus(LEASE), FAILOVER);
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void settings_that_are_not_round_are_stored_exactly() {
    Duration lease = Duration.ofNanos(10_123_456_789L);
    double drift = oneOf(1.0 / 60, 1e-9 / 3, 0.0);
    MembershipConfig config = MembershipConfig.builder().leaseDuration(lease).maxDrift(drift).votes(300).build();
    ScriptedMember n1 = member(config);

    ScriptedMember n2 = member(config);

    await(equal("the lease of n1, as n2 sees it,",
        () -> n2.api().details(n1.node()).flatMap(NodeDetails::leaseDuration), Optional.of(lease)));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_join_with_other_votes_or_another_drift_is_refused() {
    member();
    ScriptedMember n2 = outsider(oneOf(CONFIG.withVotes(2), CONFIG.withMaxDrift(Math.nextUp(0.01))), SETTINGS);

    await(n2.join().fails(SettingsMismatchException.class).and(n2.isStoredAs(NodeState.LEFT)));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_new_process_starts_its_watch_again_after_a_gap_between_polls() {
    ScriptedMember n1 = member(CONFIG.withPollGap(Duration.ofSeconds(2)));
    n1.crash();
    ScriptedMember restarted = secondProcessOf(n1);
    pass(SOON);

    restarted.pause();
    pass(Duration.ofSeconds(3));
    restarted.heal();

    awaitAt(restarted.isPrimary(), now().plus(LEASE), DETECTION);
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void heartbeats_follow_their_interval() {
    Duration interval = oneOf(Duration.ofSeconds(1), Duration.ofSeconds(5));
    ScriptedMember n1 = member(SETTINGS.withHeartbeatInterval(interval));
    Duration first = nextHeartbeat(n1);
    long counter = n1.process().state().heartbeat();

    awaitAt(equal("the heartbeat counter", () -> n1.process().state().heartbeat(), counter + 4),
        first.plus(interval.multipliedBy(3)), interval.plus(MOMENT));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_short_poll_interval_shortens_a_failover() {
    MemberSettings eager = SETTINGS.withPollInterval(Duration.ofMillis(200));
    ScriptedMember n1 = member();
    pass(oneOf(Duration.ZERO, POLL.dividedBy(2)));
    ScriptedMember n2 = member(eager);
    Duration lastHeartbeat = nextHeartbeat(n1);

    n1.crash();

    awaitAt(n2.isPrimary(), lastHeartbeat.plus(LEASE), eager.failoverBound(CONFIG).minus(LEASE));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_member_whose_watches_are_lost_follows_within_the_refresh_interval() {
    Duration refresh = Duration.ofMillis(500);
    ScriptedMember n1 = member();
    ScriptedMember n2 = member(SETTINGS.withRefreshInterval(refresh));
    n2.inject(LOSE_WATCHES);

    ScriptedMember n3 = member();
    await(viewIs(List.of(n1, n2, n3)), refresh);
    await(n3.leave().succeeds());
    await(viewIs(List.of(n1, n2)), refresh.plus(MOMENT));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_candidate_waits_one_election_slot_for_the_candidate_ahead_of_it() {
    Duration slot = Duration.ofSeconds(4);
    ScriptedMember n1 = member();
    ScriptedMember second = member(SETTINGS.withElectionSlot(slot));
    ScriptedMember first = member();
    pass(SOON);
    first.crash();

    n1.resign();

    // The others first suspend their polls for a quarter of a slot, and add up to half a slot of jitter.
    awaitAt(second.isPrimary(), now().plus(slot), slot.multipliedBy(3).dividedBy(4).plus(MOMENT));
  }

  @Checks(RESIGNATION_ENDS_TERM)
  void a_primary_that_has_resigned_waits_for_a_lease_and_gets_a_new_fence() {
    ScriptedMember n1 = member();
    Fence former = n1.api().fence().orElseThrow();
    Duration requested = now();

    await(n1.resign().succeeds());

    awaitAt(n1.isPrimary(), requested.plus(LEASE), SOON);
    expect(passes(n1.api().fence().orElseThrow()).and(not(passes(former))));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_leave_waits_for_the_drain_hook_up_to_the_drain_timeout() {
    member();
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ScriptedMember n2 = member(WorkKind.WORKER, builder -> builder.drain(() -> drained));
    Duration drain = oneOf(SOON, DRAIN_TIMEOUT.multipliedBy(2));

    Call<?> leave = n2.leave();
    after(drain, () -> drained.complete(null));

    awaitAt(not(n2.isInView()), now().plus(Collections.min(List.of(drain, DRAIN_TIMEOUT))), MOMENT);
    await(leave.succeeds());
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void all_phases_of_a_leave_share_one_drain_timeout() {
    member();
    ScriptedMember n2 = member(WorkKind.WORKER, builder -> builder.drain(CompletableFuture::new));
    n2.take("actor");
    n2.take(WorkKind.LEADER, "election");
    n2.block("stop actor", "stop election");

    n2.leave();
    after(DRAIN_TIMEOUT.dividedBy(4), () -> n2.unblock("stop actor"));
    after(DRAIN_TIMEOUT.dividedBy(2), () -> n2.unblock("stop election"));

    awaitAt(not(n2.isInView()), now().plus(DRAIN_TIMEOUT), MOMENT);
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void close_waits_for_the_leave_only_as_long_as_it_may() {
    member();
    ScriptedMember n2 = member(WorkKind.WORKER, builder -> builder.leaveOnClose(SOON).drain(CompletableFuture::new));

    awaitAt(n2.close().succeeds(), now().plus(SOON), MOMENT);
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_member_can_leave_when_it_is_closed() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member(WorkKind.WORKER, builder -> builder.leaveOnClose(LEASE));

    await(n2.close().succeeds().and(n1.saw("left n2")));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_failed_member_that_may_not_rejoin_stays_out() {
    member();
    ScriptedMember n2 = member(SETTINGS.withRejoin(false));
    n2.cut();
    await(not(n2.isInView()), RECOVERY);

    n2.heal();

    await(n2.saw("failed n2"), LEASE);
    keep(not(n2.isInView()), LEASE);
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void the_rejoin_delay_begins_at_the_fourth_failure_and_doubles_up_to_its_limit() {
    member();
    ScriptedMember n2 = member(SETTINGS.withRejoinDelay(Duration.ofSeconds(40)));
    for (int delay : new int[] {0, 0, 0, 15, 30, 40}) {
      n2.pause();
      await(not(n2.isInView()), RECOVERY);
      n2.heal();
      awaitAt(n2.isInView(), now().plusSeconds(delay), DETECTION.plus(SOON));
      pass(MOMENT);
    }
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_wrong_wall_clock_does_not_extend_the_rejoin_delay() {
    member();
    ScriptedMember n2 = member();
    for (int failures = 0; failures < 4; failures++) {
      await(n2.isInView().and(n2.hasLease()), LEASE);
      n2.pause();
      await(not(n2.isInView()), RECOVERY);
      n2.heal();
      pass(SOON);
    }
    n2.crash();

    ScriptedMember restarted = secondProcessOf(n2);
    restarted.inject(STEP_CLOCK, Duration.ofSeconds(oneOf(-60, 3600)));

    await(restarted.isInView(), FAILURE_TIMEOUT.plus(DETECTION));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_failed_record_is_removed_after_its_retention() {
    Duration retention = Duration.ofSeconds(40);
    ScriptedMember n1 = member(SETTINGS.withForgetAfter(retention));
    ScriptedMember n2 = member();
    n2.crash();
    await(n2.isStoredAs(NodeState.FAILED), RECOVERY);

    Duration step = Duration.ofSeconds(oneOf(0, -3600, 3600));
    after(LEASE, () -> n1.inject(STEP_CLOCK, step));

    awaitAt(n2.isStoredAs(NodeState.LEFT), now().plus(retention), retention.dividedBy(4).plus(DETECTION));
  }
}
