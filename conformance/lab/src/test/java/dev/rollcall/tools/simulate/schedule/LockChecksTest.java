package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Shows that the simulator detects a lock that is safe but useless: never held, or never granted. */
class LockChecksTest {
  /** With this seed, the one request holds its lock for a while. A proxy could not serve a {@code tryAcquire}. */
  private static final Schedule CALLS = new Schedule(6, 2, MembershipConfig.DEFAULT, false, Duration.ofSeconds(40),
      List.of(new Entry(Duration.ofSeconds(1), ScheduledAction.CALL_API, List.of(NodeId.of("n1")), 1.0)));

  private static List<String> violated(Function<ClusterLock, CompletableFuture<Held>> acquire) {
    return List.copyOf(new Simulation(CALLS, Builds.acquiring(acquire), false).run().broken());
  }

  @Test
  void real_locks_pass() {
    assertThat(violated(ClusterLock::acquireAsync)).isEmpty();
  }

  @Test
  void a_lock_that_is_not_held_although_it_was_not_lost_is_a_violation() {
    assertThat(violated(
        lock -> lock.acquireAsync().thenApply(held -> Builds.replacing(Held.class, held, "isHeld", _ -> false))))
        .contains("LossIsTold");
  }

  @Test
  void a_refusal_by_a_member_that_stays_is_a_violation() {
    assertThat(violated(lock -> CompletableFuture.failedFuture(new IllegalStateException())))
        .containsOnly("LocksFollowLifecycle");
  }
}
