package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.NetworkedCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.NetworkedCluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
