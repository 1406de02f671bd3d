package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that a strategy's actor limit per node holds even if other members fill the node concurrently. */
class PlacementLimitTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final int LIMIT = 20;

  private final MemoryStore store = new MemoryStore();
  /** Each call of n1's strategy runs one of these actions, after the node loads have been read. */
  private final Deque<Runnable> meanwhile = new ArrayDeque<>();
  private final ManualMember n1 =
      member("n1", "n2", () -> Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run));
  private final ManualMember n2 = member("n2", "n2", () -> {});
  private final ManualMember n3 = member("n3", "n2", () -> {});
  private int others;

  /** Returns a member whose strategy declares the limit, but ignores loads and always chooses {@code target}. */
  private ManualMember member(String id, String target, Runnable inCall) {
    return new ManualMember(id, store, Runnable::run, Runnable::run, Runnable::run, new PlacementStrategy() {
      @Override
      public Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
        inCall.run();
        return candidates.stream().collect(Collectors.toMap(MigrationCandidate::actor, _ -> NodeId.of(target)));
      }

      @Override
      public OptionalLong limit(NodeLoad node) {
        return OptionalLong.of(LIMIT);
      }
    });
  }

  private void placeOthers(int count) {
    for (int i = 0; i < count; i++) {
      n2.driver().actors().place(ActorId.of("other-" + others++)).join();
    }
  }

  private static void activate(ManualMember at, int count) {
    IntStream.range(0, count).forEach(i -> at.driver().actors().activate(ActorId.of("a" + i)).join());
  }

  private static int count(ManualMember member) {
    return member.driver().actors().count();
  }

  @Test
  void a_placement_request_is_refused_if_concurrent_placements_fill_the_target_node_to_its_actor_limit() {
    ManualMember.join(n1, n2);
    n1.triesAgain();
    meanwhile.add(() -> placeOthers(LIMIT));

    assertThatThrownBy(() -> n1.advanceUntilDone(n1.driver().actors().place(ActorId.of("a"))))
        .hasCauseInstanceOf(ActorRefusedException.class).hasMessageContaining("TARGET_NOT_ACTIVE");
    ManualMember.advance(LEASE, n1, n2);
    assertThat(count(n2)).isEqualTo(LIMIT);
  }

  @Test
  void a_placement_request_succeeds_after_repeated_conflicts_with_other_placements_on_a_capped_node() {
    HookedLink link = new HookedLink(store);
    ManualMember requester =
        new ManualMember("n1", link, Runnable::run, Runnable::run, Runnable::run, new LeastLoaded(LIMIT));
    ManualMember.join(requester, n2);
    activate(requester, LIMIT);
    requester.triesAgain();
    requester.setRandom(0.01);
    link.onCall(call -> {
      if (call.name().equals("addWriteConflict") && others < LIMIT - 1) {
        placeOthers(1);
      }
    });

    assertThat(requester.advanceUntilDone(requester.driver().actors().place(ActorId.of("late"))).host().node().value())
        .isEqualTo("n2");
    assertThat(others).isEqualTo(LIMIT - 1);
  }

  @Test
  void actors_wait_for_capacity_if_the_target_reaches_its_limit_during_a_migration() {
    ManualMember.join(n1, n2, n3);
    activate(n3, 10);
    meanwhile.add(() -> placeOthers(LIMIT - 4));

    ManualMember.advance(LEASE.multipliedBy(10), n1, n2);
    assertThat(count(n2)).isEqualTo(LIMIT);
    assertThat(n1.actorsDue()).isEqualTo(6);
    assertThat(n1.complainsOf(Complaint.Code.MIGRATION_STUCK)).isTrue();

    IntStream.range(0, 6).forEach(i -> n2.driver().actors().deactivate(ActorId.of("other-" + i)).join());
    ManualMember.advance(LEASE, n1, n2);
    assertThat(n2.driver().actors().running().keySet()).filteredOn(actor -> actor.value().startsWith("a")).hasSize(10);
  }

  @Test
  void remaining_actors_are_left_to_the_primary_if_the_target_reaches_its_limit_during_a_handover() {
    ManualMember.join(n2, n1);
    activate(n1, 10);
    meanwhile.add(() -> placeOthers(LIMIT - 4));

    CompletableFuture<?> left = n1.driver().leave();
    ManualMember.timeUntil(left::isDone, LEASE.dividedBy(10), n1, n2);

    assertThat(left).isCompleted();
    assertThat(count(n2)).isEqualTo(LIMIT);
    assertThat(n2.actorsDue()).isEqualTo(6);
  }

  @Test
  void the_primary_places_stopped_actors_again_if_the_target_reaches_its_limit_during_rebalancing() {
    ManualMember primary = member("n0", "n1", () -> {});
    ManualMember.join(primary, n1, n2);
    IntStream.range(0, 10).forEach(i -> primary.driver().actors().place(ActorId.of("a" + i)).join());
    meanwhile.add(() -> placeOthers(LIMIT));

    ManualMember.advance(LEASE.multipliedBy(10), primary, n1, n2);

    assertThat(n1.listener().events()).anyMatch(event -> event.startsWith("deactivated"));
    assertThat(count(n2)).isEqualTo(LIMIT);
    assertThat(count(n1)).isEqualTo(10);
  }

  @Test
  void the_actor_limit_does_not_apply_to_explicit_moves_and_activations() {
    ManualMember primary = member("n0", "n1", () -> {});
    ManualMember.join(primary, n1, n2);
    IntStream.range(0, LIMIT).forEach(i -> primary.driver().actors().place(ActorId.of("b" + i)).join());
    ManualMember.timeUntil(() -> count(n2) == LIMIT, LEASE.dividedBy(10), primary, n1, n2);
    activate(n1, 1);

    n1.advanceUntilDone(n1.driver().actors().move(ActorId.of("a0"), NodeId.of("n2")));
    n2.driver().actors().activate(ActorId.of("c")).join();
    ManualMember.advance(LEASE, primary, n1, n2);

    assertThat(count(n2)).isEqualTo(LIMIT + 2);
  }

  @Test
  void concurrent_placement_requests_from_three_members_fill_each_host_exactly_to_its_actor_limit() throws Exception {
    // The long lease keeps a stall of the machine from timing out a request.
    MembershipConfig config = TestMembers.leaseOfMinutes(1);
    List<ClusterMember> members = new ArrayList<>();
    try {
      for (int i = 0; i < 6; i++) {
        members.add(ClusterMember.builder("test", NodeId.of("n" + i), store).hostsActors(i < 3)
            .config(config).placement(new LeastLoaded(10)).start());
        members.get(i).join().get(1, TimeUnit.MINUTES);
      }
      List<CompletableFuture<String>> answers = IntStream.range(0, 90)
          .mapToObj(i -> members.get(3 + (i % 3)).actors().place(ActorId.of("a" + i))
              .handle((placed, thrown) -> thrown == null ? placed.host().node().value()
                  : ((ActorRefusedException) thrown).reason().name()))
          .toList();

      assertThat(answers.stream().collect(Collectors.groupingBy(CompletableFuture::join, Collectors.counting())))
          .isEqualTo(Map.of("n0", 10L, "n1", 10L, "n2", 10L, "TARGET_NOT_ACTIVE", 60L));
    } finally {
      members.forEach(ClusterMember::close);
    }
  }
}
