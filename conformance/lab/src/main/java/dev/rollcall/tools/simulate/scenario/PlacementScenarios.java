package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.ACTORS_FAIL_OVER;
import static dev.rollcall.tools.history.Guarantee.EPOCHS_RISE;
import static dev.rollcall.tools.history.Guarantee.PLACEMENT_FOLLOWS_STRATEGY;
import static dev.rollcall.tools.history.Guarantee.SETTINGS_TAKE_EFFECT;
import static dev.rollcall.tools.history.Guarantee.SIZE_CHANGES_NOTHING;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Complaint;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.simulate.cluster.Fleet;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes the placement and migration of actors beyond each batch size, and through each of their settings. */
final class PlacementScenarios extends ClusterScript {
  /** Actors are moved in batches of 100, forgotten in batches of 250, and placed and started in batches of 500. */
  private static final int MANY = 520;
  /** The longest time between two rounds of rebalancing. */
  private static final Duration REBALANCING_ROUND = LEASE.multipliedBy(6);

  @Checks(ACTORS_FAIL_OVER)
  void an_observer_locates_an_actor_before_and_after_its_failover() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    ClusterObserver observer = n1.openObserver();
    Supplier<Optional<NodeId>> host = () -> observer.locate(ActorId.of("x")).map(found -> found.host().node());
    n2.take("x");
    // A lookup may block, so it cannot be part of a condition.
    Optional<NodeId> before = host.get();
    expect(equal("the located host", () -> before, Optional.of(n2.node())));

    n2.crash();
    await(n1.works("x"), RECOVERY);

