package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeLoad;
import dev.rollcall.Refusal;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that placement transactions enforce per-node actor limits. */
class LimitsTest {
  private static final ActorOutcome CONFLICT = new ActorOutcome.Refused(Refusal.CONFLICT);
  private static final ActorOutcome FULL = new ActorOutcome.Refused(Refusal.TARGET_NOT_ACTIVE);

  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost target = cluster.member("target");

  @AfterEach
  void assertStoreIsConsistent() {
    cluster.assertConsistent();
  }

  private Limits limit(long max) {
    return new Limits(Map.of(target.id, max));
  }

  private ActorOutcome place(SteppedHost by, ActorId actor, long max) {
    return limit(max).on(new PlaceActor()).perform(by.process.context, by.process.state, actor, target.id);
  }

  private ActorOutcome handOver(SteppedHost by, long max, ActorId... actors) {
    return limit(max).on(new HandOverActors()).perform(by.process.context, by.process.state,
        SteppedHost.moves(target, actors));
  }

  @Test
  void a_batch_that_would_exceed_the_limit_of_its_target_is_refused() {
    n1.activates(A, B);
    assertThat(place(n2, C, 2)).isInstanceOf(ActorOutcome.Performed.class);

    assertThat(handOver(n1, 2, A, B)).isEqualTo(FULL);
    assertThat(handOver(n1, 2, A)).isInstanceOf(ActorOutcome.Performed.class);
    assertThat(place(n2, ActorId.of("d"), 2)).isEqualTo(FULL);
    assertThat(cluster.placements().load(target.actorHost())).isEqualTo(2);
  }

  @Test
  void if_two_concurrent_placements_compete_for_the_last_free_slot_on_a_node_the_later_one_conflicts() {
    assertThat(place(n1.during(() -> place(n2, B, 1)), A, 1)).isEqualTo(CONFLICT);

    n1.activates(A, C);
    assertThat(handOver(n1.during(() -> place(n2, ActorId.of("d"), 3)), 3, A, C)).isEqualTo(CONFLICT);
    assertThat(place(n2.during(() -> handOver(n1, 4, A, C)), ActorId.of("e"), 4)).isEqualTo(CONFLICT);
    assertThat(cluster.placements().load(target.actorHost())).isEqualTo(4);
  }

  @Test
  void concurrent_placements_do_not_abort_a_batch_handover_if_the_target_stays_within_its_actor_limit() {
    n1.activates(A, B);

    ActorOutcome outcome = handOver(n1.during(() -> {
      assertThat(place(n2, C, 3)).isInstanceOf(ActorOutcome.Performed.class);
      target.activates(ActorId.of("d"));
      target.deactivates(ActorId.of("d"));
    }), 3, A, B);

    assertThat(outcome).isInstanceOf(ActorOutcome.Performed.class);
  }

  @Test
  void placements_on_a_node_without_a_limit_do_not_conflict() {
    PlaceActor plain = new PlaceActor();
    Limits limits = new IsolatedStrategy(new LeastLoaded(), thrown -> {}, () -> false, all -> List.of())
        .limits(List.of(new NodeLoad(target.id, 0, Tags.NONE)), Map.of());
    assertThat(limits.on(plain)).isSameAs(plain);

    PlaceActor action = new Limits(Map.of(n2.id, 1L)).on(plain);
    n1.during(() -> action.perform(n2.process.context, n2.process.state, B, target.id));
    assertThat(action.perform(n1.process.context, n1.process.state, A, target.id))
        .isInstanceOf(ActorOutcome.Performed.class);
    assertThat(cluster.placements().load(target.actorHost())).isEqualTo(2);
  }

  @Test
  void actor_assignments_are_dropped_if_they_would_exceed_the_limit_of_their_target_node() {
    List<MigrationCandidate> candidates =
        Stream.of(A, B, C).map(actor -> new MigrationCandidate(actor, n1.actorHost())).toList();
    List<NodeLoad> nodes = List.of(new NodeLoad(target.id, 4, Tags.NONE), new NodeLoad(n2.id, 9, Tags.NONE));

    assertThat(limit(5).fit(candidates, nodes, Map.of(A, target.id, B, target.id, C, n2.id)))
        .isEqualTo(Map.of(A, target.id, C, n2.id));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void concurrent_capacity_reservations_fill_a_node_up_to_its_actor_limit_but_never_beyond(long seed) {
    Random random = new Random(seed);
    Store store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
    Keys keys = cluster.keys();
    ActorHost host = target.actorHost();
    Bytes counter = keys.actors().host(host);
    List<Transaction> open = new ArrayList<>();
    long max = 0;
    for (int step = 0; step < 5_000; step++) {
      if (open.size() > random.nextInt(6)) {
        try (Transaction transaction = open.remove(random.nextInt(open.size()))) {
          assertThat(transaction.tryCommit()).isNotInstanceOf(CommitOutcome.Unknown.class);
        }
      } else {
        Transaction transaction = store.begin();
        WritablePlacements placements = Placements.writable(transaction, keys);
        for (int steps = 1 + random.nextInt(3); steps > 0; steps--) {
          WritablePlacements ofStep = placements.forNextStep();
          int more = 1 + random.nextInt(2);
          if (ofStep.reserve(host, more, 8, random.nextBoolean())) {
            random.ints(more).forEach(name -> ofStep.place(ActorId.of("a" + name), host));
            ofStep.count();
          }
        }
        open.add(transaction);
      }
      try (Transaction transaction = store.begin()) {
        long load = new Placements(transaction.snapshot(), keys).load(host);
        max = Math.max(max, load);
        transaction.add(counter, random.nextInt(10) == 0 ? -random.nextLong(load + 1) : 0);
        assertThat(transaction.tryCommit()).isInstanceOf(CommitOutcome.Committed.class);
      }
    }
    open.forEach(Transaction::close);
    assertThat(max).isEqualTo(8);
  }
}
