package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs nodes as separate processes on a shared embedded store or on FoundationDB, and kills some of them. */
@FdbCluster.OrEmbedded
@Tag("realtime")
class NodeProcessesTest {
  private final StoreServer shared = new StoreServer();
  private final List<NodeProcess> processes = new ArrayList<>();
  private final List<String> main;
  private final List<String> place;
  private final CommandEnvironment.StoreOpener stores;

  NodeProcessesTest(FdbCluster.Place where) {
    if (where == FdbCluster.Place.EMBEDDED) {
      main = List.of(StoreServer.class.getName(), Integer.toString(shared.port()));
      place = List.of("--cluster", "orders");
      stores = location -> shared.client();
    } else {
      main = List.of(Rollcall.class.getName());
      place = List.of(
          "--cluster", "orders", "--prefix", HexFormat.of().formatHex(FdbCluster.freshPrefix().toByteArray()));
      stores = CommandEnvironment.StoreOpener.FOUNDATION_DB;
    }
  }

  @AfterEach
  void stopAll() {
    processes.forEach(NodeProcess::close);
    shared.close();
  }

  private NodeProcess start(String node, String... more) {
    List<String> options = new ArrayList<>(place);
    options.addAll(List.of("--lease", "2s", "--failure-timeout", "3s"));
    options.addAll(List.of(more));
    NodeProcess process = new NodeProcess(node, main, options);
    processes.add(process);
    return process;
  }

  private CommandRun run(String command, String... more) {
    return CommandRun.of(stores,
        Stream.of(Stream.of(command), place.stream(), Stream.of(more)).flatMap(part -> part).toArray(String[]::new));
  }

  private static JsonNode json(CommandRun run) throws IOException {
    assertThat(run.exit()).as(run.err()).isZero();
    return new ObjectMapper().readTree(run.out());
  }

  private JsonNode status() throws IOException {
    return json(run("status", "--sample", "2s", "--json"));
  }

  private static List<String> nodes(JsonNode status) {
    return StreamSupport.stream(status.get("nodes").spliterator(), false)
        .map(node -> node.get("node").asString() + " " + node.get("state").asString()).toList();
  }

  @Test
  void the_cluster_replaces_a_killed_primary_and_moves_its_actor_and_all_nodes_leave_on_sigterm() throws Exception {
    NodeProcess first = start("n1", "--actors", "cart");
    first.awaitLine("event=activated node=n1 actor=cart epoch=1");
    NodeProcess second = start("n2", "--actors", "cart");
    NodeProcess third = start("n3", "--actors", "cart");
    second.awaitLine("members=n1,n2,n3");
    third.awaitLine("members=n1,n2,n3");
    JsonNode before = status();
    assertThat(nodes(before)).containsExactly("n1 Active", "n2 Active", "n3 Active");
    assertThat(before.at("/primary/node").asString()).isEqualTo("n1");

    first.kill();
    second.awaitLine("event=failed node=n2 who=n1");
    third.awaitLine("event=primary-elected node=n3 who=n");
    second.awaitLine("term=2");
    third.awaitLine("term=2");
    JsonNode after = status();
    // The new primary is elected in one transaction, and moves the actor in a later one.
    for (int polls = 0; polls < 30 && after.at("/actors/due").asInt() > 0; polls++) {
      after = status();
    }
    assertThat(nodes(after)).containsExactly("n1 Failed", "n2 Active", "n3 Active");
    assertThat(after.at("/primary/node").asString()).isIn("n2", "n3");
    assertThat(after.at("/primary/term").asInt()).isEqualTo(2);
    assertThat(after.at("/actors/placed").asInt()).isEqualTo(1);
    assertThat(after.at("/actors/due").asInt()).isZero();
    assertThat(after.at("/actors/hosts/0/node").asString()).isIn("n2", "n3");

    NodeProcess again = start("n1", "--actors", "cart");
    again.awaitLine("event=not-activated node=n1 actor=cart reason=PLACED_ELSEWHERE");
    CommandRun twin = run("node", "--id", "n1", "--address", "x:1");
    assertThat(twin.exit()).isEqualTo(2);
    assertThat(twin.err()).contains("another live process is node n1");

    for (NodeProcess process : List.of(again, second, third)) {
      process.terminate();
      assertThat(process.await()).isZero();
      process.awaitLine("event=gone");
    }
    assertThat(nodes(status())).isEmpty();
  }

  @Test
  void the_journal_of_killed_and_paused_processes_conforms_to_the_specification(@TempDir Path temp)
      throws Exception {
    JournaledProcesses.run(node -> start(node, "--journal"));
    JournaledProcesses.assertConforms(run("journal"), temp);
  }
}
