package dev.rollcall.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.RecordingStore;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.store.StoreFixture;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the cost of one migration transaction does not depend on the size of the backlog. */
class LargeMigrationTest {
  private static final int ACTORS = 100_000;

  /** FoundationDB's transaction size limit. */
  private static final long MAX_BYTES = 10_000_000;

  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n4 = cluster.member("n4");

  LargeMigrationTest() {
    cluster.member("n3");
  }

  private static ActorId actor(int number) {
    return ActorId.of(String.format("account-%06d", number));
  }

  private void n4Hosts(int actors) {
    for (int from = 0; from < actors; from += 1_000) {
      int first = from;
      StoreFixture.commit(cluster.cluster.store, transaction -> {
        WritablePlacements placements = Placements.writable(transaction, cluster.keys());
        for (int i = first; i < Math.min(first + 1_000, actors); i++) {
          placements.place(actor(i), n4.actorHost());
        }
        placements.count();
      });
    }
  }

  /** The bytes committed and read per migration batch. */
  private record Cost(LongSummaryStatistics committed, LongSummaryStatistics read) {}

  /** Migrates up to {@code batches} batches and returns their cost. */
  private Cost migrates(int batches, int batch) {
    Cost cost = new Cost(new LongSummaryStatistics(), new LongSummaryStatistics());
    Migration.Progress progress;
    do {
      RecordingStore recording = new RecordingStore(cluster.cluster.store);
      progress = new Migration(n1.process.contextWith(recording), batch).step(n1.process.state);
      assertThat(progress.refusal()).isEmpty();
      assertThat(progress.moved()).isNotEmpty();
      cost.committed().accept(recording.bytesCommitted);
      cost.read().accept(recording.bytesRead);
    } while (!progress.isDone() && cost.read().getCount() < batches);
    return cost;
  }

  private Cost costWith(int actors) {
    n4Hosts(actors);
    cluster.fails(n4, n2);
    Cost cost = migrates(10, MigrationQueue.BATCH);
    cluster.assertConsistent();
    return cost;
  }

  @Test
  @Tag("slow")
  void the_cost_of_a_batch_is_independent_of_the_migration_backlog() {
    Cost few = new LargeMigrationTest().costWith(MigrationQueue.BATCH);
    Cost many = costWith(ACTORS);
    assertThat(few.committed().getCount()).isEqualTo(1);
    assertThat(many.committed().getMax()).isLessThan(MAX_BYTES / 50)
        .isLessThan(few.committed().getMin() * 11 / 10);
    assertThat(many.read().getMax()).isLessThan(50_000).isLessThan(few.read().getMin() * 11 / 10);
    n2.activates(cluster.arrivals(n2).get(0));
    cluster.assertConsistent();
  }

  @Test
  void the_largest_batch_with_the_longest_names_is_far_below_the_transaction_size_limit() {
    String longest = "x".repeat(120);
    SteppedHost host = cluster.member("h" + longest);
    cluster.member("t" + longest);
    for (int i = 0; i < MigrateActors.MAX_ACTORS; i++) {
      host.activates(ActorId.of(longest + String.format("%08d", i)));
    }
    cluster.fails(host, n2);
    Cost cost = migrates(2, MigrateActors.MAX_ACTORS);
    assertThat(cost.committed().getCount()).isEqualTo(1);
    assertThat(cost.committed().getMax()).isLessThan(MAX_BYTES / 4);
  }

  @Test
  void the_cost_of_marking_a_node_as_failed_is_independent_of_its_actor_count() {
    assertThat(costOfFailing(10_000)).isEqualTo(new LargeMigrationTest().costOfFailing(0));
  }

  /** Gives a node this many actors and marks it as failed. Returns the bytes that the marking read and committed. */
  private List<Long> costOfFailing(int actors) {
    n4Hosts(actors);
    cluster.cluster.fallsSilent(n4.process);
    n2.process.does(new DetectFailure(), n4.process);
    RecordingStore recording = new RecordingStore(cluster.cluster.store);
    assertThat(new MarkNodeFailed().perform(n2.process.contextWith(recording), n2.process.state, n4.id))
        .isInstanceOf(StepOutcome.Performed.class);
    return List.of(recording.bytesRead, recording.bytesCommitted);
  }
}
