package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Operators are told what is wrong with a cluster's data, and what of it can be removed is removed if they agree. */
class DoctorCommandTest {
  private static final Pattern FIELD = Pattern.compile("`([^`]+)`");

  private final World world = new World();

  private CommandRun doctor(String... more) {
    List<String> all = new ArrayList<>(List.of("doctor", "--cluster", "orders"));
    all.addAll(List.of(more));
    return world.run(all.toArray(String[]::new));
  }

  private static Bytes heartbeat(String node) {
    return World.KEYS.heartbeat(NodeId.of(node));
  }

  /** Members, one of which was failed and one of which left while they hosted actors. */
  private void sound() {
    world.join("n1", "n2", "n3", "n4");
    world.hosts("n1", "a");
    world.hosts("n2", "b", "c");
    world.hosts("n3", "d");
    world.leads("n1", "mails", "reports");
    world.leads("n2", "cleanup");
    world.resigns("n1", "mails", 1);
    world.die("n2");
    world.watches("n1", Duration.ofSeconds(17));
    world.does(new DetectFailure(), "n1", "n2");
    world.does(new MarkNodeFailed(), "n1", "n2");
    world.does(new NodeLeave(), "n3", null);
    world.does(new NodeLeaveComplete(), "n3", null);
    world.die("n3");
  }

  private void twoDefects() {
    sound();
    world.set(World.KEYS.primary(), new PrimaryRecord(-1, Optional.empty()).encode());
    world.set(heartbeat("n9"), new Heartbeat(1, 1).encode());
  }

