package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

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
import dev.rollcall.tools.cli.JsonFields;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class DoctorCommandTest {
  private final CommandFixture world = new CommandFixture();

  private CommandRun doctor(String... more) {
    List<String> all = new ArrayList<>(List.of("doctor", "--cluster", "orders"));
    all.addAll(List.of(more));
    return world.run(all.toArray(String[]::new));
  }

  private static Bytes heartbeat(String node) {
    return CommandFixture.KEYS.heartbeat(NodeId.of(node));
  }

  /** Creates an undamaged cluster in which one actor host has failed and another has left. */
  private void undamagedCluster() {
    world.join("n1", "n2", "n3", "n4");
    world.hosts("n1", "a");
    world.hosts("n2", "b", "c");
    world.hosts("n3", "d");
    world.leads("n1", "mails", "reports");
    world.leads("n2", "cleanup");
    world.resigns("n1", "mails", 1);
    world.die("n2");
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", "n2");
    world.perform(new MarkNodeFailed(), "n1", "n2");
    world.perform(new NodeLeave(), "n3", null);
    world.perform(new NodeLeaveComplete(), "n3", null);
    world.die("n3");
  }

  private void twoDefects() {
    undamagedCluster();
    world.set(CommandFixture.KEYS.primary(), new PrimaryRecord(-1, Optional.empty()).encode());
    world.set(heartbeat("n9"), new Heartbeat(1, 1).encode());
  }

  @Test
  void doctor_reports_no_defects_for_an_undamaged_cluster() {
    undamagedCluster();
    CommandRun run = doctor();
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).matches("Cluster orders: \\d+ entries read, no defects\\.\n");
    assertThat(run.exit()).isZero();
  }

  @Test
  void doctor_shows_each_defect_with_the_affected_key_and_repair_advice() {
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
  void doctor_asks_for_confirmation_even_if_an_entry_is_safe_to_remove() {
    undamagedCluster();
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
  void doctor_never_removes_a_damaged_primary_record() {
    twoDefects();
    Bytes primary = CommandFixture.KEYS.primary();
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
  void doctor_keeps_a_store_entry_that_changes_during_the_confirmation_prompt() {
    undamagedCluster();
    world.set(heartbeat("n9"), new Heartbeat(1, 1).encode());
    world.answer = "yes";
    world.onPrompt = () -> world.beginJoin("n9");
    CommandRun run = doctor("--remove");
    assertThat(run.exit()).as("it is needed now").isZero();
    assertThat(run.out()).contains("Left cluster/orders/heartbeats/n9 alone: it has changed meanwhile.");
    assertThat(world.store.snapshot().get(heartbeat("n9"))).isNotNull();
  }

  @Test
  void without_a_terminal_doctor_removes_entries_only_if_the_yes_option_is_given() {
    undamagedCluster();
    world.set(heartbeat("n9"), Bytes.EMPTY);
    CommandRun run = doctor("--remove");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("error: whether to remove keys needs confirmation", "--yes")
        .doesNotContain("\tat ");
    assertThat(world.store.snapshot().get(heartbeat("n9"))).isNotNull();
    assertThat(doctor("--remove", "--json").err()).startsWith("error: --json").contains("--yes");
  }

  @Test
  void removing_an_orphaned_entry_also_resolves_the_inconsistency_it_caused() {
    undamagedCluster();
    ActorHost failed = new ActorHost(NodeId.of("n2"), 3);
    world.set(CommandFixture.KEYS.actors().placed(failed, ActorId.of("a")), Bytes.EMPTY);
    CommandRun run = doctor("--remove", "--yes");
    assertThat(run.out()).contains("it counts 2 actors, but 3 are placed there", "2 defects", "Removed cluster/orders/"
        + "placed/n2/3/a.", "no defects");
    assertThat(run.exit()).isZero();
  }

  @Test
  void json_output_is_one_line_with_the_documented_fields() throws IOException {
    twoDefects();
    CommandRun run = doctor("--json", "--remove", "--yes");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out().lines()).hasSize(1);
    JsonNode json = new ObjectMapper().readTree(run.out());
    assertThat(json.get("cluster").asString()).isEqualTo("orders");
    assertThat(json.at("/defects/0")).hasToString("{\"kind\":\"orphaned\",\"key\":\"cluster/orders/heartbeats/n9\","
        + "\"problem\":\"n9 is Left, and such nodes send no heartbeats\","
        + "\"advice\":\"it is not needed and can be removed\",\"removable\":true,\"removal\":\"removed\"}");
    assertThat(json.at("/defects/1/removable").asBoolean()).isFalse();
    assertThat(json.at("/defects/1/removal").isMissingNode()).isTrue();
    List<String> fields = new ArrayList<>();
    json.propertyNames().forEach(fields::add);
    fields.remove("defects");
    json.at("/defects/0").propertyNames().forEach(name -> fields.add("defects[]." + name));
    assertThat(fields).containsExactlyInAnyOrderElementsOf(JsonFields.documentedBy("doctor"));
    assertThat(new ObjectMapper().readTree(doctor("--json").out()).get("defects")).hasSize(1);
  }

  @Test
  void the_error_for_an_unknown_cluster_lists_the_existing_clusters() {
    assertThat(doctor().exit()).isEqualTo(2);
    world.join("n1");
    CommandRun run = world.run("doctor", "--cluster", "oders");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).isEqualTo(
        "error: no node has ever joined a cluster oders in this store, which holds orders; give one of these with --cluster\n");
  }

  @Test
  void doctor_refuses_to_examine_a_cluster_with_a_newer_storage_format() {
    world.join("n1");
    world.set(CommandFixture.KEYS.format(), Bytes.of((byte) 1).concat(Bytes.bigEndian(2)));
    CommandRun run = doctor("--remove", "--yes");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("start a newer release").doesNotContain("\tat ");
  }

  @Test
  void status_recommends_the_doctor_command_for_damaged_data() {
    twoDefects();
    assertThat(world.run("status", "--cluster", "orders").err())
        .contains("cluster/orders/primary", "its term is -1", "scripts/rollcall doctor");
  }

  @Test
  void the_help_of_doctor_explains_which_store_entries_it_never_removes() {
    CommandRun run = CommandRun.of("doctor", "--help");
    assertThat(run.exit()).isZero();
    assertThat(run.out().replaceAll("\\s+", " ")).contains("--remove", "never removes the record of a node",
        "Exit codes: 0 no defects");
  }
}
