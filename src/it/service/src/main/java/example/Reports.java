package example;

import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import java.util.concurrent.TimeUnit;

/**
 * A job that runs on the leader of the {@code reports} election. It sums the checkpoints of the {@link Shard shards},
 * and stores the total with a fenced write.
 */
final class Reports {
  private final Store store;
  private final Election reports;
  private final Bytes counts;
  private final Bytes report;

  Reports(ClusterMember member, Store store) {
    this.store = store;
    this.reports = member.election("reports");
    this.counts = Shard.counts(member.cluster());
    this.report = Bytes.utf8(member.cluster() + "/report");
    reports.whileLeading(this::writeReports);
  }

  /** Runs while this member leads. If the job throws, for example in an outage, another member may take over. */
  private void writeReports() throws InterruptedException {
    while (true) {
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
