package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.LEASE;
import static dev.rollcall.tools.simulate.cluster.Fleets.roundTrips;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeUntil;
import static dev.rollcall.tools.simulate.members.MeasuredHost.living;
import static dev.rollcall.tools.simulate.members.MeasuredHost.stepsOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.FaultyStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each operation's number of sequential store round trips against its budget and against the manual. */
class RoundTripsTest {
  private static final Path PAGE = Path.of("../../docs/performance.md");
  /** The round trip is short, so that a measured operation rarely overlaps a heartbeat. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(1);

  private final Fleet fleet = Fleets.distant(ROUND_TRIP, 1);
  private List<MeasuredHost> hosts;

  @AfterEach
  void end() {
    fleet.shutDown();
  }

  /** The budget is the most that a future change may raise the manual's figure to. */
  private static void assertWithinBudget(String operation, double measured, int budget) throws IOException {
    List<Long> row = Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("| " + operation + " |"))
        .flatMap(line -> Stream.of(line.split("\\|")).skip(2)).map(cell -> Long.parseLong(cell.replaceAll("\\D", "")))
        .toList();
    assertThat(row).as("the manual's figure for " + operation).hasSize(1);
    assertThat(row.get(0)).as("the manual's figure for " + operation).isLessThanOrEqualTo((long) budget);
    assertThat(Math.round(measured)).as(operation).isLessThanOrEqualTo(row.get(0));
  }

  private void start(int members) {
    hosts = MeasuredHost.join(fleet, members);
  }

  private long transactions() {
    return fleet.members().stream().mapToLong(member -> member.store().transactions()).sum();
  }

  private Duration waited() {
    return fleet.members().stream().map(member -> member.store().waited()).reduce(Duration.ZERO, Duration::plus);
  }

  private double await(CompletableFuture<?> request) {
    Duration took = timeUntil(fleet, request::isDone);
    request.join();
    fleet.time().pass(ROUND_TRIP.multipliedBy(20));
    return roundTrips(fleet, took);
  }

  private double longest(Predicate<String> outcomes) {
    return hosts.stream().flatMap(host -> host.steps.stream()).filter(step -> outcomes.test(step.outcome()))
        .mapToDouble(step -> roundTrips(fleet, step.took())).max().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 20})
  void a_heartbeat_takes_two_round_trips_and_so_does_a_poll(int members) throws IOException {
    start(members);
    hosts.forEach(leader -> await(leader.api.election("of-" + leader.machine.node()).campaign()));
    hosts.forEach(leader -> hosts
        .forEach(candidate -> candidate.api.election("of-" + leader.machine.node()).campaign()));
    await(hosts.get(0).api.actors().place(ActorId.of("a")));
    fleet.time().pass(LEASE);
    hosts.forEach(host -> host.steps.clear());
    long transactions = transactions();
    Duration waited = waited();

    fleet.time().pass(LEASE.multipliedBy(2));

    assertWithinBudget("a heartbeat, with any number of members and elections",
        longest("SendHeartbeat performed"::equals), 3);
    assertThat(transactions() - transactions).isBetween(16L * members, 17L * members);
    // The average is not exactly two round trips, because the actor's host also checks whether to rebalance.
    assertThat(roundTrips(fleet, waited().minus(waited)) / (transactions() - transactions))
        .isBetween(1.95, 2.05);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void every_protocol_step_takes_at_most_three_round_trips(boolean hasJournal) throws IOException {
    if (hasJournal) {
      fleet.keepJournal();
    }
    hosts = MeasuredHost.join(fleet, 5, builder -> builder.placement(new LeastLoaded(100)));
    await(hosts.get(1).api.actors().activate(ActorId.of("activated")));
    await(hosts.get(1).api.actors().deactivate(ActorId.of("activated")));
    for (int i = 0; i < hosts.size(); i++) {
      await(hosts.get(0).api.actors().place(ActorId.of("placed" + i)));
    }
    await(hosts.get(4).api.election("e").campaign());
    hosts.get(3).api.election("e").campaign();
    await(hosts.get(0).api.resign());
    await(hosts.get(2).api.leave());
    hosts.get(4).machine.crash();
    fleet.time().pass(LEASE.multipliedBy(3));

    assertThat(stepsOf(hosts).keySet()).containsAll(Stream.of("NodeJoin", "NodeJoinComplete", "NodeLeave",
        "NodeLeaveComplete", "SyncViews", "DetectFailure", "MarkNodeFailed", "ElectPrimary", "PrimaryResign",
        "ActivateActor", "DeactivateActor", "PlaceActor", "HandOverActors", "MigrateActors", "TakeDueActor")
        .map(action -> action + " performed").toList());
    assertWithinBudget("any other step on one name", longest(_ -> true), 3);
  }

  @Test
  void the_primary_role_is_handed_over_in_seven_round_trips() throws IOException {
    start(5);
    MeasuredHost primary = hosts.get(0);

    primary.api.leave();

    Duration took = timeUntil(fleet, () -> living(hosts).anyMatch(other -> other != primary && other.api.isPrimary()));
    assertWithinBudget("graceful handover of the primary role", roundTrips(fleet, took), 7);
  }

  /** Uses the median of five measurements, to exclude those that a concurrent heartbeat has slowed. */
  @Test
  void an_actor_starts_within_ten_round_trips_of_the_request_to_place_it() throws IOException {
    start(5);
    List<Duration> took = new ArrayList<>();

    for (int i = 0; i < 5; i++) {
      ActorId actor = ActorId.of("a" + i);
      hosts.get(1).api.actors().place(actor);
      took.add(timeUntil(fleet, () -> living(hosts).anyMatch(member -> member.open.contains(actor))));
      fleet.passUpTo(LEASE.dividedBy(4));
    }

    assertWithinBudget("from `place` until the actor's worker opens",
        roundTrips(fleet, took.stream().sorted().toList().get(2)), 10);
  }

  @Test
  @Tag("slow")
  void placing_ten_thousand_actors_takes_at_most_a_thousand_transactions() throws IOException {
    start(10);
    long before = transactions();

    for (int i = 0; i < 10_000; i++) {
      hosts.get(i % 10).api.actors().place(ActorId.of("a" + i));
    }

    timeUntil(fleet, () -> living(hosts).mapToInt(member -> member.open.size()).sum() == 10_000);
    assertWithinBudget("placing 10,000 actors on 10 members at once, in transactions",
        (double) (transactions() - before),
        1_000);
  }

  @Test
  void one_damaged_placement_record_delays_at_most_half_of_the_activations_in_a_batch() {
    start(3);
    Bytes damaged = fleet.keys().actors().placement(ActorId.of("a100"));
    fleet.store().run(transaction -> transaction.set(damaged, Bytes.utf8("?")));
    MeasuredHost member = hosts.get(0);

    IntStream.range(0, 400).forEach(i -> member.api.actors().activate(ActorId.of("a" + i)));

    assertThat(roundTrips(fleet, timeUntil(fleet, () -> member.open.size() >= 200))).isLessThan(10);
    timeUntil(fleet, () -> member.open.size() == 399);
  }

  @Test
  @Tag("slow")
  void two_thousand_elections_fail_over_within_a_span_of_fifty_round_trips_when_their_leader_crashes()
      throws IOException {
    start(5);
    List<String> names = IntStream.range(0, 2_000).mapToObj(i -> "e" + i).toList();
    for (MeasuredHost member : hosts) {
      names.forEach(name -> member.api.election(name).campaign());
      fleet.time().pass(LEASE.dividedBy(10));
    }
    assertThat(hosts.get(0).api.ledElections()).hasSameSizeAs(names);
    fleet.latency(new Latency(Duration.ofMillis(2), Duration.ZERO));
    IntSupplier led = () -> living(hosts).mapToInt(member -> member.elected).sum();

    hosts.get(0).machine.crash();

    timeUntil(fleet, () -> led.getAsInt() > 0);
    assertWithinBudget("from the first to the last of 2,000 elections that fail over, at 2 ms",
        roundTrips(fleet, timeUntil(fleet, () -> led.getAsInt() == names.size())), 50);
  }

  /**
   * Runs the operation five times and returns the median number of round trips, to exclude runs that a concurrent
   * heartbeat has slowed.
   */
  private double median(IntFunction<CompletableFuture<?>> operation) {
    return IntStream.range(0, 5).mapToDouble(i -> await(operation.apply(i))).sorted().toArray()[2];
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 20})
  void acquiring_a_free_lock_takes_two_round_trips_and_passing_a_lock_to_the_next_waiter_takes_seven(int members)
      throws IOException {
    start(members);
    List<CompletableFuture<ClusterLock.Held>> requests = new ArrayList<>();
    List<CompletableFuture<Long>> campaigns = new ArrayList<>();
    for (MeasuredHost member : hosts) {
      requests.add(member.api.lock("stock").acquireAsync());
      campaigns.add(member.api.election("reports").campaign());
      fleet.time().pass(LEASE.dividedBy(10));
    }

    assertWithinBudget("acquiring a free lock",
        median(i -> hosts.get(0).api.lock("free").acquireAsync().thenAccept(ClusterLock.Held::close)), 2);
    assertWithinBudget("handover of a lock, from `close()` to the next holder", median(i -> {
      requests.get(i).join().close();
      return requests.get(i + 1);
    }), 7);
    assertWithinBudget("handover of an election, from `resign()` to the next leader", median(i -> {
      hosts.get(i).api.election("reports").resign();
      return campaigns.get(i + 1);
    }), 7);
  }

  @Test
  void a_lock_handover_takes_at_most_seven_round_trips_even_if_the_recipient_waits_for_many_locks() throws IOException {
    start(2);
    List<CompletableFuture<ClusterLock.Held>> requests = new ArrayList<>();
    for (MeasuredHost member : hosts) {
      IntStream.range(0, 100).forEach(i -> requests.add(member.api.lock("row-" + i).acquireAsync()));
      fleet.time().pass(LEASE);
    }

    assertWithinBudget("handover to a member that waits for more than eight names", median(i -> {
      requests.get(i).join().close();
      return requests.get(100 + i);
    }), 7);
  }

  @Test
  void a_member_runs_no_additional_transactions_when_other_members_acquire_and_release_a_lock() {
    start(3);
    hosts.forEach(member -> member.api.election("reports").campaign());
    fleet.time().pass(LEASE);
    FaultyStore standby = fleet.node(3).store();
    long before = standby.transactions();
    fleet.time().pass(LEASE);
    long idle = standby.transactions() - before;

    for (int i = 0; i < 100; i++) {
      hosts.subList(0, 2)
          .forEach(member -> member.api.lock("stock").acquireAsync().thenAccept(ClusterLock.Held::close));
      fleet.time().pass(LEASE.dividedBy(100));
    }

    assertThat(stepsOf(hosts).get("DeactivateActor performed")).hasSize(200);
    assertThat(standby.transactions() - before - idle).isEqualTo(idle);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void a_member_takes_over_an_election_promptly_even_while_it_is_releasing_many_locks(boolean hasJournal) {
    if (hasJournal) {
      fleet.keepJournal();
    }
    start(2);
    Election led = hosts.get(0).api.election("reports");
    await(led.campaign());
    MeasuredHost standby = hosts.get(1);
    CompletableFuture<Long> campaign = standby.api.election("reports").campaign();
    List<CompletableFuture<ClusterLock.Held>> rows =
        IntStream.range(0, 1_000).mapToObj(i -> standby.api.lock("row-" + i).acquireAsync()).toList();
    fleet.time().pass(LEASE);

    rows.forEach(row -> row.getNow(null).close());
    led.resign();

    assertThat(await(campaign)).isLessThan(12);
  }
}
