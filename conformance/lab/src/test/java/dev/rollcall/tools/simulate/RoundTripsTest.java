package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.NetworkedCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.tools.simulate.NetworkedCluster.Member;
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
  private static final Path PAGE = Path.of("../../docs/reference/performance.md");
  /** The round trip is short, so that a measured operation rarely overlaps a heartbeat. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(1);

  private final NetworkedCluster cluster = new NetworkedCluster(1);

  @AfterEach
  void end() {
    cluster.close();
  }

  private static void assertWithinBudget(String operation, double measured, int budget) throws IOException {
    List<Long> row = Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("| " + operation + " |"))
        .flatMap(line -> Stream.of(line.split("\\|")).skip(2)).map(cell -> Long.parseLong(cell.replaceAll("\\D", "")))
        .toList();
    assertThat(row).as("the manual's figure and budget for " + operation).hasSize(2).endsWith((long) budget).isSorted();
    assertThat(Math.round(measured)).as(operation).isLessThanOrEqualTo(row.get(0));
  }

  private void start(int members) {
    cluster.roundTrip(ROUND_TRIP);
    cluster.start(members);
  }

  private double await(CompletableFuture<?> request) {
    Duration took = cluster.until(request::isDone);
    request.join();
    cluster.pass(ROUND_TRIP.multipliedBy(20));
    return cluster.roundTrips(took);
  }

  private double longest(Predicate<String> steps) {
    return cluster.steps.entrySet().stream().filter(step -> steps.test(step.getKey()))
        .flatMap(step -> step.getValue().stream()).mapToDouble(cluster::roundTrips).max().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 20})
  void a_heartbeat_takes_two_round_trips_and_so_does_a_poll(int members) throws IOException {
    start(members);
    cluster.members.forEach(leader -> await(leader.driver.election("of-" + leader.node()).campaign()));
    cluster.members.forEach(leader -> cluster.members
        .forEach(candidate -> candidate.driver.election("of-" + leader.node()).campaign()));
    await(cluster.members.get(0).driver.actors().place(ActorId.of("a")));
    cluster.pass(LEASE);
    cluster.steps.clear();
    long transactions = cluster.transactions;
    Duration waited = cluster.waited;

    cluster.pass(LEASE.multipliedBy(2));

    assertWithinBudget("a heartbeat, with any number of members and elections",
        longest("SendHeartbeat performed"::equals), 3);
    assertThat(cluster.transactions - transactions).isBetween(16L * members, 17L * members);
    // The average is not exactly two round trips, because the actor's host also checks whether to rebalance.
    assertThat(cluster.roundTrips(cluster.waited.minus(waited)) / (cluster.transactions - transactions))
        .isBetween(1.95, 2.05);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void every_protocol_step_takes_at_most_three_round_trips(boolean hasJournal) throws IOException {
    cluster.journal = hasJournal ? Journal.keeping(Duration.ofDays(1)) : Journal.OFF;
    cluster.placement = new LeastLoaded(100);
    start(5);
    List<Member> all = cluster.members;
    await(all.get(1).driver.actors().activate(ActorId.of("activated")));
    await(all.get(1).driver.actors().deactivate(ActorId.of("activated")));
    for (int i = 0; i < all.size(); i++) {
      await(all.get(0).driver.actors().place(ActorId.of("placed" + i)));
    }
    await(all.get(4).driver.election("e").campaign());
    all.get(3).driver.election("e").campaign();
    await(all.get(0).ask(all.get(0).driver::resign));
    await(all.get(2).ask(all.get(2).driver::leave));
    all.get(4).crash();
    cluster.pass(LEASE.multipliedBy(3));

    assertThat(cluster.steps.keySet()).containsAll(Stream.of("NodeJoin", "NodeJoinComplete", "NodeLeave",
        "NodeLeaveComplete", "SyncViews", "DetectFailure", "MarkNodeFailed", "ElectPrimary", "PrimaryResign",
        "ActivateActor", "DeactivateActor", "PlaceActor", "HandOverActors", "MigrateActors", "TakeDueActor")
        .map(action -> action + " performed").toList());
    assertWithinBudget("any other step on one name", longest(any -> true), 3);
  }

  @Test
  void the_primary_role_is_handed_over_in_seven_round_trips() throws IOException {
    start(5);
    Member primary = cluster.members.get(0);

    primary.ask(primary.driver::leave);

    Duration took = cluster.until(() -> cluster.living().anyMatch(other -> other != primary && other.isPrimary()));
    assertWithinBudget("graceful handover of the primary role", cluster.roundTrips(took), 7);
  }

  /** Uses the median of five measurements, to exclude those that a concurrent heartbeat has slowed. */
  @Test
  void an_actor_starts_within_ten_round_trips_of_the_request_to_place_it() throws IOException {
    start(5);
    List<Duration> took = new ArrayList<>();

    for (int i = 0; i < 5; i++) {
      ActorId actor = ActorId.of("a" + i);
      cluster.members.get(1).driver.actors().place(actor);
      took.add(cluster.until(() -> cluster.living().anyMatch(member -> member.open.contains(actor))));
      cluster.pass(cluster.anyUpTo(LEASE.dividedBy(4)));
    }

    assertWithinBudget("from `place` until the worker opens",
        cluster.roundTrips(took.stream().sorted().toList().get(2)), 10);
  }

  @Test
  void placing_ten_thousand_actors_takes_at_most_a_thousand_transactions() throws IOException {
    start(10);
    long before = cluster.transactions;

    for (int i = 0; i < 10_000; i++) {
      cluster.members.get(i % 10).driver.actors().place(ActorId.of("a" + i));
    }

    cluster.until(() -> cluster.living().mapToInt(member -> member.open.size()).sum() == 10_000);
    assertWithinBudget("placing 10,000 actors on 10 members at once, in transactions",
        (double) (cluster.transactions - before),
        1_000);
  }

  @Test
  void one_damaged_placement_record_delays_at_most_half_of_the_activations_in_a_batch() {
    start(3);
    cluster.damage(ActorId.of("a100"));
    Member member = cluster.members.get(0);

    IntStream.range(0, 400).forEach(i -> member.driver.actors().activate(ActorId.of("a" + i)));

    assertThat(cluster.roundTrips(cluster.until(() -> member.open.size() >= 200))).isLessThan(10);
    cluster.until(() -> member.open.size() == 399);
  }

  @Test
  @Tag("slow")
  void two_thousand_elections_fail_over_within_a_span_of_fifty_round_trips_when_their_leader_crashes()
      throws IOException {
    start(5);
    List<String> names = IntStream.range(0, 2_000).mapToObj(i -> "e" + i).toList();
    for (Member member : cluster.members) {
      names.forEach(name -> member.driver.election(name).campaign());
      cluster.pass(LEASE.dividedBy(10));
    }
    assertThat(cluster.members.get(0).driver.ledElections()).hasSameSizeAs(names);
    cluster.roundTrip(Duration.ofMillis(2));
    IntSupplier led = () -> cluster.living().mapToInt(member -> member.elected).sum();

    cluster.members.get(0).crash();

    cluster.until(() -> led.getAsInt() > 0);
    assertWithinBudget("from the first to the last of 2,000 elections that fail over, at 2 ms",
        cluster.roundTrips(cluster.until(() -> led.getAsInt() == names.size())), 50);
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
    for (Member member : cluster.members) {
      requests.add(member.driver.lock("stock").acquireAsync());
      campaigns.add(member.driver.election("reports").campaign());
      cluster.pass(LEASE.dividedBy(10));
    }

    assertWithinBudget("acquiring a free lock",
        median(i -> cluster.members.get(0).driver.lock("free").acquireAsync().thenAccept(ClusterLock.Held::close)), 2);
    assertWithinBudget("handover of a lock, from `close()` to the next holder", median(i -> {
      requests.get(i).join().close();
      return requests.get(i + 1);
    }), 7);
    assertWithinBudget("handover of an election, from `resign()` to the next leader", median(i -> {
      cluster.members.get(i).driver.election("reports").resign();
      return campaigns.get(i + 1);
    }), 7);
  }

  @Test
  void a_lock_handover_takes_at_most_seven_round_trips_even_if_the_recipient_waits_for_many_locks() throws IOException {
    start(2);
    List<CompletableFuture<ClusterLock.Held>> requests = new ArrayList<>();
    for (Member member : cluster.members) {
      IntStream.range(0, 100).forEach(i -> requests.add(member.driver.lock("row-" + i).acquireAsync()));
      cluster.pass(LEASE);
    }

    assertWithinBudget("handover to a member that waits for more than eight names", median(i -> {
      requests.get(i).join().close();
      return requests.get(100 + i);
    }), 7);
  }

  @Test
  void a_member_runs_no_additional_transactions_when_other_members_acquire_and_release_a_lock() {
    start(3);
    cluster.members.forEach(member -> member.driver.election("reports").campaign());
    cluster.pass(LEASE);
    Member standby = cluster.members.get(2);
    standby.begun = 0;
    cluster.pass(LEASE);
    int idle = standby.begun;

    for (int i = 0; i < 100; i++) {
      cluster.members.subList(0, 2)
          .forEach(member -> member.driver.lock("stock").acquireAsync().thenAccept(ClusterLock.Held::close));
      cluster.pass(LEASE.dividedBy(100));
    }

    assertThat(cluster.steps.get("DeactivateActor performed")).hasSize(200);
    assertThat(standby.begun - idle).isEqualTo(idle);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_member_takes_over_an_election_promptly_even_while_it_is_releasing_many_locks(boolean hasJournal) {
    cluster.journal = hasJournal ? Journal.keeping(Duration.ofDays(1)) : Journal.OFF;
    start(2);
    Election led = cluster.members.get(0).driver.election("reports");
    await(led.campaign());
    Member standby = cluster.members.get(1);
    CompletableFuture<Long> campaign = standby.driver.election("reports").campaign();
    List<CompletableFuture<ClusterLock.Held>> rows =
        IntStream.range(0, 1_000).mapToObj(i -> standby.driver.lock("row-" + i).acquireAsync()).toList();
    cluster.pass(LEASE);

    rows.forEach(row -> row.getNow(null).close());
    led.resign();

    assertThat(await(campaign)).isLessThan(12);
  }
}
