package dev.rollcall.protocol.fdb;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link OutageScenario} against a FoundationDB server. */
@FdbCluster.Needed
@Tag("realtime")
class FdbOutageTest {
  @TempDir
  Path directory;

  @Test
  void members_survive_a_frozen_database_server() throws Exception {
    try (FdbServer server = server()) {
      new OutageScenario().run(() -> open(server), server::freeze, server::thaw);
    }
  }

  @Test
  void members_reconnect_to_a_restarted_database_server() throws Exception {
    try (FdbServer server = server()) {
      new OutageScenario().run(() -> open(server), server::kill, server::start);
    }
  }

  private FdbServer server() throws Exception {
    return FdbServer.orNotRun("FdbOutageTest", directory);
  }

  private static FdbStore open(FdbServer server) {
    return FdbStore.open(FdbOptions.DEFAULT.withClusterFile(server.clusterFile()).withPrefix(Bytes.EMPTY)
        .withTimeout(Duration.ofMillis(300)));
  }
}
