package dev.rollcall.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests a member whose {@link MemberMetrics} implementation throws. */
class GuardedMetricsTest {
  private final Set<String> called = ConcurrentHashMap.newKeySet();
  private final MemberMetrics failing = new MemberMetrics() {
    @Override
    public void step(String action, String result, Duration took) {
      fail("step");
    }

    @Override
    public void event(String name) {
      fail("event");
    }

    @Override
    public void paused(Duration late) {
      fail("paused");
    }

    @Override
    public void moved(String action, int actors) {
      fail("moved");
    }

    @Override
    public void startFailed(ActorId actor) {
      fail("startFailed");
    }

    @Override
    public void elected(String election) {
      fail("elected");
    }

    @Override
    public void jobFailed(String election) {
      fail("jobFailed");
    }

    @Override
    public void closed() {
      fail("closed");
    }

    private void fail(String call) {
      called.add(call);
      if (call.equals("step")) {
        throw new StackOverflowError("these metrics fail at " + call);
      }
      throw new IllegalStateException("these metrics fail at " + call);
    }
  };

  @Test
  void a_member_and_its_actors_elections_and_locks_work_even_if_its_metrics_throw() throws Exception {
    try (MemoryStore store = new MemoryStore();
        ClusterMember member = ClusterMember.builder("c", NodeId.of("n1"), store).metrics(failing).start()) {
      assertThat(member.join().get(30, TimeUnit.SECONDS).contains(NodeId.of("n1"))).isTrue();
      member.actors().activate(ActorId.of("cart")).get(30, TimeUnit.SECONDS);
      member.election("reports").campaign().get(30, TimeUnit.SECONDS);
      member.lock("stock").acquireAsync().get(30, TimeUnit.SECONDS).close();
      member.leave().get(30, TimeUnit.SECONDS);
      assertThat(member.health().settled()).isTrue();
    }
    assertThat(called).contains("step", "event", "closed");
  }

  @Test
  void exceptions_from_metrics_do_not_reach_the_caller() {
    MemberMetrics guarded = new MemberBasics.GuardedMetrics(failing, new FailureLog(NOPLogger.NOP_LOGGER, "node=n1"),
        new Supervisor(failure -> {}));
    guarded.step("NodeJoin", "performed", Duration.ZERO);
    guarded.event("joined");
    guarded.paused(Duration.ZERO);
    guarded.moved("MigrateActors", 1);
    guarded.startFailed(ActorId.of("cart"));
    guarded.elected("reports");
    guarded.jobFailed("reports");
    guarded.closed();
    assertThat(called).containsExactlyInAnyOrder(
        "step", "event", "paused", "moved", "startFailed", "elected", "jobFailed", "closed");
  }

  @Test
  void a_member_does_not_start_if_its_metrics_implementation_throws_at_startup() {
    MemberMetrics refusing = new MemberMetrics() {
      @Override
      public void started(ClusterMember member) {
        throw new IllegalStateException("no meters for " + member.node());
      }
    };
    try (MemoryStore store = new MemoryStore()) {
      assertThatThrownBy(() -> ClusterMember.builder("c", NodeId.of("n1"), store).metrics(refusing).start())
          .isInstanceOf(IllegalStateException.class).hasMessage("no meters for n1");
    }
  }
}
