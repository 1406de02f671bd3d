package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.POLL;
import static dev.rollcall.runtime.actors.Hosts.count;
import static dev.rollcall.runtime.actors.Hosts.place;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.actors.Hosts;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that what a strategy does for one actor affects no other, in each source of the {@link Placer}. */
class DeclinedActorsTest {
  private final Hosts cluster = new Hosts();
  private final Queue<Runnable> workers = new ArrayDeque<>();
  private PlacementStrategy strategy = Hosts.HIGHEST;
  private int calls;

  /** What a strategy does for the actors whose names begin with "gpu". These sort before the others. */
  enum Decline {
    OMITS, CHOOSES_NULL, CHOOSES_A_STRANGER, RETURNS_NULL, THROWS;

    Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
      Map<Boolean, List<MigrationCandidate>> byGpu =
          candidates.stream().collect(Collectors.partitioningBy(each -> each.actor().value().startsWith("gpu")));
      Map<ActorId, NodeId> chosen = new HashMap<>(new LeastLoaded().choose(byGpu.get(false), loads));
      for (MigrationCandidate candidate : byGpu.get(true)) {
        switch (this) {
          case OMITS -> {}
          case CHOOSES_NULL -> chosen.put(candidate.actor(), null);
          case CHOOSES_A_STRANGER -> chosen.put(candidate.actor(), NodeId.of("stranger"));
          case RETURNS_NULL -> {
            return null;
          }
          case THROWS -> throw new IllegalStateException("no node for " + candidate.actor());
        }
      }
      return chosen;
    }
  }

  DeclinedActorsTest() {
    cluster.strategy = (candidates, loads) -> {
      calls++;
      return strategy.choose(candidates, loads);
    };
  }

  /** Adds a host with this many "gpu" actors and 30 others. */
  private ManualMember gpuHost(int pinned) {
    ManualMember host = cluster.join("n9");
    place(host, "gpu", pinned);
    place(host, "web", 30);
    cluster.until(() -> count(host) == pinned + 30);
    return host;
  }

  private ManualMember requester(PlacementStrategy placement) {
    return cluster.join(new ManualMember("n2", cluster.store, Runnable::run, workers::add, Runnable::run, placement));
  }

  private List<CompletableFuture<Placement>> placeTogether(ManualMember requester, String... actors) {
    List<CompletableFuture<Placement>> placed =
        Stream.of(actors).map(ActorId::of).map(requester.driver().actors()::place).toList();
    while (!workers.isEmpty()) {
      workers.remove().run();
    }
    assertThat(placed).allMatch(CompletableFuture::isDone);
    return placed;
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void declined_actors_do_not_delay_the_migration_of_others(Decline decline) {
    ManualMember primary = cluster.join("n1");
    cluster.crash(gpuHost(1_050));
    strategy = decline::choose;
    cluster.until(() -> primary.listener().events().contains("failed n9"));

    assertThat(cluster.until(() -> count(primary) == 30)).isLessThanOrEqualTo(POLL.dividedBy(8));
    strategy = new LeastLoaded();
    assertThat(cluster.until(() -> count(primary) == 1_080)).isLessThanOrEqualTo(POLL.multipliedBy(2));
  }

  @Test
  @Tag("slow")
  void actors_that_have_long_been_declined_are_retried_at_a_limited_rate_and_do_not_delay_a_later_migration() {
    ManualMember primary = cluster.join("n1");
    ManualMember later = cluster.join("n2");
    later.driver().actors().activate(ActorId.of("late")).join();
    cluster.crash(gpuHost(3_000));
    strategy = Decline.OMITS::choose;
    cluster.until(() -> cluster.running() == 31);
    calls = 0;
    cluster.pass(POLL.multipliedBy(6));
    assertThat(calls).isBetween(30, 16 * 6);

    cluster.crash(later);
    cluster.until(() -> primary.listener().events().contains("failed n2"));

    assertThat(cluster.until(() -> count(primary) == 31)).isLessThanOrEqualTo(POLL.dividedBy(8));
  }

  @Test
  void a_failure_in_one_batch_stays_a_health_issue_while_the_primary_reads_other_batches() {
    ManualMember primary = cluster.join("n1");
    cluster.crash(gpuHost(300));
    strategy = (candidates, loads) -> candidates.get(0).actor().value().equals("gpu0") ? null : Map.of();
    cluster.until(() -> primary.complainsOf(Code.PLACEMENT_FAILED));

    for (int i = 0; i < 24; i++) {
      cluster.pass(POLL.dividedBy(8));
      assertThat(primary.complainsOf(Code.PLACEMENT_FAILED)).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_leaving_member_hands_over_the_other_actors_and_soon_gives_up_on_declined_ones(Decline decline) {
    ManualMember primary = cluster.join("n1");
    ManualMember host = gpuHost(150);
    strategy = decline::choose;

    // The primary does not run, so only the handover can move actors.
    CompletableFuture<Void> left = host.driver().leave();
    assertThat(ManualMember.timeUntil(() -> primary.actorsDue() == 150, POLL.dividedBy(8), host)).isLessThan(POLL);
    assertThat(ManualMember.timeUntil(left::isDone, POLL.dividedBy(8), host)).isLessThanOrEqualTo(POLL.multipliedBy(2));

    assertThat(primary.actorsDue()).isEqualTo(150);
    cluster.until(() -> count(primary) == 30);
  }

  @ParameterizedTest
  @EnumSource
  void a_leaving_member_waits_while_the_primary_moves_the_actors_that_its_own_strategy_declined(Decline decline) {
    ManualMember primary = cluster.join("n1");
    ManualMember host = gpuHost(5);
    strategy = decline::choose;
    CompletableFuture<Void> left = host.driver().leave();
    ManualMember.advance(POLL, host);

    for (int i = 0; i < 5; i++) {
      assertThat(left).isNotDone();
      ActorId next = ActorId.of("gpu" + i);
      strategy = (candidates, loads) -> Map.of(next, NodeId.of("n1"));
      cluster.until(() -> primary.driver().actors().runs(next));
    }

    cluster.until(left::isDone);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void a_leaving_member_waits_for_a_strategy_that_begins_to_throw_for_all_actors(int answers) {
    ManualMember primary = cluster.join("n1");
    ManualMember host = gpuHost(150);
    calls = 0;
    strategy = (candidates, loads) -> {
      if (calls <= answers) {
        return new LeastLoaded().choose(candidates, loads);
      }
      throw new IllegalStateException("the scheduler is unavailable");
    };
    CompletableFuture<Void> left = host.driver().leave();

    cluster.pass(POLL.multipliedBy(8));
    assertThat(left).isNotDone();

    strategy = new LeastLoaded();
    cluster.until(left::isDone);
    assertThat(primary.actorsDue()).isZero();
  }

  @Test
  void a_leaving_member_soon_gives_up_on_a_whole_batch_that_throws_if_the_strategy_answers_for_the_next() {
    cluster.join("n1");
    ManualMember host = gpuHost(MigrationQueue.BATCH);
    strategy = Decline.THROWS::choose;

    assertThat(cluster.until(host.driver().leave()::isDone)).isLessThanOrEqualTo(POLL.multipliedBy(3));
  }

  @Test
  void a_leaving_member_soon_gives_up_if_the_strategy_omits_all_actors() {
    cluster.join("n1");
    ManualMember host = gpuHost(5);
    strategy = (candidates, loads) -> Map.of();

    assertThat(cluster.until(host.driver().leave()::isDone)).isLessThanOrEqualTo(POLL.multipliedBy(3));
  }

  @Test
  @Tag("slow")
  void a_strategy_that_throws_for_all_actors_is_retried_with_one_batch_per_poll() {
    ManualMember primary = cluster.join("n1");
    cluster.crash(gpuHost(1_000));
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("the scheduler is unavailable");
    };
    cluster.until(() -> primary.complainsOf(Code.PLACEMENT_FAILED));
    cluster.pass(POLL);
    calls = 0;

    cluster.pass(POLL.multipliedBy(4));

    assertThat(calls).isBetween(4, 4 * 7);
    strategy = new LeastLoaded();
    assertThat(cluster.until(() -> count(primary) == 1_030)).isLessThanOrEqualTo(POLL.multipliedBy(2));
  }

  @Test
  void a_strategy_that_stays_unavailable_is_asked_about_single_actors_with_backoff() {
    ManualMember primary = cluster.join("n1");
    cluster.crash(gpuHost(70));
    strategy = (candidates, loads) -> null;
    calls = 0;
    cluster.until(() -> primary.complainsOf(Code.PLACEMENT_FAILED));
    assertThat(calls).isEqualTo(1 + 6);
    cluster.pass(POLL.multipliedBy(8));

    calls = 0;
    cluster.pass(POLL.multipliedBy(16));

    assertThat(calls).isEqualTo(16 + 4 * 6);
  }

  @Test
  void the_only_actor_for_which_the_strategy_does_not_throw_gets_its_turn() {
    ManualMember primary = cluster.join("n1");
    cluster.crash(gpuHost(0));
    strategy = (candidates, loads) -> candidates.stream().allMatch(each -> each.actor().value().equals("web1"))
        ? new LeastLoaded().choose(candidates, loads) : null;
    cluster.until(() -> primary.complainsOf(Code.PLACEMENT_FAILED));
    assertThat(count(primary)).isZero();

    primary.setRandom(0.1);

    assertThat(cluster.until(() -> count(primary) == 1)).isLessThanOrEqualTo(POLL.multipliedBy(2));
  }

  @Test
  void an_earlier_answer_shows_that_a_strategy_that_throws_for_nearly_all_actors_is_available() {
    ManualMember requester = requester(Decline.THROWS::choose);
    placeTogether(requester, "earlier");
    String[] actors = IntStream.range(0, 100).mapToObj(i -> i == 1 ? "web" : "gpu" + i).toArray(String[]::new);

    assertThat(placeTogether(requester, actors).get(1)).isCompleted();
  }

  @Test
  void new_requests_during_a_backoff_cost_four_calls_and_do_not_fail_one_for_a_placed_actor() {
    ManualMember requester = requester(cluster.strategy);
    placeTogether(requester, "earlier");
    strategy = (candidates, loads) -> null;
    placeTogether(requester, "a", "b");
    calls = 0;

    assertThat(placeTogether(requester, "earlier", "c", "d", "e", "f", "g").get(0)).isCompleted();
    assertThat(calls).isEqualTo(4);
  }

  @Test
  void a_leaving_member_waits_for_an_unavailable_strategy_that_has_placed_its_actors() {
    cluster.join("n1");
    ManualMember host = cluster.join("n9");
    place(host, "web", 10);
    cluster.until(() -> count(host) == 10);
    strategy = (candidates, loads) -> null;

    CompletableFuture<Void> left = host.driver().leave();
    cluster.pass(POLL.multipliedBy(8));

    assertThat(left).isNotDone();
  }

  @Test
  void a_request_does_not_wait_until_the_primary_has_halved_a_batch() throws InterruptedException {
    ManualMember primary = cluster.join("n1");
    cluster.crash(gpuHost(4));
    ActorId urgent = ActorId.of("urgent");
    Thread request = new Thread(() -> primary.driver().actors().place(urgent).join());
    List<ActorId> asked = new CopyOnWriteArrayList<>();
    strategy = (candidates, loads) -> {
      asked.add(candidates.get(0).actor());
      if (asked.size() == 1) {
        request.start();
        await("the request waits").until(() -> !request.isAlive() || waitsForTheStrategy(request));
      }
      return Decline.THROWS.choose(candidates, loads);
    };

    cluster.until(() -> !asked.isEmpty());
    request.join();

    assertThat(asked.indexOf(urgent)).isEqualTo(1);
  }

  private static boolean waitsForTheStrategy(Thread thread) {
    return Stream.of(thread.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("choose"))
        && thread.getState() != Thread.State.RUNNABLE;
  }

  @ParameterizedTest
  @EnumSource
  void a_declined_actor_fails_only_its_own_request_and_the_others_are_spread_evenly(Decline decline) {
    cluster.join("n1");

    List<CompletableFuture<Placement>> placed = placeTogether(requester(decline::choose), "app", "gpu", "web");

    assertThatThrownBy(placed.get(1)::join).hasMessageContaining(switch (decline) {
      case THROWS -> "no node for gpu";
      case RETURNS_NULL -> "the placement strategy returned null";
      case OMITS, CHOOSES_NULL, CHOOSES_A_STRANGER -> "TARGET_NOT_ACTIVE";
    });
    assertThat(placed.get(0).join().host()).isNotEqualTo(placed.get(2).join().host());
  }

  @Test
  void a_limit_that_throws_fails_only_the_actors_that_were_assigned_to_that_node() {
    cluster.join("n1");
    ManualMember requester = requester(new PlacementStrategy() {
      @Override
      public Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
        return Map.of(ActorId.of("a"), loads.firstKey(), ActorId.of("b"), loads.lastKey());
      }

      @Override
      public OptionalLong limit(NodeLoad node) {
        if (node.node().equals(NodeId.of("n1"))) {
          throw new IllegalStateException("no tag");
        }
        return OptionalLong.empty();
      }
    });

    List<CompletableFuture<Placement>> placed = placeTogether(requester, "a", "b");

    assertThatThrownBy(placed.get(0)::join).hasRootCauseMessage("no tag");
    assertThat(placed.get(1)).isCompleted();
  }

  @Test
  void a_batch_is_not_split_once_the_strategy_has_run_for_a_poll_interval() {
    ManualMember requester = requester(cluster.strategy);
    strategy = (candidates, loads) -> {
      requester.pauseFor(POLL);
      throw new IllegalStateException("timed out");
    };

    assertThat(placeTogether(requester, "a", "b", "c")).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(calls).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void declined_actors_do_not_keep_the_others_from_being_rebalanced(Decline decline) {
    ManualMember host = gpuHost(450);
    strategy = decline::choose;
    ManualMember added = cluster.join("n1");

    cluster.pass(LEASE.multipliedBy(10));

    assertThat(count(added)).isEqualTo(30);
    assertThat(count(host)).isEqualTo(450);
  }
}
