package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.awaitPrimaryAmong;
import static dev.rollcall.runtime.TestMembers.incarnations;
import static dev.rollcall.runtime.TestMembers.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members on real threads against a FoundationDB server that stops responding. */
@FdbCluster.Needed
@Tag("realtime")
class FdbClusterMemberTest {
  private static final MembershipConfig CONFIG = new MembershipConfig(
      Duration.ofMillis(1_500), Duration.ofMillis(3_000), 0.01, Duration.ofMillis(2_500), 1, 4);

  @TempDir
  Path directory;

  @Test
  void a_store_outage_longer_than_a_lease_fails_no_member() throws Exception {
    try (FdbServer server = FdbServer.orNotRun("FdbClusterMemberTest: outage", directory)) {
      FdbOptions options = FdbOptions.DEFAULT.withClusterFile(server.clusterFile()).withPrefix(Bytes.EMPTY);
      try (Store store = FdbStore.open(options); MemberChecks checks = new MemberChecks()) {
        List<ClusterMember> members = new ArrayList<>();
        for (String id : List.of("n1", "n2", "n3")) {
          members.add(join(checks.start(ClusterMember.builder("test", NodeId.of(id), store).config(CONFIG))));
        }
        members.forEach(m -> awaitActive(m, 3));
        awaitPrimaryAmong(members);
        List<Long> before = incarnations(store, members);
        server.freeze();
        members.forEach(m -> checks.listener(m).await("leaseLost"));
        Await.pass(CONFIG.failureTimeout().multipliedBy(2));
        assertThat(members).noneMatch(ClusterMember::isPrimary);
        server.thaw();
        members.forEach(m -> checks.listener(m).await("leaseRegained"));
        awaitPrimaryAmong(members);
        members.forEach(m -> awaitActive(m, 3));
        Await.pass(CONFIG.failureTimeout().multipliedBy(2));
        assertThat(incarnations(store, members)).isEqualTo(before);
      }
    }
  }
}