    Optional<NodeId> after = host.get();
    expect(equal("the located host", () -> after, Optional.of(n1.node())));
  }

  @Checks(ACTORS_FAIL_OVER)
  void the_actor_of_a_crashed_process_moves_although_its_node_has_rejoined() {
    ScriptedMember n1 = member();
    String actor = oneOf("x", "x".repeat(SizeScenarios.MAX_ID_LENGTH));
    n1.take(actor);

    n1.crash();

    awaitAt(secondProcessOf(n1).works(actor), now().plus(LEASE), DETECTION);
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void many_actors_are_spread_over_the_remaining_hosts() {
    ScriptedMember n1 = host(builder -> {});
    either(() -> place(n1, MANY), () -> actors(MANY).forEach(n1.api().actors()::activate));
    await(runs(n1, MANY));
    ScriptedMember n2 = host(builder -> {});
    ScriptedMember n3 = host(builder -> {});

    either(n1::leave, () -> crashAndAwaitFailure(n1));

    await(runs(n2, MANY / 2).and(runs(n3, MANY / 2)));
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void many_required_actors_are_placed_and_placed_again() {
    List<ActorId> required = actors(MANY);
    ScriptedMember n1 = host(builder -> builder.requiredActors(required));
    await(runs(n1, MANY), LEASE);

    for (ActorId actor : List.of(required.get(0), required.get(MANY - 1))) {
      await(n1.call("deactivate(" + actor + ")", api -> api.actors().deactivate(actor)).succeeds());
      await(runs(n1, MANY), LEASE.multipliedBy(3));
    }
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void an_actor_moves_in_a_large_cluster() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    n2.take("x");
    addCrashedNodes(SizeScenarios.MANY_NODES);

    n2.crash();

    await(n1.works("x"),
        ScenarioRun.SETTINGS.recoveryBound(MembershipConfig.DEFAULT, SizeScenarios.MANY_NODES + 1, roundTrips(1)));
  }

  @Checks({SETTINGS_TAKE_EFFECT, EPOCHS_RISE})
  void many_inactive_actors_are_forgotten_after_their_retention() {
    Duration retention = Duration.ofSeconds(40);
    ScriptedMember n1 = host(builder -> builder.settings(ScenarioRun.SETTINGS.withForgetAfter(retention)));
    place(n1, MANY);
    await(runs(n1, MANY));
    Fleet fleet = run().fleet();
    Supplier<Integer> records = () -> new Placements(fleet.store().snapshot(), fleet.keys()).all().size();
    Duration deactivated = now();

    actors(MANY).forEach(n1.api().actors()::deactivate);
    await(runs(n1, 0));

    awaitAt(not(equal("the number of records", records, MANY)), deactivated.plus(retention), retention.dividedBy(4));
    await(equal("the number of records", records, 0), retention.dividedBy(8).plus(SOON));
    await(n1.call("activate(actor-000)", api -> api.actors().activate(ActorId.of("actor-000"))).returns(2L));
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_batch_of_declined_actors_does_not_block_those_behind_it() {
    Set<ActorId> declined = new HashSet<>();
    boolean throwsException = oneOf(false, true);
    PlacementStrategy selective = (candidates, loads) -> {
      Map<ActorId, NodeId> chosen = new TreeMap<>(new LeastLoaded().choose(candidates, loads));
      if (chosen.keySet().removeAll(declined) && throwsException) {
        throw new IllegalStateException("declined by the scenario");
      }
      return chosen;
    };
    ScriptedMember n1 = host(builder -> builder.placement(selective));
    place(n1, 130);
    await(runs(n1, 130));
    ScriptedMember n2 = host(builder -> builder.placement(selective));
    declined.addAll(actors(120));

    either(() -> await(n1.leave().succeeds(), LEASE), () -> crashAndAwaitFailure(n1));

    await(runs(n2, 10), LEASE);
    keep(runs(n2, 10), POLL);
    declined.clear();
    await(runs(n2, 130), LEASE);
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_host_gets_no_more_actors_than_its_limit() {
    Consumer<MemberBuilder> limited = builder -> builder.placement(new LeastLoaded(3));
    ScriptedMember n1 = host(limited);
    ScriptedMember n2 = host(limited);
    List<ActorId> actors = actors(12);
    actors.subList(0, 6).forEach(n1.api().actors()::place);
    actors.subList(6, 12).forEach(n2.api().actors()::place);
    pass(SOON);
    expect(runs(n1, 3).and(runs(n2, 3)));

    either(n2::leave, () -> crashAndAwaitFailure(n2));

    keep(runs(n1, 3), LEASE);
    await(runs(host(limited), 3), LEASE);
  }

  /** Exploration puts only two steps into a transaction. Here, the limit is reached in the middle of many. */
  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_large_group_of_placements_that_was_planned_on_a_stale_load_stops_at_the_limit() {
    PlacementStrategy limited = new LeastLoaded(20);
    ScriptedMember n1 = host(builder -> builder.placement(limited));
    ScriptedMember gateway = host(builder -> builder.placement(limited).hostsActors(false));
    List<ActorId> actors = actors(25);

    actors.subList(0, 5).forEach(n1.api().actors()::place);
    passRoundTrips(oneOf(0, 1, 2, 3));
    actors.subList(5, 25).forEach(gateway.api().actors()::place);

    await(runs(n1, 20));
    keep(runs(n1, 20), SOON);
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void tags_decide_the_share_of_each_host() {
    PlacementStrategy strategy = oneOf(LeastLoaded.byCapacity("cores"), LeastLoaded.acrossZones("rack"));
    ScriptedMember n1 = host(builder -> builder.placement(strategy).tag("cores", "8").tag("rack", "a"));
    ScriptedMember n2 = host(builder -> builder.placement(strategy).tag("cores", "4").tag("rack", "b"));
    ScriptedMember n3 = host(builder -> builder.placement(strategy).tag("cores", "4").tag("rack", "b"));

    place(n1, 24);

    await(runs(n1, 12).and(runs(n2, 6)).and(runs(n3, 6)));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void a_member_that_hosts_no_actors_gets_none() {
    ScriptedMember gateway = host(builder -> builder.hostsActors(false));
    ScriptedMember n2 = host(builder -> {});
    place(gateway, 4);
    await(runs(n2, 4));

    either(n2::leave, () -> crashAndAwaitFailure(n2));

    keep(runs(gateway, 0), LEASE);
    await(runs(host(builder -> {}), 4), LEASE);
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void rebalancing_waits_for_two_leases_and_then_evens_the_load() {
    ScriptedMember n1 = host(builder -> builder.rebalance(true));
    place(n1, 40);
    pass(LEASE.multipliedBy(3));
    Duration beforeJoin = now();

    ScriptedMember n2 = host(builder -> builder.rebalance(true));

    awaitAt(not(runs(n2, 0)), beforeJoin.plus(LEASE.multipliedBy(2)), LEASE.plus(SOON));
    pass(Duration.ofMinutes(1));
    int moved = n2.api().actors().count();
    expect(new Condition("the " + moved + " actors of n2 are half, within 10 %", () -> Math.abs(moved - 20) <= 2));
    keep(runs(n1, 40 - moved).and(runs(n2, moved)), LEASE.multipliedBy(2));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void rebalancing_pauses_while_a_host_has_another_strategy() {
    ScriptedMember n1 = host(builder -> builder.rebalance(true));
    place(n1, 8);
    await(runs(n1, 8));
    ScriptedMember canary = host(builder -> builder.rebalance(true).placement(LeastLoaded.acrossZones("zone")));
    ScriptedMember n3 = host(builder -> builder.rebalance(true));
    keep(runs(n1, 8), LEASE.multipliedBy(4));

    canary.leave();

    await(not(runs(n3, 0)), LEASE.multipliedBy(4));
  }

  @Checks(SETTINGS_TAKE_EFFECT)
  void actors_stay_if_they_were_activated_here_or_rebalancing_is_off() {
    boolean rebalances = oneOf(true, false);
    ScriptedMember n1 = host(builder -> builder.rebalance(rebalances));
    actors(8).forEach(rebalances ? n1.api().actors()::activate : n1.api().actors()::place);
    await(runs(n1, 8));

    host(builder -> builder.rebalance(true));

    keep(runs(n1, 8), LEASE.multipliedBy(6));
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_host_on_which_two_actors_fail_gets_no_others_for_a_lease() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = member();
    Condition isEjected = n2.isFailingHost();
    for (String actor : List.of("x", "y")) {
      keep(not(isEjected), DETECTION);
      n2.throwIn("start " + actor);
      n2.activate(actor);
      await(n1.works(actor), LEASE);
    }
    await(isEjected, LEASE);
    pass(LEASE.minus(POLL));

    n1.place("during");
    await(n1.works("during"));
    pass(POLL.plus(DETECTION));
    n1.place("trial");

    await(n2.works("trial").and(not(isEjected)), LEASE);
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void an_actor_that_keeps_failing_is_restarted_with_exponential_backoff() {
    AtomicInteger starts = new AtomicInteger();
    ScriptedMember n1 = member(WorkKind.WORKER, builder -> builder.actorFactory((actor, fence) -> {
      starts.incrementAndGet();
      throw new IllegalStateException("thrown by the scenario");
    }));

    place(n1, 1);

    await(equal("the number of starts", starts::get, 3), LEASE.multipliedBy(2));
    pass(Duration.ofMinutes(5));
    expect(new Condition("the " + starts + " starts are 6 to 10", () -> starts.get() >= 6 && starts.get() <= 10));
    // The delay stops growing at five minutes, to which jitter adds up to half.
    for (int i = 0; i < 4; i++) {
      await(equal("the number of starts", starts::get, starts.get() + 1), Duration.ofMinutes(8));
    }
  }

  @Checks(SIZE_CHANGES_NOTHING)
  void a_member_leaves_many_required_actors_to_the_one_that_has_claimed_them_until_that_stalls() {
    ScriptedMember n1 = host(builder -> {});
    Consumer<MemberBuilder> gateway = builder -> builder.hostsActors(false).requiredActors(actors(MANY));
    ScriptedMember claimant = run().startWithoutFactory(gateway);
    claimant.cutAtCommitOf(
        new Condition("a claim is stored", () -> !Kinds.REQUIRED.byNode(run().registry()).isEmpty()));
    joined(claimant);

    Duration beforeJoin = now();
    host(gateway);

    awaitAt(not(runs(n1, 0)), beforeJoin.plus(POLL.multipliedBy(2)), SOON);
    await(runs(n1, MANY));
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_strategy_that_always_throws_is_reported_and_is_not_asked_about_each_actor() {
    AtomicBoolean isDown = new AtomicBoolean(true);
    AtomicInteger calls = new AtomicInteger();
    ScriptedMember n1 = host(builder -> builder.placement((candidates, loads) -> {
      calls.incrementAndGet();
      if (isDown.get()) {
        throw new IllegalStateException("thrown by the scenario");
      }
      return new LeastLoaded().choose(candidates, loads);
    }));
    ScriptedMember n2 = host(builder -> {});
    actors(60).forEach(n2.api().actors()::activate);
    await(runs(n2, 60));
    Condition isReported = new Condition("n1 reports PLACEMENT_FAILED",
        () -> n1.api().health().complainsOf(Complaint.Code.PLACEMENT_FAILED));

    n1.application().strategyMayThrow(IllegalStateException.class::isInstance);
    await(n1.place("x").fails(IllegalStateException.class));
    crashAndAwaitFailure(n2);
    await(isReported);
    keep(isReported.and(new Condition("there are fewer calls than actors", () -> calls.get() < 60)), LEASE);

    isDown.set(false);
    await(runs(n1, 60).and(not(isReported)), LEASE);
  }

  /** One of 24 actors is less than a fifth of any sample, so only the search of all actors moves it. */
  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void rebalancing_finds_the_only_actor_that_the_strategy_wants_elsewhere() {
    ActorId misplaced = actors(24).get(oneOf(0, 23));
    PlacementStrategy pinning = AwkwardStrategies.forEachActor(
        (candidate, loads) -> candidate.actor().equals(misplaced) ? loads.lastKey() : loads.firstKey());
    ScriptedMember n1 = host(builder -> builder.placement(pinning).rebalance(true));
    place(n1, 24);

    ScriptedMember n2 = host(builder -> builder.placement(pinning).rebalance(true));

    await(new Condition("n2 runs " + misplaced, () -> n2.api().actors().runs(misplaced)),
        LEASE.multipliedBy(3).plus(SOON));
    keep(runs(n1, 23).and(runs(n2, 1)), REBALANCING_ROUND);
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_healthy_cluster_comes_to_rest_under_an_awkward_strategy() {
    comesToRestUnder(oneOf(AwkwardStrategies.NEXT_HOST, AwkwardStrategies.FULLEST_OTHER_HOST,
        AwkwardStrategies.BY_PARITY_OF_LOAD));
  }

  @Checks(PLACEMENT_FOLLOWS_STRATEGY)
  void a_healthy_cluster_comes_to_rest_under_an_arbitrary_deterministic_strategy() {
    comesToRestUnder(AwkwardStrategies.arbitrary(run().seed(), oneOf(AwkwardStrategies.Input.values())));
  }

  /** Expects a bounded number of moves, and then two rounds of rebalancing without any. */
  private void comesToRestUnder(PlacementStrategy strategy) {
    int count = 10;
    List<ScriptedMember> hosts =
        Stream.generate(() -> host(builder -> builder.placement(strategy).rebalance(true))).limit(3).toList();
    // The strategy may decline actors, so a gateway with the default one places them.
    ScriptedMember gateway = host(builder -> builder.hostsActors(false));
    place(gateway, count);
    await(gateway.close().succeeds());
    // Each host sends an actor away three times for an overload, and once to each other host after a search.
    int maxMoves = hosts.size() * (3 + hosts.size() - 1);

    List<Long> before;
    do {
      before = epochs();
      pass(REBALANCING_ROUND.multipliedBy(2));
      long moves = Collections.max(epochs()) - 1;
      expect(new Condition("the " + moves + " moves of an actor are at most " + maxMoves, () -> moves <= maxMoves));
    } while (!epochs().equals(before));

    await(equal("the number of running actors",
        () -> hosts.stream().mapToInt(host -> host.api().actors().count()).sum(), count));
  }

  /** Returns the epoch of each actor, which rises by one with each move. */
  private List<Long> epochs() {
    Fleet fleet = run().fleet();
    return new Placements(fleet.store().snapshot(), fleet.keys()).all().values().stream().map(PlacementRecord::epoch)
        .toList();
  }

  /** Starts a member whose actors are only counted. The history would take quadratic time for so many. */
  private ScriptedMember host(Consumer<MemberBuilder> options) {
    return joined(run().startWithoutFactory(options));
  }

  private void crashAndAwaitFailure(ScriptedMember member) {
    member.crash();
    await(not(member.isInView()), RECOVERY);
  }

  private void place(ScriptedMember member, int count) {
    await(member.call("place() for " + TextLayout.count(count, "actor"), api -> CompletableFuture.allOf(
        actors(count).stream().map(api.actors()::place).toArray(CompletableFuture<?>[]::new))).succeeds());
  }

  private static List<ActorId> actors(int count) {
    return IntStream.range(0, count).mapToObj(i -> ActorId.of(String.format(Locale.ROOT, "actor-%03d", i))).toList();
  }

  private static Condition runs(ScriptedMember member, int count) {
    return equal("the number of actors at " + member, member.api().actors()::count, count);
  }
}
