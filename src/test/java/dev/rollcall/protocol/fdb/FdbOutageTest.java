package dev.rollcall.protocol.fdb;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An {@link Outage} of a FoundationDB. */
@FdbCluster.Needed
class FdbOutageTest {
  @TempDir
  Path directory;

  @Test
  void when_a_server_does_not_answer_then_members_wait_for_it() throws Exception {
    try (FdbServer server = server()) {
      new Outage().run(() -> open(server), server::freeze, server::thaw);
    }
  }

  @Test
  void when_a_server_is_started_again_then_members_find_it_again() throws Exception {
    try (FdbServer server = server()) {
      new Outage().run(() -> open(server), server::kill, server::start);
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
