package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.Tags;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the backoff before an actor that failed to start moves to the next of three nodes. */
class RestartDelayTest {
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();
  private static final NodeId[] NODES = {NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3")};

  private final ManualMember primary = new ManualMember("n1", new MemoryStore());
  private final RestartDelay delay = new RestartDelay(primary.core(), actors -> actors.stream()
      .collect(Collectors.toMap(actor -> actor, actor -> new Placement(new ActorHost(NODES[0], 2), this.epoch))),
      actor -> Optional.of("it threw"));
  /** The epoch of the failed actors. This test moves actors in epoch 1, so a higher epoch means that they ran since. */
  private long epoch = 1;
  private int failures;
  /** The nodes where the most recently moved actor has failed to start. */
  private Set<NodeId> failedAt;

  /** Reports the actors as released by the node, and returns those that may be moved now. */
  private List<MigrationCandidate> ready(NodeId node, ActorId... actors) {
    TreeMap<NodeId, NodeLoad> loads = new TreeMap<>();
    Arrays.stream(NODES).forEach(each -> loads.put(each, new NodeLoad(each, 0, Tags.NONE)));
    List<MigrationCandidate> due =
        Arrays.stream(actors).map(actor -> new MigrationCandidate(actor, new ActorHost(node, 2).released())).toList();
    List<MigrationCandidate> ready = delay.ready(new PlacementBatch(due, loads));
    delay.scanCompleted();
    return ready;
  }

  /** Fails the actor's start on the next node, and returns the resulting restart delay. */
  private Duration failsAgain(ActorId actor) {
    NodeId node = NODES[failures++ % NODES.length];
    Duration waited = Duration.ZERO;
    List<MigrationCandidate> ready = ready(node, actor);
    while (ready.isEmpty()) {
      assertThat(waited).isLessThan(RestartDelay.MAX_BACKOFF.multipliedBy(2));
      primary.pauseFor(POLL.dividedBy(2));
      waited = waited.plus(POLL.dividedBy(2));
      ready = ready(node, actor);
    }
    failedAt = ready.get(0).failedAt();
    delay.moved(actor, 1);
    return waited;
  }

  @Test
  void the_restart_delay_doubles_with_each_failed_start_up_to_five_minutes() {
    assertThat(failsAgain(A)).isZero();
    for (int i = 0; i < 7; i++) {
      assertThat(failsAgain(A)).isEqualTo(POLL.multipliedBy(1L << i));
    }
    assertThat(failsAgain(A)).isEqualTo(RestartDelay.MAX_BACKOFF);
    assertThat(failsAgain(A)).isEqualTo(RestartDelay.MAX_BACKOFF);
  }

  @Test
  void the_restart_delay_resets_after_a_long_time_without_failures() {
    failsAgain(A);
    failsAgain(A);
    primary.pauseFor(RestartDelay.MAX_BACKOFF);
    delay.scanCompleted();
    assertThat(failsAgain(A)).isEqualTo(POLL.multipliedBy(2));
    primary.pauseFor(RestartDelay.MAX_BACKOFF.multipliedBy(2).plusMillis(1));
    delay.scanCompleted();
    assertThat(failsAgain(A)).isZero();
  }

  @Test
  void the_restart_delay_resets_if_the_actor_has_run_since_its_last_move() {
    failsAgain(A);
    assertThat(failsAgain(A)).isEqualTo(POLL);
    epoch++;

    assertThat(failsAgain(A)).isZero();
  }

  @Test
  void the_restart_delay_resets_when_the_primary_changes() {
    failsAgain(A);
    failsAgain(A);
    assertThat(delay.complaint()).isPresent();
    delay.forget();
    assertThat(delay.complaint()).isEmpty();
    assertThat(failsAgain(A)).isZero();
  }

  @Test
  void a_health_issue_names_the_actor_with_the_most_failed_starts_and_clears_after_one_failure_timeout() {
    failsAgain(A);
    failsAgain(B);
    assertThat(delay.complaint()).as("each failed once").isEmpty();
    failsAgain(B);
    failsAgain(A);
    failsAgain(B);
    assertThat(delay.complaint()).map(Complaint::text)
        .contains("actors cannot be started (2); b has failed 3 times, last on n2 (see its log)");
    failsAgain(A);
    failsAgain(A);
    assertThat(delay.complaint()).map(Complaint::text)
        .contains("actors cannot be started (2); a has failed 4 times, last on n1, where it threw");
    primary.pauseFor(TIMEOUT);
    delay.scanCompleted();
    assertThat(delay.complaint()).map(Complaint::text)
        .contains("actors cannot be started (1); a has failed 4 times, last on n1, where it threw");
    primary.pauseFor(Duration.ofMillis(1));
    delay.scanCompleted();
    assertThat(delay.complaint()).isEmpty();
  }

  @Test
  void the_list_of_nodes_where_an_actor_failed_is_reset_once_it_has_failed_on_every_node() {
    failsAgain(A);
    assertThat(failedAt).containsExactly(NODES[0]);
    failsAgain(A);
    assertThat(failedAt).containsExactlyInAnyOrder(NODES[0], NODES[1]);
    failsAgain(A);
    assertThat(failedAt).containsExactly(NODES[2]);
  }
}
