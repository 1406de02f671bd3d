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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that keeps failing to start actors gets none, apart from trials. */
class FailingHostTest {
  private final Hosts cluster = new Hosts();
  private final List<ManualMember> sound = new ArrayList<>();

  /** Two hosts run 60 actors, and a third joins at which every start throws. */
  private ManualMember failingBesideTwo() {
    sound.add(cluster.join("n1"));
    sound.add(cluster.join("n2"));
    // As in reality, they do not rebalance at the same instant.
    sound.get(1).draws(0.77);
    place(sound.get(0), "shard", 60);
    cluster.until(() -> cluster.running() == 60);
    ManualMember broken = cluster.joinBroken("n3");
    cluster.until(() -> broken.complainsOf(Code.HOST_FAILING) && cluster.running() == 60);
    return broken;
  }

  @Test
  void when_a_node_fails_every_start_then_it_says_so_and_rebalancing_stops_no_more_actors() {
    ManualMember broken = failingBesideTwo();
    long stops = cluster.stops();
    cluster.pass(LEASE.dividedBy(2));

    assertThat(stops).as("until the ejection").isLessThanOrEqualTo(4);
    assertThat(cluster.stops()).isEqualTo(stops);
    assertThat(cluster.running()).isEqualTo(60);
    assertThat(cluster.status().failingHosts()).containsExactly(broken.context().self());
    assertThat(cluster.status().takers()).extracting(NodeId::value).containsExactly("n1", "n2");
    assertThat(new Doctor(cluster.store, "test").examine().orElseThrow().defects()).isEmpty();
  }

  /** Two hosts run 200 actors, and a third joins whose callbacks wait in this queue. */
  private ManualMember slowBesideTwo(Queue<Runnable> held) {
    sound.add(cluster.join("n1"));
    sound.add(cluster.join("n2"));
    sound.get(1).draws(0.77);
    place(sound.get(0), "shard", 200);
    cluster.until(() -> cluster.running() == 200);
    return cluster
        .join(new ManualMember("n3", cluster.store, Hosting.ANY, Hosts.SETTINGS, cluster.strategy, held::add));
  }

