package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.POLL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.actors.Hosts;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Tests what the recheck of required actors costs idle members, and how soon it finds an actor without a host. */
class IdleShardsTest {
  private static final Keys KEYS = new Keys("test");
  /** A multiple of the period of each idle task, given the members' fixed jitter. */
  private static final int LEASES = 15;

  private final Hosts cluster = new Hosts();
  private final List<RequestCountingStore> links = new ArrayList<>();

  private static List<ActorId> named(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> ActorId.of(prefix + i)).toList();
  }

  private ManualMember join(List<ActorId> required) {
    RequestCountingStore link = new RequestCountingStore(cluster.store);
    links.add(link);
    return cluster.join(new ManualMember("n" + links.size(), link, NOPLogger.NOP_LOGGER,
        all -> Environments.withActors(all, required, Optional.empty())));
  }

  /** Joins a member that hosts all these actors and requires none. Explicitly activated actors never move. */
  private ManualMember host(List<ActorId> actors) {
    ManualMember host = cluster.join("host");
    actors.forEach(actor -> host.driver().actors().activate(actor).join());
    return host;
  }

  /** Returns each member's requests in {@link #LEASES} leases, once the cluster has settled. */
  private List<Long> idleRequests() {
    cluster.pass(LEASE.multipliedBy(LEASES));
    links.forEach(RequestCountingStore::reset);
    cluster.pass(LEASE.multipliedBy(LEASES));
    assertThat(cluster.members).allMatch(member -> member.driver().health().isHealthy());
    return links.stream().map(RequestCountingStore::requests).toList();
  }

  private List<Long> requestsOfFiveCandidates(int shards) {
    IntStream.range(0, 5).forEach(i -> join(named("shard-", shards)).driver().election("leader").campaign());
    cluster.until(() -> cluster.members.stream().allMatch(member -> Hosts.count(member) > 0));
    cluster.pass(LEASE.multipliedBy(LEASES));
    List<Long> requests = idleRequests();
    assertThat(cluster.running()).isEqualTo(shards);
    return requests;
  }

  private long requestsToRequire(List<ActorId> required, List<ActorId> others) {
    host(Stream.concat(required.stream(), others.stream()).toList());
    join(required);
    return idleRequests().get(0);
  }

  /** All intervals are proportional to the lease. */
  @Test
  void five_members_with_30_shards_send_at_most_85_requests_a_second_at_a_lease_of_3_s() {
    long requests = requestsOfFiveCandidates(30).stream().mapToLong(Long::longValue).sum();

    assertThat(requests / (3.0 * LEASES)).isBetween(70.0, 85.0);
  }

  @Test
  @Tag("slow")
  void a_member_sends_as_many_requests_for_500_shards_as_for_30() {
    assertThat(requestsOfFiveCandidates(500)).isEqualTo(new IdleShardsTest().requestsOfFiveCandidates(30));
  }

  @Test
  void a_few_other_actors_between_the_shards_cost_no_request() {
    assertThat(requestsToRequire(named("shard-", 30), named("shard-1:", 50)))
        .isEqualTo(new IdleShardsTest().requestsToRequire(named("shard-", 30), List.of()));
  }

  @Test
  void many_other_actors_between_the_shards_cost_one_more_read_and_are_not_read() {
    long alone = new IdleShardsTest().requestsToRequire(named("shard-", 30), List.of());

    assertThat(requestsToRequire(named("shard-", 30), named("shard-1:", 200))).isBetween(alone, alone + 2 * LEASES);
    assertThat(links.get(0).largestRead()).isLessThan(30);
  }

  @Test
  @Tag("slow")
  void shards_that_are_scattered_among_other_actors_are_not_scanned_but_still_placed_again() {
    List<ActorId> shards = named("shard-", 10);
    List<ActorId> others = shards.stream().flatMap(shard -> named(shard + ":", 150).stream()).toList();
    requestsToRequire(shards, others);

    assertThat(links.get(0).largestRead()).isLessThan(10);
    assertThat(timeToReplace(cluster.members.get(0), shards.get(9))).isLessThanOrEqualTo(LEASE.plus(POLL));
  }

  private Duration timeToReplace(ManualMember host, ActorId shard) {
    host.driver().actors().deactivate(shard).join();
    return cluster.until(() -> host.driver().actors().locate(shard).join().isPresent());
  }

  /** The host requires nothing, so only the scan of the other member can find the loss. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void a_deactivated_shard_is_placed_again_at_the_next_scan(int polls) {
    List<ActorId> shards = named("shard-", 30);
    ManualMember host = host(Stream.concat(shards.stream(), named("shard-1:", 200).stream()).toList());
    join(shards);
    cluster.pass(LEASE.multipliedBy(3).plus(POLL.multipliedBy(polls)));

    assertThat(timeToReplace(host, shards.get(9))).isLessThan(LEASE.minus(POLL));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shard-0", "shard-99"})
  @Tag("slow")
  void a_shard_of_either_batch_is_placed_again_within_two_leases(String shard) {
    ManualMember host = host(named("shard-", 600));
    join(named("shard-", 600));
    cluster.pass(LEASE.multipliedBy(3));

    assertThat(timeToReplace(host, ActorId.of(shard))).isLessThan(LEASE.multipliedBy(2));
  }

  @Test
  void a_damaged_placement_is_reported_at_the_next_scan() {
    List<ActorId> shards = named("shard-", 30);
    host(shards);
    ManualMember member = join(shards);
    cluster.pass(LEASE.multipliedBy(3));
    StoreFixture.commit(cluster.store,
        transaction -> transaction.set(KEYS.actors().placement(shards.get(9)), Bytes.of((byte) 9)));

    assertThat(cluster.until(() -> member.complainsOf(Code.ACTORS_NOT_PLACED))).isLessThan(LEASE);
  }
}
