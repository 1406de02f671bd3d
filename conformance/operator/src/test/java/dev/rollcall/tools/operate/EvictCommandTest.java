package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.cli.CommandRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EvictCommandTest {
  private final CommandFixture world = new CommandFixture();

  private CommandRun evict(String... more) {
    List<String> all = new ArrayList<>(List.of("evict", "--cluster", "orders"));
    all.addAll(List.of(more));
    return world.run(all.toArray(String[]::new));
  }

  private CommandRun evictUnder(FaultScript faults, String node) {
    return world.run(location -> new ScriptedStore(world.open(location), faults), "evict", "--cluster", "orders", node);
  }

  /** Returns a script in which the first transactions alternately conflict and have an unknown outcome. */
  private static FaultScript failingCommits(int transactions) {
    return number -> {
      Fault fault = number % 2 == 0 ? Fault.CONFLICT : Fault.UNKNOWN_NOT_COMMITTED;
      return number < transactions ? fault : Fault.NONE;
    };
  }

  private void fallSilent(String node) {
    world.die(node);
    world.watches("n1", Duration.ofSeconds(17));
  }

  private void markFailed(String node) {
    world.perform(new DetectFailure(), "n1", node);
    world.perform(new MarkNodeFailed(), "n1", node);
  }

  private void leave(String node) {
    world.perform(new NodeLeave(), node, null);
    world.perform(new NodeLeaveComplete(), node, null);
  }

  private long asked(String node) {
    return world.registry().evicted(NodeId.of(node));
  }

  @Test
  void evict_waits_until_the_node_has_left() {
    world.join("n1", "n2", "n3");
    world.after(Duration.ofSeconds(4), () -> world.perform(new NodeLeave(), "n3", null));
    world.after(Duration.ofSeconds(8), () -> world.perform(new NodeLeaveComplete(), "n3", null));
    CommandRun run = evict("n3");
    assertThat(run.out()).isEqualTo("Asked n3, Active in incarnation 4, to leave.\nn3 has left, after 8.0 s.\n");
    assertThat(run.err()).isEqualTo("  n3 is Leaving after 5.0 s\n");
    assertThat(run.exit()).isZero();
    assertThat(asked("n3")).isEqualTo(4);
  }

  @Test
  void evict_fails_if_a_live_node_does_not_leave_in_time() {
    world.join("n1", "n2");
    CommandRun run = evict("--wait", "20s", "n2");
    assertThat(run.err())
        .endsWith("n2 is still Active after 20.0 s. Its process is alive, and leaves when it has drained: see "
            + "scripts/rollcall status\n");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void evict_recommends_the_forget_command_if_the_node_is_dead() {
    world.join("n1", "n2");
    world.die("n2");
    CommandRun run = evict("--wait", "20s", "n2");
    assertThat(run.err()).contains("n2 is still Active after 20.0 s. Its heartbeat has not changed since", "forget");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void the_error_for_an_unknown_node_lists_the_existing_nodes() {
    world.join("n1", "n2");
    CommandRun run = evict("n9");
    assertThat(run.err()).contains("error: cluster orders has no node n9; it has n1 (Active), n2 (Active)");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void an_interrupted_eviction_warns_that_the_node_may_still_leave() {
    world.join("n1", "n2");
    world.interruptAfter(Duration.ofSeconds(3));
    CommandRun run = evict("n2");
    assertThat(run.err()).contains("interrupted; n2 was asked to leave, and may do so");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void evict_fails_if_the_node_is_marked_as_failed_before_it_leaves() {
    world.join("n1", "n2");
    fallSilent("n2");
    world.after(Duration.ofSeconds(2), () -> markFailed("n2"));
    CommandRun run = evict("n2");
    assertThat(run.err()).isEqualTo("n2 was marked as failed after 2.0 s: it died, or could not reach the store, "
        + "before it had left. If its process is alive, it does not rejoin.\n");
    assertThat(run.exit()).isEqualTo(1);
    CommandRun again = evict("n2");
    assertThat(again.err()).startsWith("n2 is Failed: it can be asked to leave only after it has joined again.");
    assertThat(again.exit()).isEqualTo(1);
  }

  @Test
  void evict_fails_if_the_node_dies_while_it_is_leaving() {
    world.join("n1", "n2");
    world.perform(new NodeLeave(), "n2", null);
    fallSilent("n2");
    world.after(Duration.ofSeconds(2), () -> markFailed("n2"));
    CommandRun run = evict("n2");
    assertThat(run.out()).doesNotContain("has left");
    assertThat(run.err()).startsWith("n2 was marked as failed after 2.0 s: it died");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void evict_fails_if_the_record_of_a_node_that_died_while_leaving_is_taken_over() {
    world.join("n1", "n2");
    world.perform(new NodeLeave(), "n2", null);
    world.die("n2");
    world.after(Duration.ofSeconds(11), () -> world.takesOverRecord("n2"));
    CommandRun run = evict("n2");
    assertThat(run.err()).contains("n2 was marked as failed after");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void evict_succeeds_if_the_node_drains_for_several_leases() {
    world.join("n1", "n2");
    world.perform(new NodeLeave(), "n2", null);
    world.after(Duration.ofSeconds(40), () -> world.perform(new NodeLeaveComplete(), "n2", null));
    assertThat(evict("n2").exit()).isZero();
  }

  @Test
  void evict_fails_if_the_node_fails_and_restarts_between_two_polls() {
    world.join("n1", "n2");
    fallSilent("n2");
    world.after(Duration.ofSeconds(2), () -> {
      markFailed("n2");
      world.perform(new NodeRecover(), "n2", null);
      world.join("n2");
    });
    CommandRun run = evict("n2");
    assertThat(run.err()).startsWith("n2 was marked as failed after 2.0 s, and is back as incarnation 4: it died");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void evict_succeeds_if_the_node_leaves_and_restarts_while_another_fails() {
    world.join("n1", "n2", "n3");
    fallSilent("n3");
    world.after(Duration.ofSeconds(2), () -> {
      markFailed("n3");
      leave("n2");
      world.join("n2");
    });
    CommandRun run = evict("n2");
    assertThat(run.out()).endsWith("n2 has left, after 2.0 s, and is back as incarnation 5.\n");
    assertThat(run.exit()).isZero();
  }

  @Test
  void evict_fails_if_the_node_dies_while_it_is_joining() {
    world.join("n1");
    world.beginJoin("n2");
    fallSilent("n2");
    world.after(Duration.ofSeconds(2), () -> markFailed("n2"));
    CommandRun run = evict("n2");
    assertThat(run.err()).startsWith("n2 was marked as failed after 2.0 s: it died");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void evict_repeats_its_request_after_conflicts_and_unknown_outcomes() {
    world.join("n1", "n2");
    world.after(Duration.ofSeconds(2), () -> leave("n2"));
    assertThat(evictUnder(failingCommits(5), "n2").exit()).isZero();
    assertThat(asked("n2")).isEqualTo(3);
  }

  @Test
  @Tag("slow")
  void evict_gives_up_if_the_store_confirms_no_commit() {
    world.join("n1", "n2");
    CommandRun run = evictUnder(failingCommits(1_000), "n2");
    assertThat(run.err()).contains("the request to evict n2 was not confirmed in 10 attempts; run it again");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void evict_explains_after_a_short_timeout_that_the_node_may_not_have_read_the_request_yet() {
    world.join("n1", "n2");
    CommandRun run = evict("--wait", "1s", "n2");
    assertThat(run.err()).isEqualTo("n2 is still Active after 1.0 s. It may not have read the request yet: see "
        + "scripts/rollcall status\n");
    assertThat(run.exit()).isEqualTo(1);
  }
}
