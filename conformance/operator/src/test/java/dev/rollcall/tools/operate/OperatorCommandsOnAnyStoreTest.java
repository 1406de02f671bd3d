package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.StepOutcome;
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
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs operator commands on the embedded store and on FoundationDB, with a virtual clock. */
@FdbCluster.OrEmbedded
@Tag("slow")
class OperatorCommandsOnAnyStoreTest {
  /** Transactions still time out in real time, after a third of the lease. */
  private static final MembershipConfig LONG_LEASE =
      MembershipConfig.builder().leaseDuration(Duration.ofSeconds(30)).build();

  private final CommandFixture world = new CommandFixture();
  private final String prefix;
  private final Store store;
  private final CommandEnvironment.StoreOpener stores;

  OperatorCommandsOnAnyStoreTest(FdbCluster.Place place) {
    if (place == FdbCluster.Place.EMBEDDED) {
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
          world::nanos, world::now, peer -> true, LONG_LEASE, UUID::randomUUID, Journal.OFF);
      ProcessState joined = perform(new NodeJoin(), context, ProcessState.NEW);
      if (!joined.view().contains(context.self())) {
        perform(new NodeJoinComplete(), context, joined);
      }
    }
  }

  private static ProcessState perform(ProtocolAction action, NodeContext context, ProcessState process) {
    StepOutcome outcome = action.perform(context, process, null);
    assertThat(outcome).as("%s by %s", action.name(), context.self()).isInstanceOf(StepOutcome.Performed.class);
    return outcome.process();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private JsonNode status() throws IOException {
    CommandRun run =
        world.run(stores, "status", "--cluster", "orders", "--prefix", prefix, "--sample", "300ms", "--json");
    assertThat(run.exit()).as(run.err()).isZero();
    return new ObjectMapper().readTree(run.out());
  }

  @Test
  void the_status_command_shows_dead_nodes_and_the_forget_command_removes_them() throws IOException {
    assertThat(status().at("/nodes/1/heartbeat/stillSeconds").asDouble()).isPositive();
    for (String node : new String[] {"n1", "n2"}) {
      CommandRun run = world.run(stores, "forget", "--cluster", "orders", "--prefix", prefix, "--yes", node);
      assertThat(run.exit()).as(run.err()).isZero();
    }
    assertThat(status().get("nodes")).isEmpty();
    assertThat(status().at("/view/number").asInt()).isEqualTo(4);
    assertThat(status().at("/primary/term").asInt()).isEqualTo(1);
  }

  @Test
  void doctor_finds_and_removes_an_orphaned_key() {
    String[] doctor = {"doctor", "--cluster", "orders", "--prefix", prefix, "--remove", "--yes"};
    CommandRun sound = world.run(stores, doctor);
    assertThat(sound.exit()).as(sound.out() + sound.err()).isZero();
    try (Transaction transaction = store.begin()) {
      transaction.set(new Keys("orders").heartbeat(NodeId.of("n9")), Bytes.EMPTY);
      transaction.commit();
    }
    CommandRun removed = world.run(stores, doctor);
    assertThat(removed.out()).contains("Removed cluster/orders/heartbeats/n9.");
    assertThat(removed.exit()).isZero();
    assertThat(world.run(stores, doctor).out()).contains("no defects");
  }
}
