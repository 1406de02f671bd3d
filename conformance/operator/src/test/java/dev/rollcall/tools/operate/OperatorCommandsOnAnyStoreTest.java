package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs operator commands on the embedded store and on FoundationDB, in real time with short timeouts. */
@FdbCluster.OrEmbedded
@Tag("realtime")
class OperatorCommandsOnAnyStoreTest {
  private static final MembershipConfig SHORT_TIMEOUTS = MembershipConfig.builder()
      .leaseDuration(Duration.ofMillis(200)).failureTimeout(Duration.ofMillis(300)).build();

  private final String prefix;
  private final Store store;
  private final CommandEnvironment.StoreOpener stores;

  OperatorCommandsOnAnyStoreTest(FdbCluster.Place place) {
    if (place == FdbCluster.Place.EMBEDDED) {
      CommandFixture world = new CommandFixture();
      prefix = "00";
      store = world.store;
      stores = world::open;
    } else {
      Bytes fresh = FdbCluster.freshPrefix();
      prefix = HexFormat.of().formatHex(fresh.toByteArray());
      store = FdbStore.open(FdbCluster.at(fresh));
      stores = CommandEnvironment.StoreOpener.FOUNDATION_DB;
    }
  }

  @BeforeEach
  void addTwoDeadNodes() {
    for (String node : new String[] {"n1", "n2"}) {
      NodeContext context = new NodeContext(NodeId.of(node), "host-of-" + node, new Keys("orders"), store,
          System::nanoTime, InstantSource.system(), peer -> true, SHORT_TIMEOUTS, UUID::randomUUID,
          Journal.OFF);
      ProcessState joined = new NodeJoin().perform(context, ProcessState.NEW, null).process();
      new NodeJoinComplete().perform(context, joined, null);
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private JsonNode status() throws IOException {
    CommandRun run =
        CommandRun.of(stores, "status", "--cluster", "orders", "--prefix", prefix, "--sample", "300ms", "--json");
    assertThat(run.exit()).as(run.err()).isZero();
    return new ObjectMapper().readTree(run.out());
  }

  @Test
  void the_status_command_shows_dead_nodes_and_the_forget_command_removes_them() throws IOException {
    assertThat(status().at("/nodes/1/heartbeat/stillSeconds").asDouble()).isPositive();
    for (String node : new String[] {"n1", "n2"}) {
      CommandRun run = CommandRun.of(stores, "forget", "--cluster", "orders", "--prefix", prefix, "--lease", "200ms",
          "--failure-timeout", "300ms", "--yes", node);
      assertThat(run.exit()).as(run.err()).isZero();
    }
    assertThat(status().get("nodes")).isEmpty();
    assertThat(status().at("/view/number").asInt()).isEqualTo(4);
    assertThat(status().at("/primary/term").asInt()).isEqualTo(1);
  }

  @Test
  void doctor_finds_and_removes_an_orphaned_key() {
    String[] doctor = {"doctor", "--cluster", "orders", "--prefix", prefix, "--remove", "--yes"};
    CommandRun sound = CommandRun.of(stores, doctor);
    assertThat(sound.exit()).as(sound.out() + sound.err()).isZero();
    try (Transaction transaction = store.begin()) {
      transaction.set(new Keys("orders").heartbeat(NodeId.of("n9")), Bytes.EMPTY);
      transaction.tryCommit();
    }
    CommandRun removed = CommandRun.of(stores, doctor);
    assertThat(removed.out()).contains("Removed cluster/orders/heartbeats/n9.");
    assertThat(removed.exit()).isZero();
    assertThat(CommandRun.of(stores, doctor).out()).contains("no defects");
  }
}
