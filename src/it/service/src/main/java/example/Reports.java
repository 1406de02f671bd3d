package example;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The job of the leader of the election {@code reports}: it places the {@link Shard shards}, and adds up their counts.
 * It writes behind the leader's fence.
 */
final class Reports {
  private static final List<ActorId> SHARDS =
      IntStream.range(0, 8).mapToObj(number -> ActorId.of("shard-" + number)).toList();

  private final ClusterMember member;
  private final Store store;
  private final Election reports;
  private final Bytes counts;
  private final Bytes report;

  Reports(ClusterMember member, Store store) {
    this.member = member;
    this.store = store;
    this.reports = member.election("reports");
    this.counts = Shard.counts(member.cluster());
    this.report = Bytes.utf8(member.cluster() + "/report");
    reports.whileLeading(this::writeReports);
  }

  /** Runs while this member leads. If the job throws, for example in an outage, another member may take over. */
  private void writeReports() throws InterruptedException {
    while (true) {
      SHARDS.forEach(member.actors()::place); // Changes nothing for a shard that has a host.
      reports.fence().ifPresent(this::writeReport);
      TimeUnit.SECONDS.sleep(1); // Throws when leadership ends, which ends the job.
    }
  }

  private void writeReport(Fence fence) {
    store.run(transaction -> {
      fence.check(transaction);
      long sum = transaction.snapshot().getRange(KeyRange.prefix(counts)).stream() // Avoids conflicts with shards.
          .mapToLong(count -> count.value().littleEndianLong()).sum();
      transaction.set(report, Bytes.utf8(sum + " rounds, says leader " + fence.token()));
    });
  }

  boolean areWrittenHere() {
    return reports.isLeader();
  }
}
