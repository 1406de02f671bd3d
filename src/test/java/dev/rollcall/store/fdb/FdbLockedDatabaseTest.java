package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Complaint;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locks a private FoundationDB, and checks that health and the log name the lock. */
@Tag("realtime")
class FdbLockedDatabaseTest {
  private static final String LOCKED = "Database is locked (1038)";

  private final RecordingLogger log = new RecordingLogger();

  private static FdbStore open(Database database) {
    return FdbStore.open(database, FdbOptions.DEFAULT.withDirectory("locked").withTimeout(Duration.ofSeconds(30)));
  }

  private static boolean namesTheLock(Stream<Complaint> issues) {
    return issues.anyMatch(each -> each.code() == Complaint.Code.STORE_UNREACHABLE
        && each.toString().contains(LOCKED) && !each.toString().contains("did not answer"));
  }

  @Test
  void members_and_observers_report_a_locked_database(@TempDir Path directory) throws Exception {
    try (FdbServer server = FdbServer.orNotRun("FdbLockedDatabaseTest", directory);
        Database database = FDB.selectAPIVersion(730).open(server.clusterFile().toString());
        FdbStore store = open(database);
        FdbStore withPendingCommit = open(database);
        ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).warmUp(false).start();
        ClusterObserver observer = ClusterObserver.open(store, "orders")) {
      member.join().get(1, MINUTES);
      try (Transaction transaction = withPendingCommit.begin(Duration.ofSeconds(3))) {
        transaction.get(A);
        transaction.set(A, ONE);
        server.freeze();
        assertThat(transaction.tryCommit()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
        server.thaw();
      }

      FdbDatabaseOptionsTest.setLocked(database, true);
      await("the member names the lock").until(() -> namesTheLock(member.health().complaints().stream()));
      await("the observer names the lock").until(() -> namesTheLock(observer.complaint().stream()));
      assertThatExceptionOfType(StoreUnavailableException.class)
          .isThrownBy(() -> FdbStore.open(database, FdbOptions.DEFAULT.withTimeout(Duration.ofSeconds(2))))
          .withMessageContaining(LOCKED);
      ManualMember joining = new ManualMember("n2", withPendingCommit, log, all -> all);
      joining.driver().join();
      joining.advance(Duration.ofSeconds(2));
      assertThat(namesTheLock(joining.driver().health().complaints().stream())).isTrue();
      assertThat(log.warnings("store unavailable")).singleElement().asString()
          .contains("commits of unknown outcome", LOCKED);

      FdbDatabaseOptionsTest.setLocked(database, false);
      await("both have recovered").until(() -> member.health().isHealthy() && observer.complaint().isEmpty());
    }
  }
}
