package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that actor and election steps are reported on the member's thread if the metrics are not thread-safe. */
class ActorStepMetricsTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);

  @BeforeEach
  void join() {
    ManualMember.join(n1, n2);
  }

  private static List<String> actorSteps(ManualMember member) {
    return member.recordedMetrics().stream().filter(line -> line.contains("Actor")).toList();
  }

  @Test
  void a_worker_thread_wakes_the_driver_to_report_a_step_to_the_metrics() {
    assertThat(n1.driver().actors().activate(CART)).isCompleted();
    assertThat(actorSteps(n1)).isEmpty();
    assertThat(n1.wantsToRun()).isTrue();
    n1.driver().run();
    assertThat(actorSteps(n1)).containsExactly("ActivateActor performed 0");
  }

  @Test
  void each_actor_and_election_step_is_reported_to_the_metrics_once() {
    n1.advanceUntilDone(n1.driver().actors().place(CART));
    ManualMember.advance(POLL, n1, n2);
    assertThat(n2.driver().actors().activate(CART)).isCompletedExceptionally();
    n1.advanceUntilDone(n1.driver().actors().move(CART, NodeId.of("n2")));
    n1.advanceUntilDone(n1.driver().election("reports").campaign());
    n1.advanceUntilDone(n1.driver().election("reports").resign());
    ManualMember.advance(POLL, n1, n2);
    assertThat(actorSteps(n1)).containsExactly("PlaceActor performed 0", "ActivateActor performed 0",
        "HandOverActors performed 0", "ActivateActor performed 0", "DeactivateActor performed 0");
    assertThat(actorSteps(n2)).containsExactly("ActivateActor placed_elsewhere 0", "ActivateActor performed 0");
  }

  @Test
  void queued_step_metrics_are_reported_one_batch_at_a_time_and_are_flushed_on_close() {
    for (int i = 0; i < 3 * ActorStepMetrics.BATCH; i++) {
      assertThat(n1.driver().actors().activate(ActorId.of("a" + i))).isCompleted();
    }
    assertThat(n1.driver().run()).isZero();
    assertThat(actorSteps(n1)).hasSize(ActorStepMetrics.BATCH);
    n1.driver().close();
    assertThat(actorSteps(n1)).hasSize(3 * ActorStepMetrics.BATCH);
  }
}
