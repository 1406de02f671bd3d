package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.POLL;
import static dev.rollcall.runtime.actors.Hosts.count;
import static dev.rollcall.runtime.actors.Hosts.fails;
import static dev.rollcall.runtime.actors.Hosts.place;
import static dev.rollcall.runtime.actors.Hosts.repair;
import static dev.rollcall.runtime.actors.Hosts.starts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.doctor.Doctor;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.ManualMember;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a host is ejected (excluded from placement) if its actors fail or hang on startup. The host is then
 * retried with one actor at a time.
 */
class FailingHostTest {
  private final Hosts cluster = new Hosts();
  private final List<ManualMember> healthy = new ArrayList<>();

  /** Runs 60 actors on two hosts, and adds a broken third host. Returns that host once it is ejected. */
  private ManualMember startWithEjectedHost() {
    healthy.add(cluster.join("n1"));
    healthy.add(cluster.join("n2"));
    // Offset the two hosts, so that they do not rebalance at the same instant.
    healthy.get(1).setRandom(0.77);
    place(healthy.get(0), "shard", 60);
    cluster.until(() -> cluster.running() == 60);
    ManualMember broken = cluster.joinBroken("n3");
    cluster.until(() -> broken.complainsOf(Code.HOST_FAILING) && cluster.running() == 60);
    return broken;
  }

  @Test
  void a_broken_host_is_excluded_before_rebalancing_has_disrupted_more_than_four_actors() {
    ManualMember broken = startWithEjectedHost();
    long stops = cluster.stops();
    cluster.pass(LEASE.dividedBy(2));

    assertThat(stops).as("until the ejection").isLessThanOrEqualTo(4);
    assertThat(cluster.stops()).isEqualTo(stops);
    assertThat(cluster.running()).isEqualTo(60);
    assertThat(cluster.status().failingHosts()).containsExactly(broken.context().self());
    assertThat(cluster.status().takers()).extracting(NodeId::value).containsExactly("n1", "n2");
    assertThat(new Doctor(cluster.store, "test").examine().orElseThrow().defects()).isEmpty();
  }

  /** Runs 200 actors on two hosts, and returns a third host whose callbacks wait in the given queue. */
  private ManualMember startWithSlowHost(Queue<Runnable> held) {
    healthy.add(cluster.join("n1"));
    healthy.add(cluster.join("n2"));
    healthy.get(1).setRandom(0.77);
    place(healthy.get(0), "shard", 200);
    cluster.until(() -> cluster.running() == 200);
    return cluster
        .join(new ManualMember("n3", cluster.store, Hosting.ANY, Hosts.SETTINGS, cluster.strategy, held::add));
  }

