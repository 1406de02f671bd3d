package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.MINORITY_IS_REPORTED;
import static dev.rollcall.tools.history.Guarantee.UNREACHABLE_NODE_STAYS_OUT;

import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks the health and the join of a node that its peers cannot reach, with fewer and more nodes than successors. */
final class ProbeScenarios extends ClusterScript {
  private static final Duration LAPSE = FAILURE_TIMEOUT.multipliedBy(4);
  /** How long a joiner waits before a lone member that it cannot reach reacts. */
  private static final Duration PATIENCE = LEASE.plus(POLL.multipliedBy(3));

  @Checks(MINORITY_IS_REPORTED)
  void a_member_that_no_peer_reaches_reports_its_address_after_a_lease() {
    List<ScriptedMember> sound = probingMembers(oneOf(1, 3, 8));
    ScriptedMember wrong = outsiderThatDoesNotAwaitProbes();
    partitionOneWay(sound, List.of(wrong));
    Duration beforeJoin = now();
    joined(wrong);

    awaitAt(reports(wrong, Code.PEERS_UNREACHABLE, "n1", wrong + ":7000"), beforeJoin.plus(LEASE), PROBING);
    expect(new Condition(wrong + " is ready", () -> wrong.api().health().isReady()).and(noMinorityAmong(sound)));
    heal(sound, List.of(wrong));
    await(noMinorityAmong(List.of(wrong)), DETECTION);
  }

  @Checks(MINORITY_IS_REPORTED)
  void neither_crashed_peers_nor_one_broken_link_make_a_minority() {
    List<ScriptedMember> all = probingMembers(3);
    List<ScriptedMember> n3 = all.subList(2, 3);
    nextHeartbeat(all.get(0));

    either(() -> partition(all.subList(0, 1), n3), () -> all.subList(0, 2).forEach(ScriptedMember::crash));

    keep(noMinorityAmong(n3), LEASE.plus(PROBING));
  }