  @Test
  void a_sound_cluster_is_told() {
    sound();
    CommandRun run = doctor();
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).matches("Cluster orders: \\d+ entries read, no defects\\.\n");
    assertThat(run.exit()).isZero();
  }

  @Test
  void each_defect_is_shown_with_its_key_and_with_what_to_do() {
    twoDefects();
    CommandRun run = doctor();
    assertThat(run.out()).startsWith("""
        orphaned  cluster/orders/heartbeats/n9
          what   n9 is Left, and such nodes send no heartbeats
          to do  it is not needed and can be removed
        damaged  cluster/orders/primary
          what   its term is -1, but must be at least 1
          to do  stop all processes, and write a vacant primary with a term higher than any used so far
        """).endsWith("entries read, 2 defects (1 orphaned, 1 damaged), 1 of them removable.\n");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(world.questions).isEmpty();
  }

  @Test
  void what_is_removable_is_removed_after_asking() {
    sound();
    world.set(heartbeat("n9"), new Heartbeat(1, 1).encode());
    world.answer = "no";
    MemorySnapshot before = world.store.snapshot();
    CommandRun refused = doctor("--remove");
    assertThat(refused.exit()).isEqualTo(1);
    assertThat(refused.out()).endsWith("Nothing was changed.\n");
    assertThat(world.store.snapshot()).isSameAs(before);
    world.answer = "yes";
    CommandRun agreed = doctor("--remove");
    assertThat(agreed.exit()).isZero();
    assertThat(agreed.out()).containsPattern(
        "\nRemoved cluster/orders/heartbeats/n9\\.\nCluster orders: \\d+ entries read, no defects\\.\n$");
    assertThat(world.questions)
        .containsExactly("Remove this key? Answer 'yes' or anything else: ",
            "Remove this key? Answer 'yes' or anything "
                + "else: ");
    assertThat(doctor().exit()).isZero();
  }

  @Test
  void what_may_be_needed_stays_whatever_is_agreed_to() {
    twoDefects();
    Bytes primary = World.KEYS.primary();
    CommandRun run = doctor("--remove", "--yes");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("Removed cluster/orders/heartbeats/n9.")
        .doesNotContain("Removed cluster/orders/primary");
    assertThat(world.store.snapshot().get(primary)).isNotNull();
    assertThat(world.store.snapshot().get(heartbeat("n9"))).isNull();
    assertThat(doctor("--remove").exit()).as("nothing to ask for").isEqualTo(1);
    assertThat(world.questions).isEmpty();
  }

  @Test
  void what_changes_while_the_operator_thinks_is_left_alone() {
    sound();
    world.set(heartbeat("n9"), new Heartbeat(1, 1).encode());
    world.answer = "yes";
    world.whenAsked = () -> world.joins("n9");
    CommandRun run = doctor("--remove");
    assertThat(run.exit()).as("it is needed now").isZero();
    assertThat(run.out()).contains("Left cluster/orders/heartbeats/n9 alone: it has changed meanwhile.");
    assertThat(world.store.snapshot().get(heartbeat("n9"))).isNotNull();
  }

  @Test
  void where_nobody_can_be_asked_it_has_to_be_said() {
    sound();
    world.set(heartbeat("n9"), Bytes.EMPTY);
    CommandRun run = doctor("--remove");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("error: whether to remove keys needs confirmation", "--yes")
        .doesNotContain("\tat ");
    assertThat(world.store.snapshot().get(heartbeat("n9"))).isNotNull();
    assertThat(doctor("--remove", "--json").err()).startsWith("error: --json").contains("--yes");
  }

  @Test
  void what_contradicted_only_what_was_removed_is_no_defect_any_more() {
    sound();
    ActorHost failed = new ActorHost(NodeId.of("n2"), 3);
    world.set(World.KEYS.actors().placed(failed, ActorId.of("a")), Bytes.EMPTY);
    CommandRun run = doctor("--remove", "--yes");
    assertThat(run.out()).contains("it counts 2 actors, but 3 are placed there", "2 defects", "Removed cluster/orders/"
        + "placed/n2/3/a.", "no defects");
    assertThat(run.exit()).isZero();
  }

  @Test
  void programs_read_one_object_in_a_line() throws IOException {
    twoDefects();
    CommandRun run = doctor("--json", "--remove", "--yes");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out().lines()).hasSize(1);
    JsonNode json = new ObjectMapper().readTree(run.out());
    assertThat(json.get("cluster").asText()).isEqualTo("orders");
    assertThat(json.at("/defects/0")).hasToString("{\"kind\":\"orphaned\",\"key\":\"cluster/orders/heartbeats/n9\","
        + "\"problem\":\"n9 is Left, and such nodes send no heartbeats\","
        + "\"advice\":\"it is not needed and can be removed\",\"removable\":true,\"removal\":\"removed\"}");
    assertThat(json.at("/defects/1/removable").asBoolean()).isFalse();
    assertThat(json.at("/defects/1/removal").isMissingNode()).isTrue();
    List<String> fields = new ArrayList<>();
    json.fieldNames().forEachRemaining(fields::add);
    fields.remove("defects");
    json.at("/defects/0").fieldNames().forEachRemaining(name -> fields.add("defects[]." + name));
    assertThat(new TreeSet<>(fields)).isEqualTo(new TreeSet<>(section().lines()
        .filter(line -> line.startsWith("| `")).flatMap(line -> FIELD.matcher(line.split("\\|")[1]).results())
        .map(found -> found.group(1)).toList()));
    assertThat(new ObjectMapper().readTree(doctor("--json").out()).get("defects")).hasSize(1);
  }

  private static String section() throws IOException {
    return Files.readString(Path.of("..", "..", "docs", "operating", "damaged-data.md"));
  }

  @Test
  void a_cluster_that_is_not_there_is_told() {
    assertThat(doctor().exit()).isEqualTo(2);
    world.join("n1");
    CommandRun run = world.run("doctor", "--cluster", "oders");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).isEqualTo(
        "error: no node has ever joined a cluster oders in this store, which holds orders; give one of these with --cluster\n");
  }

  @Test
  void a_newer_format_is_told_and_not_judged() {
    world.join("n1");
    world.set(World.KEYS.format(), Bytes.of((byte) 1).concat(Bytes.bigEndian(2)));
    CommandRun run = doctor("--remove", "--yes");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("start a newer release").doesNotContain("\tat ");
  }

  @Test
  void whoever_meets_damage_is_sent_here() {
    twoDefects();
    assertThat(world.run("status", "--cluster", "orders").err())
        .contains("cluster/orders/primary", "its term is -1", "scripts/rollcall doctor");
  }

  @Test
  void the_help_says_what_is_removed_and_what_never_is() {
    CommandRun run = CommandRun.of("doctor", "--help");
    assertThat(run.exit()).isZero();
    assertThat(run.out().replaceAll("\\s+", " ")).contains("--remove", "never removes the record of a node",
        "Exit codes: 0 no defects");
  }
}
