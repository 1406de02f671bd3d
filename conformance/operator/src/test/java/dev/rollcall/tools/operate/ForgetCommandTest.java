package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.cli.CommandRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code forget} removes only dead nodes, and asks for confirmation if that affects the quorum. */
class ForgetCommandTest {
  private final CommandFixture world = new CommandFixture();

  private CommandRun forget(String... more) {
    List<String> all = new ArrayList<>(List.of("forget", "--cluster", "orders"));
    all.addAll(List.of(more));
    return world.run(all.toArray(String[]::new));
  }

  private NodeState state(String node) {
    return world.registry().state(NodeId.of(node));
  }

  private void fails(String node) {
    world.die(node);
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", node);
    world.perform(new MarkNodeFailed(), "n1", node);
  }

  @Test
  void forget_waits_for_the_failure_timeout_and_then_removes_a_dead_node_that_is_recorded_as_active() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    CommandRun run = forget("n3");
    assertThat(run.out()).isEqualTo("""
        Removing n3, Active in incarnation 4, address host-of-n3
          living             3 now, 2 afterwards
          quorum             2 now, 2 afterwards
          others alive       2, which is a quorum afterwards
        Removed n3.
        Cluster  orders, format 1, at 2026-01-02T03:04:20Z
        Primary  n1, incarnation 2, term 1, elected 2026-01-02T03:04:05Z
        View     number 4, members 2: n1 n2
        Quorum   2 of the 2 living (doomed 0, Joining 0, Failed 0)
        Votes    1 to mark a node as failed
        """);
    assertThat(run.err()).contains("  n3 has been silent for 5.0 s of 15.0 s\n");
    assertThat(run.exit()).isZero();
    assertThat(state("n3")).isEqualTo(NodeState.LEFT);
    assertThat(Duration.ofNanos(world.nanos())).isGreaterThanOrEqualTo(Duration.ofSeconds(15));
    assertThat(world.questions).isEmpty();
  }

  @Test
  void forget_removes_a_failed_node_once_all_other_nodes_have_sent_a_heartbeat() {
    world.join("n1", "n2", "n3");
    fails("n3");
    long begun = world.nanos();
    CommandRun run = forget("n3");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).startsWith("Removing n3, Failed in incarnation 4").contains(
        "it does not count towards the quorum, which stays 2 of 2");
    assertThat(state("n3")).isEqualTo(NodeState.LEFT);
    assertThat(Duration.ofNanos(world.nanos() - begun)).isLessThan(Duration.ofSeconds(4));
  }

  @Test
  void forget_needs_no_confirmation_to_remove_a_node_that_died_while_joining_or_leaving() {
    world.join("n1", "n2");
    world.beginJoin("n3");
    world.perform(new NodeLeave(), "n2", null);
    world.die("n2", "n3");
    for (String node : List.of("n2", "n3")) {
      CommandRun run = forget(node);
      assertThat(run.exit()).as(run.err()).isZero();
      assertThat(run.out()).contains("it does not count towards the quorum, which stays 1 of 1");
      assertThat(state(node)).isEqualTo(NodeState.LEFT);
    }
    assertThat(world.questions).isEmpty();
  }

  @Test
  void forget_does_not_remove_a_node_that_sends_heartbeats() {
    world.join("n1", "n2");
    CommandRun run = forget("--yes", "n2");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("refused: n2 sends heartbeats, so its process is alive; its address is host-of-n2");
    assertThat(run.out()).isEmpty();
    assertThat(state("n2")).isEqualTo(NodeState.ACTIVE);
    assertThat(Duration.ofNanos(world.nanos())).isLessThan(Duration.ofSeconds(4));
  }

  @Test
  void forget_does_not_remove_a_node_whose_heartbeats_resume_during_the_confirmation_prompt() {
    world.join("n1", "n2");
    world.die("n2");
    world.answer = "yes";
    world.onPrompt = () -> world.sendHeartbeat("n2");
    CommandRun run = forget("n2");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("refused: n2 sends heartbeats");
    assertThat(state("n2")).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void forget_does_not_remove_a_node_that_rejoins_during_the_command() {
    world.join("n1", "n2", "n3");
    fails("n3");
    world.after(Duration.ofSeconds(1), () -> {
      world.perform(new NodeRecover(), "n3", null);
      world.beginJoin("n3");
    });
    CommandRun run = forget("n3");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("refused: a new process of n3 has joined meanwhile, in incarnation 5");
    assertThat(state("n3")).isEqualTo(NodeState.JOINING);
  }

  @Test
  void forget_succeeds_if_the_node_leaves_during_the_command() {
    world.join("n1", "n2", "n3");
    fails("n3");
    world.after(Duration.ofSeconds(1), () -> world.perform(new NodeRecover(), "n3", null));
    CommandRun run = forget("n3");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).isEqualTo("n3 has no record any more: it left, or somebody else removed it.\n");
  }

  @Test
  void forget_asks_for_confirmation_if_removing_the_node_lowers_the_quorum_size() {
    world.join("n1", "n2");
    world.die("n2");
    world.answer = " YES ";
    CommandRun run = forget("n2");
    assertThat(run.exit()).isZero();
    assertThat(world.questions).containsExactly("Remove n2? Answer 'yes' or anything else: ");
    assertThat(run.out()).contains("quorum             2 now, 1 afterwards");
    assertThat(state("n2")).isEqualTo(NodeState.LEFT);
  }

  @Test
  void forget_asks_for_confirmation_if_other_quorum_participants_also_send_no_heartbeats() {
    world.join("n1", "n2", "n3", "n4", "n5");
    world.die("n3", "n4", "n5");
    world.answer = "no";
    CommandRun run = forget("n3");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(world.questions).hasSize(1);
    assertThat(run.out()).isEqualTo("""
        Removing n3, Active in incarnation 4, address host-of-n3
          living             5 now, 4 afterwards
          quorum             3 now, 3 afterwards
          others alive       2, which is NO QUORUM afterwards either
          no heartbeat from  n4, n5
        Nothing was changed.
        """);
    assertThat(state("n3")).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void a_node_counts_towards_the_quorum_until_it_has_enough_failure_votes() {
    world.join("n1", "n2", "n3");
    world.die("n2", "n3");
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", "n3");
    world.answer = "no";
    assertThat(forget("--votes", "2", "n3").out()).contains("living             3 now, 2 afterwards",
        "Nothing was changed.");
    assertThat(world.questions).hasSize(1);
    assertThat(forget("n3").out()).contains("Removed n3.");
    assertThat(world.questions).hasSize(1);
  }

  @Test
  void without_a_terminal_forget_lowers_the_quorum_size_only_if_the_yes_option_is_given() {
    world.join("n1", "n2");
    world.die("n2");
    MemorySnapshot[] before = {null};
    world.onPrompt = () -> before[0] = world.store.snapshot();
    CommandRun run = forget("n2");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("error: whether to remove n2 needs confirmation", "--yes")
        .doesNotContain("\tat ");
    assertThat(world.store.snapshot()).isSameAs(before[0]);
    assertThat(forget("--yes", "n2").exit()).isZero();
    assertThat(world.questions).hasSize(1);
  }

  @Test
  void forget_waits_for_the_failure_timeout_again_if_the_operator_takes_long_to_confirm() {
    world.join("n1", "n2");
    world.die("n2");
    world.answer = "yes";
    long[] asked = {0};
    world.onPrompt = () -> {
      world.advance(Duration.ofMinutes(1));
      asked[0] = world.nanos();
    };
    assertThat(forget("n2").exit()).isZero();
    assertThat(Duration.ofNanos(world.nanos() - asked[0])).isGreaterThanOrEqualTo(Duration.ofSeconds(15));
  }

  @Test
  void removing_the_primary_warns_that_there_will_be_no_primary() {
    world.join("n1", "n2", "n3");
    world.die("n1");
    CommandRun run = forget("n1");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("it is primary of term 1; there will be no primary", "Primary  none since term 1");
  }

  @Test
  void the_last_node_can_be_removed() {
    world.join("n1");
    world.die("n1");
    CommandRun run = forget("--yes", "n1");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("living             1 now, 0 afterwards",
        "Quorum   no living nodes; the next node joins without a quorum");
  }

  @Test
  void forget_shows_its_progress_in_a_single_line_on_a_terminal() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    world.interactive = true;
    assertThat(forget("n3").err()).contains("\r  n3 has been silent for 0.5 s of 15.0 s\u001b[K")
        .endsWith("\r\u001b[K");
  }

  @Test
  void forget_waits_for_the_configured_failure_timeout() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    assertThat(forget("--lease", "20s", "--failure-timeout", "30s", "n3").exit()).isZero();
    assertThat(Duration.ofNanos(world.nanos())).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
  }

  @Test
  void the_removal_is_journaled_if_the_cluster_has_a_journal() {
    world.journal = Journal.keeping(Duration.ofDays(1));
    world.join("n1", "n2", "n3");
    world.die("n3");
    forget("n3");
    List<String> actions = new ArrayList<>();
    new JournalReader(world.store, CommandFixture.KEYS).read(Versionstamp.NONE, Long.MAX_VALUE, entry -> {
      if (entry.event().node().equals(NodeId.of("n3"))) {
        actions.add(entry.event().action());
      }
    });
    assertThat(actions).containsExactly("NodeJoin", "NodeJoinComplete", "TakeOver", "NodeRecover");
  }

  @Test
  void the_removal_is_not_journaled_if_the_cluster_has_no_journal() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    forget("n3");
    assertThat(new JournalReader(world.store, CommandFixture.KEYS).read(Versionstamp.NONE, 1, entry -> {})).isZero();
  }

  @Test
  void the_error_for_an_unknown_node_lists_the_existing_nodes() {
    world.join("n1", "n2");
    CommandRun run = forget("n9");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).isEqualTo("error: cluster orders has no node n9; it has n1 "
        + "(Active), n2 (Active)\n");
    assertThat(world.nanos()).isZero();
  }

  @Test
  void an_unknown_cluster_is_an_input_error() {
    CommandRun run = forget("n1");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: no node has ever joined a cluster orders");
  }

  @Test
  void an_active_node_without_a_heartbeat_is_reported_as_damaged() {
    world.join("n1", "n2");
    try (var transaction = world.store.begin()) {
      transaction.clear(CommandFixture.KEYS.heartbeat(NodeId.of("n2")));
      transaction.tryCommit();
    }
    CommandRun run = forget("--yes", "n2");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("node n2 is Active but has no heartbeat").doesNotContain("\tat ");
  }

  @Test
  void the_error_for_a_damaged_value_names_its_key() {
    world.join("n1");
    world.set(CommandFixture.KEYS.heartbeat(NodeId.of("n1")), Bytes.EMPTY);
    CommandRun run = forget("n1");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("cluster/orders/heartbeats/n1").doesNotContain("\tat ");
  }

  @Test
  void forget_gives_up_if_the_store_confirms_no_commit() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    world.interruptAfter(Duration.ofMinutes(1));
    CommandRun run = world.run(location -> new ScriptedStore(world.open(location), FaultScript.always(Fault.CONFLICT)),
        "forget", "--cluster", "orders", "n3");
    assertThat(run.err()).contains("the removal of n3 was not confirmed in 10 attempts", "see scripts/rollcall status");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void interrupting_the_wait_leaves_the_node_in_the_cluster() {
    world.join("n1", "n2", "n3");
    world.die("n3");
    world.interruptAfter(Duration.ofSeconds(5));
    CommandRun run = forget("n3");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("interrupted; nothing was changed");
    assertThat(state("n3")).isEqualTo(NodeState.ACTIVE);
  }

  @ParameterizedTest
  @CsvSource({"--failure-timeout,10s", "--cluster,a/b"})
  void an_invalid_option_is_reported_before_the_store_is_opened(String option, String value) {
    CommandRun run = option.equals("--cluster")
        ? world.run("forget", option, value, "n1") : forget(option, value, "n1");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains(option).doesNotContain("\tat ");
    assertThat(world.opened).isEmpty();
  }

  @Test
  void the_help_describes_the_command_and_its_exit_codes() {
    CommandRun run = CommandRun.of("forget", "--help");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("Removes a node whose process is gone", "--yes", "Exit codes: 0 there is no such");
  }

  @Test
  void an_invalid_node_id_is_an_input_error() {
    CommandRun run = forget("n/1");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: NODE: node id 'n/1'");
  }

  @Test
  void control_characters_in_the_address_are_escaped() {
    world.addressPrefix = "\n";
    world.join("n1");
    assertThat(forget("n1").err()).contains("its address is \\x0an1.");
    world.die("n1");
    assertThat(forget("--yes", "n1").out()).contains("address \\x0an1\n");
  }
}