  /** Runs the held callbacks once in each of these periods, until the condition holds. */
  private Duration releaseEvery(Duration period, Queue<Runnable> held, BooleanSupplier condition) {
    Duration passed = Duration.ZERO;
    for (; !condition.getAsBoolean(); passed = passed.plus(period)) {
      assertThat(passed).isLessThan(LEASE.multipliedBy(25));
      // Rebalancing picks other actors each time.
      sound.get(0).draws(passed.toSeconds() % 97 / 97.0);
      cluster.pass(period);
      Stream.generate(held::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
    }
    return passed;
  }

  @Test
  void when_the_starts_of_a_new_node_hang_then_they_go_elsewhere_and_only_trials_follow() {
    ManualMember hung = slowBesideTwo(new ArrayDeque<>());

    cluster.pass(LEASE.multipliedBy(20));

    assertThat(cluster.stops()).as("two, and a trial after 1, 2 and 4 leases").isEqualTo(5);
    assertThat(count(sound.get(0)) + count(sound.get(1))).isEqualTo(200);
    assertThat(hung.complainsOf(Code.HOST_FAILING)).isTrue();
  }

  @Test
  void when_the_starts_of_a_new_node_fail_slowly_then_rebalancing_stops_only_a_few_actors() {
    Queue<Runnable> held = new ArrayDeque<>();
    ManualMember broken = slowBesideTwo(held);
    fails(broken, "");

    releaseEvery(LEASE.dividedBy(2), held, () -> broken.complainsOf(Code.HOST_FAILING));

    assertThat(cluster.stops()).isLessThanOrEqualTo(4);
  }

  @Test
  void when_the_starts_of_a_new_node_succeed_slowly_then_it_gets_its_share_without_another_pause() {
    Queue<Runnable> held = new ArrayDeque<>();
    ManualMember slow = slowBesideTwo(held);

    assertThat(releaseEvery(LEASE.dividedBy(2), held, () -> starts(slow) >= 30)).isLessThan(LEASE.multipliedBy(5));
  }

  @Test
  void when_a_node_is_failing_then_no_actor_is_placed_at_it_moved_to_it_or_handed_to_it() {
    ManualMember broken = failingBesideTwo();
    long starts = starts(broken);
    Actors actors = sound.get(1).driver().actors();

    assertThat(place(sound.get(0), "new", 20)).doesNotContain("n3");
    assertThatThrownBy(() -> actors.move(actors.running().firstKey(), broken.context().self()).join())
        .hasMessageContaining("TARGET_NOT_ACTIVE");
    cluster.leave(sound.get(1));
    cluster.until(() -> count(sound.get(0)) == 80);
    assertThat(starts(broken)).isEqualTo(starts);
  }

  @Test
  void when_the_primary_crashes_then_its_successor_gives_the_failing_node_only_a_trial() {
    ManualMember broken = failingBesideTwo();
    long starts = starts(broken);
    cluster.crash(sound.get(0));
    cluster.until(() -> count(sound.get(1)) == 60);

    assertThat(starts(broken)).isEqualTo(starts + 1);
  }

  @Test
  void when_actors_are_placed_all_the_time_then_trials_become_rare_and_the_first_after_a_repair_ends_them() {
    ManualMember broken = failingBesideTwo();
    long starts = starts(broken);
    long stops = cluster.stops();
    for (int poll = 0; poll < 4 * 60; poll++) {
      place(sound.get(0), "new" + poll + "-", 2);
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
  void when_no_actor_needs_a_node_for_long_then_single_running_ones_are_the_trials_and_a_repaired_node_returns() {
    ManualMember broken = failingBesideTwo();
    long stops = cluster.stops();
    cluster.pass(LEASE.multipliedBy(120));
    assertThat(cluster.stops() - stops).as("after about 1, 3, 7, 15, 31, 63 and 95 leases").isEqualTo(7);

    repair(broken);
    cluster.until(() -> count(broken) >= 18);
    assertThat(broken.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_a_node_with_running_actors_begins_to_fail_then_it_keeps_them() {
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
  void when_a_strategy_prefers_two_broken_nodes_whatever_has_failed_then_all_actors_run_and_both_are_failing() {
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
  void when_some_actors_fail_everywhere_then_no_node_is_failing(int poisoned) {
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
  void when_the_only_hosts_left_are_failing_then_they_take_all_actors_and_run_them_once_they_are_repaired() {
    ManualMember broken = failingBesideTwo();
    sound.forEach(cluster::leave);
    assertThat(place(broken, "new", 5)).containsOnly("n3");
    cluster.pass(LEASE);
    repair(broken);

    assertThat(cluster.until(() -> count(broken) == 65)).isLessThan(LEASE.multipliedBy(2));
    cluster.pass(POLL);
    assertThat(cluster.status().failingHosts()).isEmpty();
  }

  @Test
  void when_actors_have_earned_long_waits_at_a_broken_node_then_they_start_as_soon_as_another_host_joins() {
    ManualMember broken = cluster.joinBroken("n1");
    place(broken, "shard", 20);
    cluster.pass(Duration.ofMinutes(6));
    ManualMember n2 = cluster.join("n2");

    assertThat(cluster.until(() -> count(n2) == 20)).isLessThanOrEqualTo(POLL.multipliedBy(2));
  }

  @Test
  void when_the_node_that_failed_last_leaves_then_its_actors_wait_no_longer() {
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
  void when_an_actor_has_started_after_many_failures_then_its_next_failure_is_a_first_one() {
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
  void when_there_are_ten_times_the_actors_then_a_broken_node_costs_at_most_ten_times_the_calls_of_the_store() {
    assertThat(callsUntilAllRun(10_000)).isLessThanOrEqualTo(10 * callsUntilAllRun(1_000));
  }

  private static long callsUntilAllRun(int actors) {
    Hosts ten = new Hosts();
    IntStream.range(1, 10).forEach(i -> ten.join("n" + i));
    ManualMember broken = ten.joinBroken("n10");
    AtomicLong calls = new AtomicLong();
    ten.way.onCall(call -> calls.incrementAndGet());
    place(broken, "shard", actors);
    ten.until(() -> ten.running() == actors && broken.complainsOf(Code.HOST_FAILING));
    return calls.get();
  }
}
