package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.RETRIES_BACK_OFF;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.FAIL_READS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.UNKNOWN_COMMITTED;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import dev.rollcall.tools.simulate.cluster.UnreadableKeys;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Lets a fault of one kind of key last, while many names need those keys. A rule of every run judges the load. */
final class RetryScenarios extends ClusterScript {
  private static final int NAMES = 50;
  /** Long enough for the first attempts, and then for the window of the rule. */
  private static final Duration LASTING = LEASE.multipliedBy(4);

  @Checks(RETRIES_BACK_OFF)
  void fifty_locks_or_elections_share_their_retries() {
    WorkKind kind = oneOf(LOCK, LEADER);
    List<String> names = names("name", NAMES);
    ScriptedMember n1 = member(kind);
    n1.inject(FAIL_READS, oneOf("elections/waiters", "elections/actors"));

    names.forEach(n1::request);
    keep(not(n1.works(names.get(0))), LASTING);

    n1.heal();
    await(allWork(n1, names), LEASE);
  }

  @Checks(RETRIES_BACK_OFF)
  void fifty_required_actors_share_their_retries() {
    List<String> shards = names("shard", NAMES);
    ScriptedMember n1 = run().start(run().fleet().add(), WORKER, requiring(shards));
    n1.inject(FAIL_READS, oneOf("actors", "hosts"));

    joined(n1);
    keep(not(n1.works(shards.get(0))), LASTING);

    n1.heal();
    await(allWork(n1, shards), LEASE);
  }

  @Checks(RETRIES_BACK_OFF)
  void a_candidate_for_primary_backs_off_while_its_commits_conflict() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    n2.machine().storeFaults().target(InjectedFault.CONFLICT_COMMITS, Integer.MAX_VALUE,
        run().fleet().keys().primary(), () -> true);

    await(n1.leave().succeeds());
    keep(not(n2.isPrimary()), LASTING);

    n2.heal();
    await(n2.isPrimary(), POLL.plus(MOMENT));
  }

  @Checks(RETRIES_BACK_OFF)
  void a_waiter_seldom_checks_the_holders_that_its_outdated_view_lacks() {
    ScriptedMember n1 = member(LOCK);
    n1.inject(FAIL_READS, "view_number");
    List<String> locks = names("lock", 4);
    locks.forEach(lock -> member(LOCK).take(lock));

    locks.forEach(n1::request);

    keep(not(n1.works(locks.get(0))), LEASE);
    n1.heal();
  }

  /** One vote is not enough, so the dead nodes stay in the quorum set of the survivor. */
  @Checks(RETRIES_BACK_OFF)
  void the_retries_of_a_member_without_a_quorum_do_not_grow_with_the_dead_nodes() {
    List<ScriptedMember> all = members(9, MembershipConfig.DEFAULT.withVotes(2));
    all.get(0).inject(FAIL_READS, "elections/waiters");

    all.subList(1, all.size()).forEach(ScriptedMember::cut);
    keep(all.get(0).hasLease(), LASTING);

    all.forEach(ScriptedMember::heal);
    await(primaryAmong(all), RECOVERY);
  }

  /** A failed read brings a heartbeat forward. Its unknown outcome is an outage, whose end resets all retries. */
  @Checks(RETRIES_BACK_OFF)
  void unknown_outcomes_do_not_restart_the_retries_of_unreadable_keys_without_end() {
    ScriptedMember n1 = member();
    n1.inject(FAIL_READS, oneOf("evictions", "elections/waiters"));
    n1.campaign("election");

    n1.inject(UNKNOWN_COMMITTED);

    keep(n1.hasLease(), LASTING);
  }

  @Checks(value = RETRIES_BACK_OFF, isQuick = false)
  void no_unreadable_kind_of_key_causes_a_flood_when_the_holder_of_many_names_crashes() {
    String kind = oneOf(List.copyOf(UnreadableKeys.KINDS.keySet()));
    List<String> elections = names("election", NAMES / 3);
    List<String> locks = names("lock", NAMES / 3);
    List<String> shards = names("shard", NAMES / 3);
    ScriptedMember n1 = member(WORKER, requiring(shards));
    ScriptedMember n2 = member(WORKER, requiring(shards));
    for (ScriptedMember member : List.of(n1, n2)) {
      elections.forEach(name -> member.request(LEADER, name));
      locks.forEach(name -> member.request(LOCK, name));
      await(allWork(n1, elections).and(allWork(n1, locks)), LEASE);
    }
    pass(LEASE);

    n2.inject(FAIL_READS, kind);
    n1.crash();
    pass(RECOVERY.plus(LASTING));

    n2.heal();
    await(allWork(n2, elections).and(allWork(n2, locks)).and(allWork(n2, shards)), RECOVERY);
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  private static Consumer<MemberBuilder> requiring(List<String> actors) {
    return builder -> builder.requiredActors(actors.stream().map(ActorId::of).toList());
  }

  private static Condition allWork(ScriptedMember member, List<String> names) {
    return new Condition(member + " works on " + names.get(0) + " to " + names.getLast(),
        () -> names.stream().allMatch(name -> member.works(name).holds()));
  }
}
