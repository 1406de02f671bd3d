package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.tools.cli.CommandRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvictCommandTest {
  private final CommandFixture world = new CommandFixture();

  private CommandRun evict(String... more) {
    List<String> all = new ArrayList<>(List.of("evict", "--cluster", "orders"));
    all.addAll(List.of(more));
    return world.run(all.toArray(String[]::new));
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
    world.die("n2");
    world.watches("n1", Duration.ofSeconds(17));
    world.after(Duration.ofSeconds(2), () -> {
      world.perform(new DetectFailure(), "n1", "n2");
      world.perform(new MarkNodeFailed(), "n1", "n2");
    });
    CommandRun run = evict("n2");
    assertThat(run.err()).isEqualTo("n2 was failed after 2.0 s: it died, or lost the store, before it had left. If "
        + "its process is alive, it does not rejoin.\n");
    assertThat(run.exit()).isEqualTo(1);
    CommandRun again = evict("n2");
    assertThat(again.err()).startsWith("n2 is Failed: it can be asked only after it has joined again.");
    assertThat(again.exit()).isEqualTo(1);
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
