package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Tags;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.JsonFields;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class StatusCommandTest {
  private final CommandFixture world = new CommandFixture();

  private CommandRun status(String... more) {
    List<String> all = new ArrayList<>(List.of("status", "--cluster", "orders"));
    all.addAll(List.of(more));
    return world.run(all.toArray(String[]::new));
  }

  /** Creates four members, of which n2 is Failed and n3 is suspected by n1 and n4. */
  private void degradedCluster() {
    world.join("n1", "n2", "n3", "n4");
    world.hosts("n2", "a", "b");
    world.hosts("n4", "c");
    world.leads("n4", "reports");
    world.die("n2", "n3");
    // n4 must observe n3 before n1 votes, because a node with enough failure votes is no longer monitored.
    world.watches("n4", Duration.ofSeconds(17));
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", "n2");
    world.perform(new MarkNodeFailed(), "n1", "n2");
    world.perform(new DetectFailure(), "n1", "n3");
    world.perform(new DetectFailure(), "n4", "n3");
  }

  @Test
  void status_reports_a_healthy_cluster_as_soon_as_all_nodes_have_sent_a_heartbeat() {
    world.join("n1", "n2", "n3");
    CommandRun run = status();
    assertThat(run.err()).isEmpty();
    assertThat(run.exit()).isZero();
    assertThat(run.out()).isEqualTo("""
        Cluster  orders, format 1, at 2026-01-02T03:04:08Z
        Primary  n1, incarnation 2, term 1, elected 2026-01-02T03:04:05Z
        View     number 3, members 3: n1 n2 n3
        Quorum   2 of the 3 living (doomed 0, Joining 0, Failed 0); living with a recent heartbeat: 3
        Votes    1 to mark a node as failed

        node  state   incarnation  heartbeat          lease   address     tags
        n1    Active  2            seen within 0.3 s  10.0 s  host-of-n1  rack=r7 zone=z1
        n2    Active  3            seen within 0.3 s  10.0 s  host-of-n2  rack=r7 zone=z1
        n3    Active  4            seen within 0.3 s  10.0 s  host-of-n3  rack=r7 zone=z1
        """);
  }

  @Test
  void status_shows_failed_nodes_and_suspected_nodes_and_the_loss_of_the_quorum() {
    degradedCluster();
    CommandRun run = status();
    assertThat(run.out()).contains("""
        View     number 5, members 3: n1 n3 n4
        Quorum   2 of the 2 living (doomed 1, Joining 0, Failed 1); living with a recent heartbeat: 2
        Votes    1 to mark a node as failed

        node  state   incarnation  heartbeat          lease   address     tags
        """).contains("n2    Failed  3            none               10.0 s  host-of-n2  rack=r7 zone=z1\n",
        "n3    Active  4            none for 4.0 s     10.0 s  host-of-n3  rack=r7 zone=z1\n",
        "\nSuspected: n3, by n1, n4\n");
    world.sendHeartbeat("n3");
    assertThat(status().out()).doesNotContain("Suspected");
    world.die("n1", "n3");
    world.advance(Duration.ofSeconds(5));
    assertThat(status().out())
        .contains("Quorum   2 of the 3 living (doomed 0, Joining 0, Failed 1); living with a recent "
            + "heartbeat: 1, which is NO QUORUM until the others are doomed\n");
  }

  @Test
  void the_failure_vote_of_a_leaving_node_no_longer_counts() {
    degradedCluster();
    world.perform(new NodeLeave(), "n4", null);
    assertThat(status().out()).contains("\nSuspected: n3, by n1, n4 (no longer counts)\n");
  }

  @Test
  void status_uses_the_votes_option_to_decide_whether_a_suspected_node_counts_towards_the_quorum() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", "n3");
    assertThat(status().out()).contains("Quorum   2 of the 2 living (doomed 1, ");
    assertThat(status("--votes", "2").out()).contains("Quorum   2 of the 3 living (doomed 0, ");
  }

  @Test
  void status_counts_the_placed_actors_and_those_that_need_a_new_host() {
    world.join("n1", "n2");
    assertThat(status().out()).doesNotContain("Actors");
    world.hosts("n1", "a", "b");
    world.hosts("n2", "c");
    assertThat(status().out()).endsWith("\n\nActors   3 placed\n  at     n1: 2; n2: 1\n");
    world.perform(new NodeLeave(), "n2", null);
    assertThat(status().out()).endsWith(
        "\nActors   3 placed, 1 of them due to move\n  at     n1: 2\n  due    n2, incarnation 3: 1\n");
    world.perform(new NodeLeave(), "n1", null);
    assertThat(status().out()).contains(
        "\nActors   3 placed, 3 of them due to move, and there is no primary to move them\n"
            + "  due    n1, incarnation 2: 2; n2, incarnation 3: 1\n");
  }

  @Test
  void status_shows_counts_instead_of_names_when_there_are_many_elections() throws IOException {
    world.join("n1", "n2", "n3");
    assertThat(status().out()).doesNotContain("Elections");
    world.hosts("n1", "a");
    world.leads("n1", "mails", "reports");
    world.leads("n2", "cleanup");
    assertThat(status().out()).endsWith("\nActors   1 placed\n  at     n1: 1\n"
        + "\nElections  3\n  led by   n1: mails reports; n2: cleanup\n");
    for (int i = 0; i < 18; i++) {
      world.leads("n2", "job-" + i);
    }
    assertThat(status().out()).endsWith("\nElections  21\n  led by   n1: 2; n2: 19\n");
    assertThat(new ObjectMapper().readTree(status("--json").out()).get("elections")).hasToString(
        "{\"led\":21,\"lost\":0,\"leaders\":["
            + "{\"node\":\"n1\",\"incarnation\":2,\"led\":2,\"names\":[],\"lost\":false},"
            + "{\"node\":\"n2\",\"incarnation\":3,\"led\":19,\"names\":[],\"lost\":false}]}");
  }

  @Test
  void status_shows_an_election_as_leaderless_while_its_leader_is_leaving_or_suspected() {
    world.join("n1", "n2", "n3");
    world.leads("n1", "mails");
    world.leads("n2", "reports");
    world.leads("n3", "cleanup");
    world.perform(new NodeLeave(), "n2", null);
    world.die("n3");
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", "n3");
    assertThat(status().out())
        .endsWith("\nElections  3, 2 of them without a living leader until a candidate takes them\n"
            + "  led by   n1: mails\n  lost by  n2, incarnation 3: reports; n3, incarnation 4: cleanup\n");
    world.takesOver("n1", "reports");
    world.takesOver("n1", "cleanup");
    assertThat(status().out()).endsWith("\nElections  3\n  led by   n1: cleanup mails reports\n");
  }

  @Test
  void actors_that_could_not_be_started_are_counted() throws IOException {
    world.join("n1", "n2");
    world.hosts("n1", "a");
    world.releases("n1", "b", "c");
    world.releases("n2", "d");
    assertThat(status().out()).endsWith(
        "\nActors   4 placed, 3 of them due to move\n  at     n1: 1\n  released by n1: 2; n2: 1\n");
    JsonNode actors = new ObjectMapper().readTree(status("--json").out()).get("actors");
    assertThat(actors.get("released").asInt()).isEqualTo(3);
    assertThat(actors.at("/hosts/0")).hasToString(
        "{\"node\":\"n1\",\"incarnation\":1,\"placed\":2,\"due\":true,\"released\":true}");
  }

  @Test
  void status_reports_hosts_that_fail_to_start_actors_and_reports_when_no_host_accepts_actors() throws Exception {
    world.join("n1", "n2");
    world.setAvailability("n2", Availability.State.FAILING);
    assertThat(status().out()).endsWith("\nActors   0 placed\n  failing to start actors: n2\n");
    JsonNode actors = new ObjectMapper().readTree(status("--json").out()).get("actors");
    assertThat(actors.get("failingHosts")).hasToString("[\"n2\"]");
    assertThat(actors.get("takers")).hasToString("[\"n1\"]");

    world.releases("n2", "a");
    world.setAvailability("n1", Availability.State.LEAVING);
    world.setAvailability("n2", Availability.State.LEAVING);
    assertThat(status().out()).contains("1 of them due to move, and no node takes actors\n");
  }

  @Test
  void status_shows_the_latest_term_if_the_cluster_has_no_primary() {
    world.join("n1", "n2");
    world.perform(new NodeLeave(), "n1", null);
    assertThat(status().out()).contains("Primary  none since term 1\n", "n1    Leaving  ");
  }

  @Test
  void status_shows_no_heartbeat_ages_if_it_polls_the_store_only_once() {
    world.join("n1");
    CommandRun run = status("--sample", "0s");
    assertThat(run.out()).contains("1 of the 1 living (doomed 0, Joining 0, Failed 0)\n",
        "n1    Active  2            not watched  10.0 s");
    assertThat(world.nanos()).isZero();
  }

  @Test
  void the_sample_option_limits_how_long_heartbeats_are_polled() {
    world.join("n1");
    world.die("n1");
    assertThat(status("--sample", "1500ms").out()).contains("none for 1.5 s");
    assertThat(world.nanos()).isEqualTo(1_500_000_000L);
  }

  @Test
  void json_output_has_the_full_status_in_one_line() throws IOException {
    degradedCluster();
    CommandRun run = status("--json");
    assertThat(run.out().lines()).hasSize(1);
    JsonNode json = new ObjectMapper().readTree(run.out());
    assertThat(json.get("cluster").asString()).isEqualTo("orders");
    assertThat(json.get("format").asInt()).isEqualTo(1);
    assertThat(json.get("sampleSeconds").asDouble()).isEqualTo(4.0);
    assertThat(json.get("view")).hasToString("{\"number\":5,\"members\":[\"n1\",\"n3\",\"n4\"]}");
    assertThat(json.get("primary")).hasToString(
        "{\"term\":1,\"node\":\"n1\",\"incarnation\":2,\"electedAt\":\"2026-01-02T03:04:05Z\"}");
    assertThat(json.get("electorate")).hasToString(
        "{\"active\":[\"n1\",\"n3\",\"n4\"],\"joining\":[],\"doomed\":[\"n3\"],\"failed\":[\"n2\"],\"living\":2,"
            + "\"quorum\":2,\"votes\":1}");
    assertThat(json.at("/nodes/1")).hasToString(
        "{\"node\":\"n2\",\"state\":\"Failed\",\"incarnation\":3,\"address\":\"host-of-n2\",\"leaseSeconds\":10.0,"
            + "\"tags\":{\"rack\":\"r7\",\"zone\":\"z1\"}}");
    assertThat(json.at("/nodes/2/heartbeat")).hasToString("{\"incarnation\":4,\"counter\":2,\"stillSeconds\":4.0}");
    assertThat(json.at("/nodes/0/heartbeat/beatWithinSeconds").asDouble()).isBetween(0.25, 3.25);
    assertThat(json.get("actors")).hasToString("{\"placed\":3,\"due\":2,\"released\":0,\"canBeMoved\":true,\"hosts\":["
        + "{\"node\":\"n2\",\"incarnation\":3,\"placed\":2,\"due\":true,\"released\":false},"
        + "{\"node\":\"n4\",\"incarnation\":5,\"placed\":1,\"due\":false,\"released\":false}],"
        + "\"takers\":[\"n1\",\"n3\",\"n4\"],\"failingHosts\":[]}");
    assertThat(json.at("/suspicions/0")).hasToString("{\"target\":\"n3\",\"voter\":\"n1\",\"voterIncarnation\":2,"
        + "\"seenIncarnation\":4,\"seenCounter\":2,\"counts\":true}");
  }

  @Test
  void the_help_lists_exactly_the_fields_in_the_json_output_of_status() throws IOException {
    degradedCluster();
    Set<String> fields = new TreeSet<>();
    collect("", new ObjectMapper().readTree(status("--json").out()), fields);
    assertThat(fields).containsExactlyInAnyOrderElementsOf(JsonFields.documentedBy("status"));
  }

  /** Collects the paths of all leaf fields. Tags count as one leaf, because the application names them. */
  private static void collect(String path, JsonNode json, Set<String> fields) {
    if (json.isObject() && !path.endsWith(".tags")) {
      json.properties().forEach(
          field -> collect(path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue(), fields));
    } else if (json.isArray() && json.size() > 0 && json.get(0).isObject()) {
      json.forEach(element -> collect(path + "[]", element, fields));
    } else {
      fields.add(path);
    }
  }

  @Test
  void watch_mode_appends_each_status_if_the_output_is_not_a_terminal() {
    world.join("n1", "n2");
    world.interruptAfter(Duration.ofSeconds(10));
    CommandRun run = status("--watch", "--interval", "3s");
    assertThat(run.exit()).isZero();
    assertThat(run.out().lines().filter(line -> line.startsWith("Cluster  "))).containsExactly(
        "Cluster  orders, format 1, at 2026-01-02T03:04:08Z", "Cluster  orders, format 1, at 2026-01-02T03:04:11Z",
        "Cluster  orders, format 1, at 2026-01-02T03:04:14Z");
    assertThat(run.out()).doesNotContain("\u001b");
  }

  @Test
  void watch_mode_redraws_the_screen_if_the_output_is_a_terminal() {
    world.join("n1");
    world.interactive = true;
    world.interruptAfter(Duration.ofSeconds(4));
    assertThat(status("--watch").out()).startsWith("\u001b[H\u001b[2JCluster  orders");
    assertThat(status().out()).doesNotContain("\u001b");
  }

  @Test
  void watch_mode_prints_one_json_object_per_line() throws IOException {
    world.join("n1");
    world.interactive = true;
    world.interruptAfter(Duration.ofSeconds(9));
    List<String> lines = status("--watch", "--json").out().lines().toList();
    assertThat(lines).hasSizeGreaterThan(2);
    for (String line : lines) {
      assertThat(new ObjectMapper().readTree(line).get("cluster").asString()).isEqualTo("orders");
    }
  }

  @Test
  void watch_mode_continues_after_a_store_outage() {
    world.join("n1");
    world.die("n1");
    world.interruptAfter(Duration.ofSeconds(12));
    boolean[] unavailable = {false};
    world.after(Duration.ofSeconds(5), () -> unavailable[0] = true);
    world.after(Duration.ofSeconds(9), () -> unavailable[0] = false);
    CommandRun run = world.run(new DiagnosedStores(
        location -> new ScriptedStore(world.store, n -> unavailable[0] ? Fault.UNAVAILABLE : Fault.NONE)),
        "status", "--cluster", "orders", "--watch");
    assertThat(run.exit()).isZero();
    assertThat(run.err()).contains("the store cannot be reached", DiagnosedStores.FINDING);
    assertThat(run.out()).contains("none for 4.0 s", "none for 11.");
  }

  @Test
  void status_writes_nothing_and_creates_no_directory() {
    world.join("n1");
    world.die("n1");
    MemorySnapshot before = world.store.snapshot();
    status();
    assertThat(world.store.snapshot()).isSameAs(before);
    assertThat(world.opened).containsExactly(FdbOptions.DEFAULT.withExistingDirectory("rollcall"));
  }

  @Test
  void the_error_for_an_unknown_cluster_lists_the_existing_clusters() {
    CommandRun none = status();
    assertThat(none.exit()).isEqualTo(2);
    assertThat(none.err()).startsWith("error: no node has ever joined a cluster orders").contains("no cluster at all");
    world.join("n1");
    CommandRun other = world.run("status", "--cluster", "oders", "--watch");
    assertThat(other.exit()).isEqualTo(2);
    assertThat(other.err()).isEqualTo(
        "error: no node has ever joined a cluster oders in this store, which holds orders; give one of these with --cluster\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"format", "primary"})
  void the_error_for_an_unreadable_value_names_its_key(String name) {
    world.join("n1");
    Bytes key = name.equals("format") ? CommandFixture.KEYS.format() : CommandFixture.KEYS.primary();
    world.set(key, Bytes.of((byte) 1).concat(Bytes.bigEndian(7)));
    CommandRun run = status();
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: ").contains("cluster/orders/" + name).doesNotContain("\tat ");
  }

  @Test
  void a_missing_cluster_file_is_reported_without_a_stack_trace() {
    CommandRun run = CommandRun.of("status", "--cluster", "orders", "--cluster-file", "no-such-file");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: ").containsAnyOf("no-such-file", "libfdb_c").doesNotContain("\tat ");
  }

  @Test
  void the_help_explains_how_heartbeat_ages_are_measured() {
    CommandRun run = CommandRun.of("status", "--help");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("heartbeat counters, not timestamps", "--watch", "Exit codes: 0 shown");
  }

  @Test
  void control_characters_in_tags_and_addresses_are_escaped() throws IOException {
    world.tags = Tags.NONE.with("version", "1.4\n");
    world.addressPrefix = "\u001b[2J";
    world.join("n1");
    assertThat(status().out()).endsWith("  \\x1b[2Jn1  version=1.4\\x0a\n");
    assertThat(new ObjectMapper().readTree(status("--json").out()).at("/nodes/0/tags/version").asString())
        .isEqualTo("1.4\n");
  }
}
