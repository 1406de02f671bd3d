package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that run by themselves on a FoundationDB that stops answering. */
@FdbCluster.Needed
class FdbClusterMemberTest {
  static final MembershipConfig CONFIG = new MembershipConfig(
      Duration.ofMillis(1_500), Duration.ofMillis(3_000), 0.01, Duration.ofMillis(2_500), 1, 4);

  @TempDir
  Path directory;

  @Test
  void when_a_server_does_not_answer_for_longer_than_a_lease_then_nobody_is_failed() throws Exception {
    try (FdbServer server = FdbServer.orNotRun("FdbClusterMemberTest: outage", directory)) {
      FdbOptions options = FdbOptions.DEFAULT.withClusterFile(server.clusterFile()).withPrefix(Bytes.EMPTY);
      try (ThreadedCluster cluster = new ThreadedCluster(FdbStore.open(options), CONFIG)) {
        List<ThreadedMember> members = cluster.joined(3);
        List<Long> before = cluster.incarnations(3);
        server.freeze();
        members.forEach(m -> m.listener().await("leaseLost"));
        Await.pass(CONFIG.failureTimeout().multipliedBy(2));
        assertThat(cluster.primary()).isEmpty();
        server.thaw();
        members.forEach(m -> m.listener().await("leaseRegained"));
        cluster.awaitPrimaryAmong(members);
        members.forEach(m -> m.awaitIn(3));
        Await.pass(CONFIG.failureTimeout().multipliedBy(2));
        assertThat(cluster.incarnations(3)).isEqualTo(before);
      }
    }
  }
}
