package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.SIZE_CHANGES_NOTHING;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.List;

/** Takes membership beyond each size at which its code changes path: of clusters, logs, names and numbers. */
final class SizeScenarios extends ClusterScript {
  /** Members read, monitor and campaign differently above 8, 16, 64, 100 and 128 nodes. */
  static final int MANY_NODES = 130;
  static final int MAX_ID_LENGTH = 128;

  @Checks(SIZE_CHANGES_NOTHING)
  void the_survivor_of_a_large_cluster_becomes_primary_and_fails_all_others() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    pass(FAILURE_TIMEOUT.plus(PROBING)); // The members now monitor only their successors.
    addCrashedNodes(MANY_NODES);
    await(n2.saw("joined crashed-" + (MANY_NODES - 1)), LEASE);

    n1.crash();

    await(n2.isPrimary().and(viewIs(List.of(n2))),
        ScenarioRun.SETTINGS.recoveryBound(MembershipConfig.DEFAULT, MANY_NODES + 1, roundTrips(1)));
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void a_candidate_behind_many_others_is_elected_within_a_few_seconds() {
    ScriptedMember n1 = member();
    addCrashedNodes(MANY_NODES);
    ScriptedMember n2 = member();

    n1.resign();

    await(n2.isPrimary(), SOON.multipliedBy(2));
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void a_member_catches_up_with_more_changes_than_the_store_keeps() {
    ScriptedMember n1 = member();
    int joins = 20; // Above 16, their records are read as a range.

    addCrashedNodes(joins);
    joinAndLeave(ChangeLog.MAX_ENTRIES / 2);

    await(equal("the size of n1's view", () -> n1.api().view().size(), joins + 1), LEASE);
    expect(equal("the length of the change log",
        () -> run().fleet().store().snapshot().getRange(run().fleet().keys().changes()).size(), ChangeLog.MAX_ENTRIES));
    member();
    await(n1.saw("joined crashed-" + (joins - 1), "joined n2"), LEASE);
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void the_longest_ids_addresses_and_tags_survive_a_failover() {
    String longest = "orders-0.Zone_a:".repeat(MAX_ID_LENGTH / 16);
    String address = "pod.".repeat(62) + "local:7000";
    String tag = "\u00e9".repeat(350);
    ScriptedMember first = memberNamed(longest.substring(0, MAX_ID_LENGTH - 1), address, tag);
    ScriptedMember second = memberNamed(longest, address, tag);
    await(new Condition("the first member has the address and the tag of the second", () -> first.api()
        .details(second.node()).filter(seen -> seen.address().equals(address))
        .filter(seen -> tag.equals(seen.tags().values().get("note"))).isPresent()));

    first.crash();

    await(second.isPrimary().and(viewIs(List.of(second))), RECOVERY);
  }

  private ScriptedMember memberNamed(String id, String address, String tag) {
    FleetMember machine = run().fleet().add(NodeId.of(id), MembershipConfig.DEFAULT, ScenarioRun.SETTINGS);
    return joined(run().start(machine, WorkKind.WORKER, builder -> builder.address(address).tag("note", tag)));
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void views_terms_incarnations_and_epochs_outgrow_each_width() {
    long limit = 1L << oneOf(7, 8, 16, 31, 32, 53);
    run().countFrom(limit - 2);
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    ScriptedMember n3 = member();
    await(n1.activate("x").returns(limit - 1));

    n1.crash();
    await(n3.leave().succeeds());

    await(n2.isPrimary().and(n2.works("x")), RECOVERY);
    expect(termIs(limit).and(viewNumberIs(limit + 3)).and(passes(n2.api().fence().orElseThrow())));
    expect(equal("the incarnation of n2", () -> n2.api().view().incarnation(n2.node()), limit));
    expect(equal("the epoch of x", () -> n2.api().actors().running().get(ActorId.of("x")), limit));
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void a_heartbeat_counter_outgrows_a_byte() {
    ScriptedMember n1 = member(ScenarioRun.SETTINGS.withHeartbeatInterval(Duration.ofMillis(100)));
    ScriptedMember n2 = member();
    await(new Condition("n1 has sent 300 heartbeats", () -> n1.process().state().heartbeat() > 300),
        Duration.ofMinutes(1));
    expect(termIs(1));

    n1.crash();

    await(n2.isPrimary(), FAILOVER);
  }
}
