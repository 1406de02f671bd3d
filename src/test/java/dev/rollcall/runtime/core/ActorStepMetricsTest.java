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

/** Tests that actor and election steps are reported to the metrics. */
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
  void a_step_is_reported_by_the_thread_that_ran_it_without_a_run_of_the_driver() {
    assertThat(n1.driver().actors().activate(CART)).isCompleted();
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
}
