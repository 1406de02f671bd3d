package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.LEASE;
import static dev.rollcall.tools.simulate.cluster.Fleets.roundTrips;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeUntil;
import static dev.rollcall.tools.simulate.members.MeasuredHost.living;
import static dev.rollcall.tools.simulate.members.MeasuredHost.stepsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ClusterLock;
import dev.rollcall.Refusal;
import dev.rollcall.runtime.election.MemberLock;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which work passes a store that delays read versions, as FoundationDB does when it is saturated or full. */
class ThrottledStoreTest {
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);
  private static final Latency FULL = new Latency(ROUND_TRIP, Duration.ofDays(1));
  private static final ActorId SHARD = ActorId.of("shard");

  private final Fleet fleet = Fleets.distant(ROUND_TRIP, 1);
  private final List<MeasuredHost> hosts = MeasuredHost.join(fleet, 2);
  private final MeasuredHost first = hosts.get(0);
  private final MeasuredHost second = hosts.get(1);

  @AfterEach
  void end() {
    fleet.shutDown();
  }

  /** Asks for new locks, elections and actors throughout the given time, and returns the requests for locks. */
  private List<CompletableFuture<ClusterLock.Held>> askForNewWork(MeasuredHost member, int leases) {
    List<CompletableFuture<ClusterLock.Held>> locks = new ArrayList<>();
    for (int i = 0; i < 10 * leases; i++) {
      locks.add(member.api.lock("order-" + i).acquireAsync());
      member.api.election("job-" + i).campaign();
      member.api.actors().activate(ActorId.of("activated-" + i));
      member.api.actors().place(ActorId.of("placed-" + i));
      fleet.time().pass(LEASE.dividedBy(10));
    }
    return locks;
  }

  @Test
  @Tag("slow")
  void no_new_lock_campaign_or_placement_commits_while_the_store_is_full() {
    fleet.latency(FULL);
    List<CompletableFuture<ClusterLock.Held>> locks = askForNewWork(second, 10);

    assertThat(stepsOf(hosts)).doesNotContainKeys("ActivateActor performed", "PlaceActor performed");
    assertThat(locks).noneMatch(CompletableFuture::isDone);
    assertThat(hosts).allMatch(member -> member.leasesLost == 0);

    fleet.latency(new Latency(ROUND_TRIP, Duration.ZERO));
    timeUntil(fleet, () -> locks.stream().allMatch(CompletableFuture::isDone));
    assertThat(locks).allMatch(lock -> lock.join().isHeld());
    timeUntil(fleet, () -> second.api.ledElections().size() == locks.size());
  }

  @Test
  void a_lock_waits_as_long_as_a_read_version_does() {
    Duration delay = LEASE.dividedBy(10);
    fleet.latency(new Latency(ROUND_TRIP, delay));
    Duration took = timeUntil(fleet, first.api.lock("order").acquireAsync()::isDone);
    assertThat(took).isBetween(delay, delay.plus(ROUND_TRIP.multipliedBy(3)));
  }

  /** The second delay is just long enough to keep the member throttled, so the probes are at their most frequent. */
  @Test
  void a_throttled_member_without_new_work_runs_at_most_four_times_its_idle_transactions() {
    long idle = transactionsOfFirstIn(LEASE.multipliedBy(5));
    fleet.latency(new Latency(ROUND_TRIP, LEASE.dividedBy(2)));
    timeUntil(fleet, first.api.lock("order").acquireAsync()::isDone);
    fleet.latency(new Latency(ROUND_TRIP, LEASE.dividedBy(25)));

    assertThat(transactionsOfFirstIn(LEASE.multipliedBy(5))).isLessThan(4 * idle);
    assertThat(first.api.health().storeThrottled()).isTrue();
  }

  private long transactionsOfFirstIn(Duration time) {
    long before = fleet.node(1).store().transactions();
    fleet.time().pass(time);
    return fleet.node(1).store().transactions() - before;
  }

  private static List<CompletableFuture<?>> askForEachKind(MeasuredHost member, String name) {
    return List.of(member.api.lock(name).acquireAsync(),
        ((MemberLock) member.api.lock("tried-" + name)).tryAcquireAsync().thenApply(Optional::orElseThrow),
        member.api.election(name).campaign(), member.api.actors().activate(ActorId.of("activated-" + name)),
        member.api.actors().place(ActorId.of("placed-" + name)));
  }

  /** The step timeout is 1,000 ms, and the lease 3,000. */
  @ParameterizedTest
  @ValueSource(ints = {30, 500, 990, 1200, 4000, 20_000})
  void each_kind_of_new_work_waits_for_one_read_version_and_then_succeeds(int millis) {
    Duration delay = Duration.ofMillis(millis);
    fleet.latency(new Latency(ROUND_TRIP, delay));
    fleet.time().pass(LEASE);

    List<CompletableFuture<?>> earliest = askForEachKind(second, "a");
    fleet.time().pass(delay);
    assertThat(earliest).noneMatch(CompletableFuture::isDone);
    fleet.time().pass(LEASE.dividedBy(10));
    assertThat(earliest).allSatisfy(request -> assertThat(request).isCompleted());

    List<CompletableFuture<?>> next = askForEachKind(second, "b");
    fleet.time().pass(delay.plus(LEASE.dividedBy(10)));
    assertThat(next).allSatisfy(request -> assertThat(request).isCompleted());
    assertThat(hosts).allMatch(member -> member.leasesLost == 0);
  }

  @Test
  @Tag("slow")
  void a_required_actor_is_placed_again_although_a_read_version_takes_longer_than_a_lease() {
    hosts.addAll(MeasuredHost.join(fleet, 1, builder -> builder.requiredActors(List.of(SHARD))));
    fleet.latency(new Latency(ROUND_TRIP, LEASE.multipliedBy(2)));
    MeasuredHost host = living(hosts).filter(member -> member.open.contains(SHARD)).findAny().orElseThrow();
    timeUntil(fleet, host.api.actors().deactivate(SHARD)::isDone);

    assertThat(timeUntil(fleet, () -> living(hosts).anyMatch(member -> member.open.contains(SHARD))))
        .isBetween(LEASE.multipliedBy(2), LEASE.multipliedBy(5));
  }

  @Test
  void members_take_turns_at_a_lock_although_a_read_version_takes_longer_than_a_lease() {
    hosts.addAll(MeasuredHost.join(fleet, 1));
    fleet.latency(new Latency(ROUND_TRIP, LEASE.multipliedBy(2)));
    List<CompletableFuture<Void>> turns = living(hosts)
        .map(member -> member.api.lock("stock").acquireAsync()
            .thenAccept(held -> fleet.time().at(fleet.time().now().plus(LEASE).toNanos(), held::close)))
        .toList();

    fleet.time().pass(LEASE.multipliedBy(16));

    assertThat(turns).allSatisfy(turn -> assertThat(turn).isCompleted());
  }

  @ParameterizedTest
  @ValueSource(ints = {900, 4000, 3_600_000})
  @Tag("slow")
  void health_names_the_throttling_while_it_lasts_and_reports_no_issue(int millis) {
    fleet.latency(new Latency(ROUND_TRIP, Duration.ofMillis(millis)));
    fleet.time().pass(LEASE.multipliedBy(2)); // The first poll to meet the throttling makes a heartbeat late.
    for (int i = 0; i < 300; i++) {
      second.api.lock("order-" + i).acquireAsync();
      second.api.actors().activate(ActorId.of("cart-" + i));
      fleet.time().pass(Duration.ofMillis(10));
      assertThat(second.api.health().complaints()).isEmpty();
    }
    assertThat(second.api.health().storeThrottled()).isTrue();

    fleet.latency(new Latency(ROUND_TRIP, Duration.ZERO));
    fleet.time().pass(LEASE);
    assertThat(second.api.health().storeThrottled()).isFalse();
    assertThat(second.open).hasSize(300);
  }

  @Test
  void a_distant_store_does_not_count_as_throttled() {
    fleet.latency(new Latency(LEASE.dividedBy(10), Duration.ZERO));
    CompletableFuture<?> lock = second.api.lock("order").acquireAsync();

    timeUntil(fleet, () -> lock.isDone() || second.api.health().storeThrottled());

    assertThat(lock).isCompleted();
  }

  @Test
  void requests_for_actors_are_refused_after_ten_leases_on_a_full_store() {
    fleet.latency(FULL);
    List<CompletableFuture<?>> requests =
        List.of(second.api.actors().activate(SHARD), second.api.actors().place(ActorId.of("cart")));

    fleet.time().pass(LEASE.multipliedBy(12));

    assertThat(requests).allSatisfy(request -> assertThatThrownBy(() -> request.getNow(null)).cause()
        .isInstanceOfSatisfying(ActorRefusedException.class,
            refused -> assertThat(refused.reason()).isEqualTo(Refusal.STORE_UNAVAILABLE)));
  }

  @Test
  void requests_that_start_no_work_are_answered_at_once_while_new_work_waits() {
    timeUntil(fleet, first.api.lock("stock").acquireAsync()::isDone);
    timeUntil(fleet, second.api.actors().activate(SHARD)::isDone);
    fleet.latency(FULL);
    askForNewWork(second, 2);

    second.api.actors().activate(ActorId.of("cart"));
    List<CompletableFuture<?>> requests = List.of(((MemberLock) second.api.lock("stock")).tryAcquireAsync(),
        second.api.actors().place(SHARD), second.api.actors().deactivate(SHARD));
    fleet.time().pass(ROUND_TRIP.multipliedBy(10));

    assertThat(requests).allSatisfy(request -> assertThat(request).isCompleted());
  }

  @Test
  void a_member_leaves_without_waiting_for_its_new_work() {
    timeUntil(fleet, second.api.actors().activate(SHARD)::isDone);
    fleet.latency(FULL);
    List<CompletableFuture<ClusterLock.Held>> locks = askForNewWork(second, 2);

    assertThat(timeUntil(fleet, second.api.leave()::isDone)).isLessThan(LEASE.dividedBy(10));

    assertThat(locks).allMatch(CompletableFuture::isCompletedExceptionally);
    timeUntil(fleet, () -> first.open.contains(SHARD));
  }

  @Test
  void work_that_is_withdrawn_while_it_waits_is_never_committed() {
    fleet.latency(new Latency(ROUND_TRIP, LEASE.multipliedBy(2)));
    List<CompletableFuture<?>> requests = List.of(second.api.lock("order").acquireAsync(),
        second.api.actors().activate(SHARD), second.api.actors().place(ActorId.of("cart")));
    second.api.election("reports").campaign();
    fleet.time().pass(LEASE);

    requests.forEach(request -> request.cancel(false));
    assertThat(timeUntil(fleet, second.api.election("reports").resign()::isDone)).isLessThan(LEASE.dividedBy(10));
    fleet.time().pass(LEASE.multipliedBy(4));

    assertThat(stepsOf(hosts)).doesNotContainKeys("ActivateActor performed", "PlaceActor performed");
  }

  @Test
  void a_leader_whose_lease_expired_leads_again_although_the_store_is_full() {
    timeUntil(fleet, second.api.election("reports").campaign()::isDone);
    fleet.latency(new Latency(Duration.ofDays(1), Duration.ZERO));
    fleet.time().pass(LEASE.multipliedBy(2));
    assertThat(second.api.ledElections()).isEmpty();

    fleet.latency(FULL);
    timeUntil(fleet, () -> second.api.ledElections().contains("reports"));
  }

  @Test
  void a_release_passes_while_new_locks_wait() {
    CompletableFuture<ClusterLock.Held> held = second.api.lock("stock").acquireAsync();
    timeUntil(fleet, held::isDone);
    fleet.latency(FULL);
    askForNewWork(second, 2);

    held.join().close();
    assertThat(roundTrips(fleet, timeUntil(fleet, () -> stepsOf(hosts).containsKey("DeactivateActor performed"))))
        .isLessThan(3);
  }

  @Test
  void the_primary_role_an_election_and_an_actor_fail_over_while_new_work_waits() {
    timeUntil(fleet, first.api.actors().activate(SHARD)::isDone);
    timeUntil(fleet, first.api.election("reports").campaign()::isDone);
    second.api.election("reports").campaign();
    fleet.time().pass(LEASE);
    fleet.latency(FULL);
    fleet.time().pass(LEASE);

    first.machine.crash();
    askForNewWork(second, 4);

    assertThat(second.api.isPrimary()).isTrue();
    assertThat(second.api.ledElections()).containsExactly("reports");
    assertThat(second.open).containsExactly(SHARD);
  }
}