  @Checks(MINORITY_IS_REPORTED)
  void a_missing_primary_is_explained_by_the_missing_quorum() {
    List<ScriptedMember> all = probingMembers(5);
    ScriptedMember n1 = all.get(0);
    partitionOneWay(all.subList(0, 4), all.subList(4, 5));
    partitionOneWay(all.subList(0, 3), all.subList(3, 4));

    either(n1::crash, n1::leave);

    await(reports(all.get(1), Code.NO_PRIMARY, "no quorum", "2 of 4", "no answer from n4 n5"), RECOVERY);
    await(reports(all.get(4), Code.PEERS_UNREACHABLE, "n2 n3 n4"), LEASE.plus(PROBING));
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_join_that_awaits_probes_needs_connections_in_both_directions() {
    List<ScriptedMember> sound = probingMembers(oneOf(1, 9));
    ScriptedMember joining = awaitingOutsider(run().fleet().add());
    boolean isAddressWrong = oneOf(true, false);
    if (isAddressWrong) {
      partitionOneWay(sound, List.of(joining));
    } else {
      partitionOneWay(List.of(joining), sound.subList(sound.size() / 2, sound.size()));
    }

    joining.join();

    keep(not(joining.isInView()), LEASE);
    expect(reports(joining, Code.JOIN_WAITING, isAddressWrong ? joining + ":7000" : "no answer from"));
    heal(List.of(joining), sound);
    await(joining.isInView(), PROBING);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void joins_that_await_probes_complete_in_a_cold_start_and_after_all_nodes_have_crashed() {
    Fleet fleet = run().fleet();
    fleet.network().enableProbes();
    List<ScriptedMember> first = Stream.generate(() -> awaitingOutsider(fleet.add())).limit(7).toList();
    first.forEach(ScriptedMember::join);
    await(viewIs(first), LEASE.multipliedBy(2));

    first.forEach(ScriptedMember::crash);
    List<ScriptedMember> second = first.stream().limit(oneOf(1, 3, 7)).map(ScriptedMember::machine)
        .map(machine -> awaitingOutsider(fleet.replace(machine))).toList();
    second.forEach(ScriptedMember::join);

    await(viewIs(second).and(primaryAmong(second)), RECOVERY.plus(PROBING));
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_node_that_was_kept_out_does_not_take_over_when_the_others_restart() {
    ScriptedMember n1 = probingMembers(1).get(0);
    ScriptedMember wrong = keptOutBy(n1);

    either(n1::leave, n1::crash);

    keep(not(wrong.isInView()), FAILURE_TIMEOUT.plus(PROBING));
    ScriptedMember restarted = secondProcessOf(n1);
    await(restarted.isPrimary(), RECOVERY);
    heal(List.of(restarted), List.of(wrong));
    await(wrong.isInView(), PROBING);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_node_that_was_kept_out_joins_after_four_failure_timeouts_without_a_live_member() {
    run().fleet().network().enableProbes();
    ScriptedMember n1 = member(WorkKind.WORKER, builder -> builder.drain(CompletableFuture::new));
    ScriptedMember last = keptOutBy(n1);

    either(n1::leave, n1::crash);
    await(not(n1.isInView().and(not(n1.isSuspected()))), DRAIN_TIMEOUT.plus(SOON));
    Duration alone = now();
    pass(MOMENT); // Until it learns that it has left, n1 could still send a probe.
    heal(List.of(n1), List.of(last));

    await(reports(last, Code.JOIN_WAITING, last + ":7000", "no live member", "60000 ms"), DETECTION);
    // The Joining node marks n1 as failed. Its wait ends too soon for the rule on fair steps to require that.
    await(not(n1.isInView()), FAILURE_TIMEOUT);
    awaitAt(last.isInView(), alone.plus(LAPSE), DETECTION.plus(POLL));
    await(last.isPrimary(), PROBING);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void the_wait_for_a_live_member_starts_again_after_a_restart_and_after_an_outage() {
    ScriptedMember n1 = probingMembers(1).get(0);
    ScriptedMember wrong = keptOutBy(n1);
    n1.leave();
    keep(not(wrong.isInView()), LAPSE.minus(POLL));

    either(() -> {
      ScriptedMember restarted = secondProcessOf(n1);
      pass(DETECTION);
      restarted.leave();
    }, () -> {
      either(wrong::cut, wrong::pause);
      pass(LEASE);
      wrong.heal();
    });

    awaitAt(wrong.isInView(), now().plus(LAPSE), PROBING);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_sound_node_joins_although_all_that_monitor_it_are_kept_out() {
    ScriptedMember n1 = probingMembers(1).get(0);
    List<ScriptedMember> wrong = Stream.generate(() -> awaitingOutsider(run().fleet().add())).limit(4).toList();
    ScriptedMember sound = awaitingOutsider(run().fleet().add());
    partition(wrong, List.of(n1, sound));
    wrong.forEach(ScriptedMember::join);
    pass(POLL);

    sound.join();

    await(viewIs(List.of(n1, sound)), PROBING);
    heal(wrong, List.of(n1, sound));
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_node_that_joined_alone_gives_way_after_each_maintenance_stop() {
    ScriptedMember n1 = probingMembers(1).get(0);
    ScriptedMember wrong = keptOutBy(n1);
    List<ScriptedMember> sound = List.of(n1, awaitingOutsider(run().fleet().add()));
    partitionOneWay(sound, List.of(wrong));
    if (oneOf(false, true)) {
      partitionOneWay(List.of(wrong), sound);
    }
    sound.get(1).join();
    await(viewIs(sound), PROBING);
    wrong.request(WorkKind.SERVICE, "x");

    Duration uptime = oneOf(Duration.ZERO, PROBING);
    for (int stop = 0; stop < 2; stop++) {
      sound.forEach(ScriptedMember::leave);
      await(wrong.isPrimary().and(wrong.works("x")), LAPSE.plus(RECOVERY));
      sound = sound.stream().map(member -> awaitingOutsider(run().fleet().replace(member.machine()))).toList();
      sound.forEach(ScriptedMember::join);

      await(viewIs(sound).and(primaryAmong(sound)).and(wrong.isIdle()), PATIENCE.plus(PROBING).plus(PROBING));
      await(reports(wrong, Code.JOIN_WAITING, wrong + ":7000"));
      pass(uptime);
    }
    heal(sound, List.of(wrong));
    await(wrong.isInView(), PROBING);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_node_gives_way_also_if_the_last_member_left_before_its_check_had_failed() {
    ScriptedMember n1 = probingMembers(1).get(0);
    ScriptedMember wrong = awaitingOutsider(run().fleet().add());
    partitionOneWay(List.of(n1), List.of(wrong));
    wrong.join();
    pass(LEASE.minus(SOON));
    n1.leave();
    await(wrong.isPrimary(), PROBING);

    List<ScriptedMember> sound = twoJoinersThatCannotReach(wrong);

    await(viewIs(sound).and(primaryAmong(sound)), PATIENCE.plus(PROBING).plus(PROBING));
    heal(sound, List.of(wrong));
  }

  @Checks({UNREACHABLE_NODE_STAYS_OUT, MINORITY_IS_REPORTED})
  void a_node_that_joined_alone_does_not_give_way_to_a_single_node() {
    // With this timeout, the record of a crashed joiner outlasts the wait of its replacement.
    MembershipConfig config = MembershipConfig.DEFAULT.withFailureTimeout(PATIENCE.multipliedBy(2));
    Supplier<ScriptedMember> outsiders = () -> awaitingOutsider(run().fleet().add(config, MemberSettings.of(config)));
    ScriptedMember n1 = probingMembers(1).get(0);
    ScriptedMember first = outsiders.get();
    partitionOneWay(List.of(n1), List.of(first));
    first.join();
    pass(LEASE.minus(SOON));
    n1.leave();
    await(first.isPrimary(), PROBING);
    ScriptedMember second = outsiders.get();
    ScriptedMember replacement = outsiders.get();
    partition(List.of(first), List.of(second, replacement));

    second.join();

    keep(first.isPrimary(), PATIENCE.plus(PROBING));
    expect(reports(first, Code.PEERS_UNREACHABLE, "cannot join: " + second, first + ":7000"));
    either(second::leave, second::crash);
    replacement.join();
    keep(first.isPrimary(), LAPSE.plus(RECOVERY));
    heal(List.of(first), List.of(replacement));
    await(viewIs(List.of(first, replacement)).and(noMinorityAmong(List.of(first))), PROBING);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void unreachable_nodes_do_not_take_turns() {
    ScriptedMember first = joinedAloneAfterFailedCheck();
    ScriptedMember second = awaitingOutsider(run().fleet().add());
    ScriptedMember third = awaitingOutsider(run().fleet().add());
    partition(List.of(first), List.of(second, third));
    partition(List.of(second), List.of(third));

    second.join();
    third.join();

    await(reports(first, Code.JOIN_WAITING, "It has left"), PATIENCE.plus(PROBING));
    await(first.isPrimary(), FAILURE_TIMEOUT.plus(PROBING));
    keep(first.isPrimary().and(viewIs(List.of(first))), LAPSE.plus(RECOVERY));
    expect(reports(first, Code.PEERS_UNREACHABLE, "cannot join: " + second + " " + third, first + ":7000"));
    heal(List.of(first, second), List.of(third));
    heal(List.of(first), List.of(second));
    await(viewIs(List.of(first, second, third)).and(noMinorityAmong(List.of(first))), PROBING);
  }

  @Checks(MINORITY_IS_REPORTED)
  void an_unreachable_first_node_stays_and_names_the_nodes_that_it_keeps_out() {
    run().fleet().network().enableProbes();
    ScriptedMember first = joined(awaitingOutsider(run().fleet().add()));
    Duration beforeJoin = now();

    List<ScriptedMember> sound = twoJoinersThatCannotReach(first);

    awaitAt(reports(first, Code.PEERS_UNREACHABLE, "cannot join: " + sound.get(0), first + ":7000"),
        beforeJoin.plus(PATIENCE), PROBING);
    keep(first.isPrimary(), LEASE);
    either(() -> sound.forEach(ScriptedMember::leave), () -> sound.forEach(ScriptedMember::crash));
    await(noMinorityAmong(List.of(first)), RECOVERY);
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_node_that_gives_way_follows_a_later_request_to_join_or_to_leave() {
    ScriptedMember wrong = joinedAloneAfterFailedCheck();
    // The blocked stop prolongs the leave. It is a service, so that the listener's thread can still complete futures.
    wrong.take(WorkKind.SERVICE, "x");
    wrong.block("stop x");
    List<ScriptedMember> sound = twoJoinersThatCannotReach(wrong);
    await(reports(wrong, Code.PEERS_UNREACHABLE, sound.get(0) + " " + sound.get(1)), PATIENCE.plus(PROBING));

    either(() -> {
      Call<?> join = wrong.join();
      keep(not(join.isDone()), DETECTION);
      wrong.unblock("stop x");
      await(primaryAmong(sound), RECOVERY);
      heal(sound, List.of(wrong));
      await(join.isDone().and(viewIs(List.of(wrong, sound.get(0), sound.get(1)))), RECOVERY);
    }, () -> {
      either(wrong::leave, wrong::evict);
      pass(PROBING);
      wrong.unblock("stop x");
      await(primaryAmong(sound), RECOVERY);
      keep(wrong.isStoredAs(NodeState.LEFT), FAILURE_TIMEOUT.plus(PROBING));
    });
  }

  private ScriptedMember joinedAloneAfterFailedCheck() {
    ScriptedMember n1 = probingMembers(1).get(0);
    ScriptedMember wrong = keptOutBy(n1);
    n1.leave();
    await(wrong.isPrimary(), LAPSE.plus(RECOVERY));
    return wrong;
  }

  private List<ScriptedMember> twoJoinersThatCannotReach(ScriptedMember member) {
    List<ScriptedMember> joiners = Stream.generate(() -> awaitingOutsider(run().fleet().add())).limit(2).toList();
    partitionOneWay(joiners, List.of(member));
    joiners.forEach(ScriptedMember::join);
    return joiners;
  }

  private ScriptedMember keptOutBy(ScriptedMember peer) {
    ScriptedMember wrong = awaitingOutsider(run().fleet().add());
    partitionOneWay(List.of(peer), List.of(wrong));
    wrong.join();
    pass(LEASE.multipliedBy(2).plus(POLL));
    return wrong;
  }

  private ScriptedMember awaitingOutsider(FleetMember machine) {
    return run().start(machine, WorkKind.WORKER, builder -> {});
  }

  private ScriptedMember outsiderThatDoesNotAwaitProbes() {
    return run().start(run().fleet().add(), WorkKind.WORKER, builder -> builder.joinAwaitsProbes(false));
  }

  private static Condition reports(ScriptedMember member, Code code, String... parts) {
    return new Condition(member + " reports " + code + " with " + List.of(parts),
        () -> member.api().health().complaints().stream()
            .anyMatch(issue -> issue.code() == code && Stream.of(parts).allMatch(issue.text()::contains)));
  }

  private static Condition noMinorityAmong(List<ScriptedMember> members) {
    return new Condition("none of " + members + " reports " + Code.PEERS_UNREACHABLE,
        () -> members.stream().noneMatch(member -> member.api().health().complainsOf(Code.PEERS_UNREACHABLE)));
  }
}