  /** Runs the queued callbacks once per period until the condition holds, and returns the elapsed time. */
  private Duration releaseEvery(Duration period, Queue<Runnable> held, BooleanSupplier condition) {
    Duration passed = Duration.ZERO;
    for (; !condition.getAsBoolean(); passed = passed.plus(period)) {
      assertThat(passed).isLessThan(LEASE.multipliedBy(25));
      // Vary the random value, so that rebalancing picks different actors each time.
      healthy.get(0).setRandom(passed.toSeconds() % 97 / 97.0);
      cluster.pass(period);
      Stream.generate(held::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
    }
    return passed;
  }

  @Test
  @Tag("slow")
  void a_host_loses_actors_that_hang_on_startup_and_then_gets_only_occasional_trial_actors() {
    ManualMember hung = startWithSlowHost(new ArrayDeque<>());

    cluster.pass(LEASE.multipliedBy(20));

    assertThat(cluster.stops()).as("two, and a trial after 1, 2 and 4 leases").isEqualTo(5);
    assertThat(count(healthy.get(0)) + count(healthy.get(1))).isEqualTo(200);
    assertThat(hung.complainsOf(Code.HOST_FAILING)).isTrue();
  }

  @Test
  void a_host_with_slow_start_failures_is_excluded_before_rebalancing_has_disrupted_more_than_four_actors() {
    Queue<Runnable> held = new ArrayDeque<>();
    ManualMember broken = startWithSlowHost(held);
    fails(broken, "");

    releaseEvery(LEASE.dividedBy(2), held, () -> broken.complainsOf(Code.HOST_FAILING));

    assertThat(cluster.stops()).isLessThanOrEqualTo(4);
  }

  @Test
  void a_new_host_whose_starts_succeed_slowly_keeps_receiving_actors() {
    Queue<Runnable> held = new ArrayDeque<>();
    ManualMember slow = startWithSlowHost(held);

    assertThat(releaseEvery(LEASE.dividedBy(2), held, () -> starts(slow) >= 30)).isLessThan(LEASE.multipliedBy(5));
  }

  @Test
  void a_host_excluded_for_start_failures_gets_no_actors_from_placements_or_moves_or_handovers() {
    ManualMember broken = startWithEjectedHost();
    long starts = starts(broken);
    Actors actors = healthy.get(1).driver().actors();

    assertThat(place(healthy.get(0), "new", 20)).doesNotContain("n3");
    assertThatThrownBy(() -> actors.move(actors.running().firstKey(), broken.context().self()).join())
        .hasMessageContaining("TARGET_NOT_ACTIVE");
    cluster.leave(healthy.get(1));
    cluster.until(() -> count(healthy.get(0)) == 80);
    assertThat(starts(broken)).isEqualTo(starts);
  }

  @Test
  void a_host_excluded_for_start_failures_gets_only_one_trial_actor_when_the_primary_crashes() {
    ManualMember broken = startWithEjectedHost();
    long starts = starts(broken);
    cluster.crash(healthy.get(0));
    cluster.until(() -> count(healthy.get(1)) == 60);

    assertThat(starts(broken)).isEqualTo(starts + 1);
  }

  @Test
  @Tag("slow")
  void a_busy_cluster_retries_a_failing_host_with_backoff_and_readmits_it_after_a_repair() {
    ManualMember broken = startWithEjectedHost();
    long starts = starts(broken);
    long stops = cluster.stops();
    for (int poll = 0; poll < 4 * 60; poll++) {
      place(healthy.get(0), "new" + poll + "-", 2);
      cluster.pass(POLL);
    }
    assertThat(starts(broken) - starts).as("after 1, 3, 7, 15 and 31 leases").isEqualTo(5);
    assertThat(cluster.stops() - stops).as("trials that were running actors").isLessThanOrEqualTo(5);

    repair(broken);
    assertThat(cluster.until(() -> count(broken) > 0)).isLessThan(LEASE.multipliedBy(1 << HostHealth.MAX_DOUBLINGS));
    cluster.until(() -> count(broken) >= 80);
    assertThat(broken.driver().health().isHealthy()).isTrue();
    assertThat(cluster.status().failingHosts()).isEmpty();
  }

  @Test
  @Tag("slow")
  void an_idle_cluster_tests_a_failing_host_with_one_running_actor_at_a_time_until_the_host_is_repaired() {
    ManualMember broken = startWithEjectedHost();
    long stops = cluster.stops();
    cluster.pass(LEASE.multipliedBy(120));
    assertThat(cluster.stops() - stops).as("after about 1, 3, 7, 15, 31, 63 and 95 leases").isEqualTo(7);

    repair(broken);
    cluster.until(() -> count(broken) >= 18);
    assertThat(broken.driver().health().isHealthy()).isTrue();
  }

  @Test
  void a_repaired_host_gets_its_trial_actor_although_different_strategies_have_paused_rebalancing() {
    ManualMember broken = startWithEjectedHost();
    cluster.strategy = LeastLoaded.acrossZones("zone");
    cluster.join("canary");
    cluster.pass(LEASE.multipliedBy(2));

    repair(broken);
    cluster.until(() -> !broken.complainsOf(Code.HOST_FAILING));
    cluster.pass(LEASE.multipliedBy(10));

    assertThat(count(broken)).isEqualTo(1);
  }

  @Test
  void a_host_excluded_for_start_failures_keeps_its_running_actors() {
    ManualMember n1 = cluster.join("n1");
    ManualMember n2 = cluster.join("n2");
    place(n1, "old", 20);
    cluster.until(() -> cluster.running() == 20);
    fails(n2, "");
    place(n1, "new", 10);
    cluster.until(() -> n2.complainsOf(Code.HOST_FAILING));
    cluster.pass(LEASE.multipliedBy(20));

    assertThat(count(n2)).isEqualTo(10);
    assertThat(count(n1)).isEqualTo(20);
    assertThat(n2.listener().events()).noneMatch(event -> event.startsWith("deactivated"));
  }

  @Test
  void broken_hosts_are_excluded_and_all_actors_run_even_if_the_placement_strategy_prefers_those_hosts() {
    cluster.strategy = Hosts.HIGHEST;
    ManualMember n1 = cluster.join("n1");
    cluster.joinBroken("n2");
    cluster.joinBroken("n3");
    place(n1, "shard", 20);

    assertThat(cluster.until(() -> count(n1) == 20)).isLessThan(LEASE.multipliedBy(2));
    cluster.until(() -> cluster.status().failingHosts().size() == 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 30})
  @Tag("slow")
  void actors_that_fail_on_every_host_cause_no_host_to_be_excluded_from_placement(int poisoned) {
    List<ManualMember> hosts = List.of(cluster.join("n1"), cluster.join("n2"), cluster.join("n3"));
    hosts.forEach(host -> fails(host, "poison"));
    place(hosts.get(0), "poison", poisoned);
    for (int poll = 0; poll < 4 * 30; poll++) {
      cluster.pass(POLL);
      assertThat(cluster.status().failingHosts()).isEmpty();
    }

    assertThat(place(hosts.get(0), "good", 30)).contains("n1", "n2", "n3");
  }

  @Test
  @Tag("slow")
  void a_host_excluded_for_start_failures_receives_all_actors_if_no_other_host_remains() {
    ManualMember broken = startWithEjectedHost();
    healthy.forEach(cluster::leave);
    assertThat(place(broken, "new", 5)).containsOnly("n3");
    cluster.pass(LEASE);
    repair(broken);

    assertThat(cluster.until(() -> count(broken) == 65)).isLessThan(LEASE.multipliedBy(2));
    cluster.pass(POLL);
    assertThat(cluster.status().failingHosts()).isEmpty();
  }

  @Test
  @Tag("slow")
  void actors_in_restart_backoff_start_as_soon_as_another_host_joins() {
    ManualMember broken = cluster.joinBroken("n1");
    place(broken, "shard", 20);
    cluster.pass(Duration.ofMinutes(6));
    ManualMember n2 = cluster.join("n2");

    assertThat(cluster.until(() -> count(n2) == 20)).isLessThanOrEqualTo(POLL.multipliedBy(2));
  }

  @Test
  @Tag("slow")
  void the_restart_backoff_of_an_actor_ends_when_the_host_of_its_last_failure_leaves() {
    ManualMember n1 = cluster.joinBroken("n1");
    ManualMember n2 = cluster.joinBroken("n2");
    place(n1, "shard", 1);
    cluster.pass(Duration.ofMinutes(6));
    cluster.until(() -> cluster.status().hosts().get(0).host().node().equals(n2.context().self())
        && cluster.status().actorsReleased() == 1);
    repair(n1);
    cluster.leave(n2);

    assertThat(cluster.until(() -> count(n1) == 1)).isLessThanOrEqualTo(POLL.multipliedBy(2));
  }

  @Test
  void a_successful_start_resets_the_restart_backoff_of_an_actor() {
    ManualMember n1 = cluster.joinBroken("n1");
    ActorId actor = ActorId.of("a");
    n1.driver().actors().activate(actor).join();
    cluster.pass(Duration.ofMinutes(2));
    repair(n1);
    cluster.until(() -> count(n1) == 1);
    n1.driver().actors().deactivate(actor).join();
    fails(n1, "");
    n1.driver().actors().activate(actor).join();
    repair(n1);

    assertThat(cluster.until(() -> count(n1) == 1)).isLessThanOrEqualTo(POLL.multipliedBy(3));
  }

  @Test
  @Tag("slow")
  void store_calls_grow_at_most_linearly_with_the_number_of_actors_when_a_host_is_broken() {
    assertThat(callsUntilAllRun(10_000)).isLessThanOrEqualTo(10 * callsUntilAllRun(1_000));
  }

  private static long callsUntilAllRun(int actors) {
    Hosts ten = new Hosts();
    IntStream.range(1, 10).forEach(i -> ten.join("n" + i));
    ManualMember broken = ten.joinBroken("n10");
    AtomicLong calls = new AtomicLong();
    ten.link.onCall(call -> calls.incrementAndGet());
    place(broken, "shard", actors);
    ten.until(() -> ten.running() == actors && broken.complainsOf(Code.HOST_FAILING));
    return calls.get();
  }
}
