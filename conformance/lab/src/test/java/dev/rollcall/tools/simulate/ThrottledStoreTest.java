package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.NetworkedCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ClusterLock;
import dev.rollcall.Refusal;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.NetworkedCluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which work passes a store that delays read versions, as FoundationDB does when it is saturated or full. */
class ThrottledStoreTest {
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);
  private static final Latency FULL = new Latency(ROUND_TRIP, Duration.ofDays(1));
  private static final ActorId SHARD = ActorId.of("shard");

  private final NetworkedCluster cluster = new NetworkedCluster(1);
  private Member first;
  private Member second;

  @BeforeEach
  void start() {
    cluster.roundTrip(ROUND_TRIP);
    cluster.start(2);
    first = cluster.members.get(0);
    second = cluster.members.get(1);
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  /** Asks for new locks, elections and actors throughout the given time, and returns the requests for locks. */
  private List<CompletableFuture<ClusterLock.Held>> askForNewWork(Member member, int leases) {
    List<CompletableFuture<ClusterLock.Held>> locks = new ArrayList<>();
    for (int i = 0; i < 10 * leases; i++) {
      locks.add(member.driver.lock("order-" + i).acquireAsync());
      member.driver.election("job-" + i).campaign();
      member.driver.actors().activate(ActorId.of("activated-" + i));
      member.driver.actors().place(ActorId.of("placed-" + i));
      cluster.pass(LEASE.dividedBy(10));
    }
    return locks;
  }

  @Test
  void no_new_lock_campaign_or_placement_commits_while_the_store_is_full() {
    cluster.latency = FULL;
    List<CompletableFuture<ClusterLock.Held>> locks = askForNewWork(second, 10);

    assertThat(cluster.steps).doesNotContainKeys("ActivateActor performed", "PlaceActor performed");
    assertThat(locks).noneMatch(CompletableFuture::isDone);
    assertThat(cluster.members).allMatch(member -> member.leasesLost == 0);

    cluster.roundTrip(ROUND_TRIP);
    cluster.until(() -> locks.stream().allMatch(CompletableFuture::isDone));
    assertThat(locks).allMatch(lock -> lock.join().isHeld());
    cluster.until(() -> second.driver.ledElections().size() == locks.size());
  }

  @Test
  void a_lock_waits_as_long_as_a_read_version_does() {
    Duration delay = LEASE.dividedBy(10);
    cluster.latency = new Latency(ROUND_TRIP, delay);
    Duration took = cluster.until(first.driver.lock("order").acquireAsync()::isDone);
    assertThat(took).isBetween(delay, delay.plus(ROUND_TRIP.multipliedBy(3)));
  }

  private static List<CompletableFuture<?>> askForEachKind(Member member, String name) {
    return List.of(member.driver.lock(name).acquireAsync(),
        member.driver.lock("tried-" + name).tryAcquireAsync().thenApply(Optional::orElseThrow),
        member.driver.election(name).campaign(), member.driver.actors().activate(ActorId.of("activated-" + name)),
        member.driver.actors().place(ActorId.of("placed-" + name)));
  }

  /** The step timeout is 1,000 ms, and the lease 3,000. */
  @ParameterizedTest
  @ValueSource(ints = {30, 500, 990, 1200, 4000, 20_000})
  void each_kind_of_new_work_waits_for_one_read_version_and_then_succeeds(int millis) {
    Duration delay = Duration.ofMillis(millis);
    cluster.latency = new Latency(ROUND_TRIP, delay);
    cluster.pass(LEASE);

    List<CompletableFuture<?>> earliest = askForEachKind(second, "a");
    cluster.pass(delay);
    assertThat(earliest).noneMatch(CompletableFuture::isDone);
    cluster.pass(LEASE.dividedBy(10));
    assertThat(earliest).allSatisfy(request -> assertThat(request).isCompleted());

    List<CompletableFuture<?>> next = askForEachKind(second, "b");
    cluster.pass(delay.plus(LEASE.dividedBy(10)));
    assertThat(next).allSatisfy(request -> assertThat(request).isCompleted());
    assertThat(cluster.members).allMatch(member -> member.leasesLost == 0);
  }

  @Test
  void a_required_actor_is_placed_again_although_a_read_version_takes_longer_than_a_lease() {
    cluster.requiredActors = List.of(SHARD);
    cluster.start(1);
    cluster.latency = new Latency(ROUND_TRIP, LEASE.multipliedBy(2));
    Member host = cluster.living().filter(member -> member.open.contains(SHARD)).findAny().orElseThrow();
    cluster.until(host.driver.actors().deactivate(SHARD)::isDone);

    assertThat(cluster.until(() -> cluster.living().anyMatch(member -> member.open.contains(SHARD))))
        .isBetween(LEASE.multipliedBy(2), LEASE.multipliedBy(5));
  }

  @Test
  void members_take_turns_at_a_lock_although_a_read_version_takes_longer_than_a_lease() {
    cluster.start(1);
    cluster.latency = new Latency(ROUND_TRIP, LEASE.multipliedBy(2));
    List<CompletableFuture<Void>> turns = cluster.living()
        .map(member -> member.driver.lock("stock").acquireAsync()
            .thenAccept(held -> member.after(LEASE.toNanos(), held::close)))
        .toList();

    cluster.pass(LEASE.multipliedBy(16));

    assertThat(turns).allSatisfy(turn -> assertThat(turn).isCompleted());
  }

  @ParameterizedTest
  @ValueSource(ints = {900, 4000, 3_600_000})
  void health_names_the_throttling_while_it_lasts_and_reports_no_issue(int millis) {
    cluster.latency = new Latency(ROUND_TRIP, Duration.ofMillis(millis));
    cluster.pass(LEASE.multipliedBy(2)); // The first poll to meet the throttling makes a heartbeat late.
    for (int i = 0; i < 300; i++) {
      second.driver.lock("order-" + i).acquireAsync();
      second.driver.actors().activate(ActorId.of("cart-" + i));
      cluster.pass(Duration.ofMillis(10));
      assertThat(second.driver.health().complaints()).isEmpty();
    }
    assertThat(second.driver.health().storeThrottled()).isTrue();

    cluster.roundTrip(ROUND_TRIP);
    cluster.pass(LEASE);
    assertThat(second.driver.health().storeThrottled()).isFalse();
    assertThat(second.open).hasSize(300);
  }

  @Test
  void a_distant_store_does_not_count_as_throttled() {
    cluster.roundTrip(LEASE.dividedBy(10));
    CompletableFuture<?> lock = second.driver.lock("order").acquireAsync();

    cluster.until(() -> lock.isDone() || second.driver.health().storeThrottled());

    assertThat(lock).isCompleted();
  }

  @Test
  void requests_for_actors_are_refused_after_ten_leases_on_a_full_store() {
    cluster.latency = FULL;
    List<CompletableFuture<?>> requests =
        List.of(second.driver.actors().activate(SHARD), second.driver.actors().place(ActorId.of("cart")));

    cluster.pass(LEASE.multipliedBy(12));

    assertThat(requests).allSatisfy(request -> assertThatThrownBy(() -> request.getNow(null)).cause()
        .isInstanceOfSatisfying(ActorRefusedException.class,
            refused -> assertThat(refused.reason()).isEqualTo(Refusal.STORE_UNAVAILABLE)));
  }

  @Test
  void requests_that_start_no_work_are_answered_at_once_while_new_work_waits() {
    cluster.until(first.driver.lock("stock").acquireAsync()::isDone);
    cluster.until(second.driver.actors().activate(SHARD)::isDone);
    cluster.latency = FULL;
    askForNewWork(second, 2);

    second.driver.actors().activate(ActorId.of("cart"));
    List<CompletableFuture<?>> requests = List.of(second.driver.lock("stock").tryAcquireAsync(),
        second.driver.actors().place(SHARD), second.driver.actors().deactivate(SHARD));
    cluster.pass(ROUND_TRIP.multipliedBy(10));

    assertThat(requests).allSatisfy(request -> assertThat(request).isCompleted());
  }

  @Test
  void a_member_leaves_without_waiting_for_its_new_work() {
    cluster.until(second.driver.actors().activate(SHARD)::isDone);
    cluster.latency = FULL;
    List<CompletableFuture<ClusterLock.Held>> locks = askForNewWork(second, 2);

    assertThat(cluster.until(second.ask(second.driver::leave)::isDone)).isLessThan(LEASE.dividedBy(10));

    assertThat(locks).allMatch(CompletableFuture::isCompletedExceptionally);
    cluster.until(() -> first.open.contains(SHARD));
  }

  @Test
  void work_that_is_withdrawn_while_it_waits_is_never_committed() {
    cluster.latency = new Latency(ROUND_TRIP, LEASE.multipliedBy(2));
    List<CompletableFuture<?>> requests = List.of(second.driver.lock("order").acquireAsync(),
        second.driver.actors().activate(SHARD), second.driver.actors().place(ActorId.of("cart")));
    second.driver.election("reports").campaign();
    cluster.pass(LEASE);

    requests.forEach(request -> request.cancel(false));
    assertThat(cluster.until(second.driver.election("reports").resign()::isDone)).isLessThan(LEASE.dividedBy(10));
    cluster.pass(LEASE.multipliedBy(4));

    assertThat(cluster.steps).doesNotContainKeys("ActivateActor performed", "PlaceActor performed");
  }

  @Test
  void a_leader_whose_lease_expired_leads_again_although_the_store_is_full() {
    cluster.until(second.driver.election("reports").campaign()::isDone);
    cluster.roundTrip(Duration.ofDays(1));
    cluster.pass(LEASE.multipliedBy(2));
    assertThat(second.driver.ledElections()).isEmpty();

    cluster.latency = FULL;
    cluster.until(() -> second.driver.ledElections().contains("reports"));
  }

  @Test
  void a_release_passes_while_new_locks_wait() {
    CompletableFuture<ClusterLock.Held> held = second.driver.lock("stock").acquireAsync();
    cluster.until(held::isDone);
    cluster.latency = FULL;
    askForNewWork(second, 2);

    held.join().close();
    assertThat(cluster.roundTrips(cluster.until(() -> cluster.steps.containsKey("DeactivateActor performed"))))
        .isLessThan(3);
  }

  @Test
  void the_primary_role_an_election_and_an_actor_fail_over_while_new_work_waits() {
    cluster.until(first.driver.actors().activate(SHARD)::isDone);
    cluster.until(first.driver.election("reports").campaign()::isDone);
    second.driver.election("reports").campaign();
    cluster.pass(LEASE);
    cluster.latency = FULL;
    cluster.pass(LEASE);

    first.crash();
    askForNewWork(second, 4);

    assertThat(second.isPrimary()).isTrue();
    assertThat(second.driver.ledElections()).containsExactly("reports");
    assertThat(second.open).containsExactly(SHARD);
  }
}
