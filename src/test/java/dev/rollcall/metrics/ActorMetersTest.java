package dev.rollcall.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.memory.MemoryStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the meters for actors, elections and locks, with members on real threads. */
class ActorMetersTest {
  /** A lease that is long enough to survive a stall of the test machine. */
  private static final MembershipConfig LONG_LEASE = TestMembers.leaseOfMinutes(1);

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final MembershipMeters meters = new MembershipMeters();
  private final MemoryStore store = new MemoryStore();
  private final List<ClusterMember> members = new ArrayList<>();

  @AfterEach
  void close() {
    members.forEach(ClusterMember::close);
  }

  private ClusterMember join(String node, UnaryOperator<ClusterMember.Builder> with) throws Exception {
    ClusterMember member =
        with.apply(ClusterMember.builder("orders", NodeId.of(node), store).hostsActors(true)).start();
    members.add(member);
    member.join().get(1, TimeUnit.MINUTES);
    return member;
  }

  private ClusterMember measured(UnaryOperator<ClusterMember.Builder> with) throws Exception {
    meters.bindTo(registry);
    return join("n1", builder -> with.apply(builder.metrics(meters)));
  }

  private double moved(String action) {
    return registry.get("rollcall.actors.moved").tag("action", action).counter().count();
  }

  @Test
  void the_metrics_count_actor_activations_and_actors_handed_over_to_other_nodes() throws Exception {
    ClusterMember n1 = measured(builder -> builder.config(LONG_LEASE));
    for (int i = 0; i < 5; i++) {
      n1.actors().activate(ActorId.of("a" + i)).get(1, TimeUnit.MINUTES);
    }
    assertThat(registry.get("rollcall.steps").tags("action", "ActivateActor", "result", "performed").timer().count())
        .isEqualTo(5);
    ClusterMember n2 = join("n2", builder -> builder.config(LONG_LEASE));
    n1.actors().move(ActorId.of("a0"), n2.node()).get(1, TimeUnit.MINUTES);
    assertThat(moved("HandOverActors")).isEqualTo(1);
    n1.leave().get(1, TimeUnit.MINUTES);
    assertThat(moved("HandOverActors")).isEqualTo(5);
  }

  @Test
  void a_failed_actor_start_and_the_resulting_migration_are_counted() throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    ClusterMember n1 = measured(builder -> builder.actorFactory((actor, fence) -> {
      if (isFirst.getAndSet(false)) {
        throw new IllegalStateException("injected failure");
      }
      return () -> {};
    }));
    join("n2", builder -> builder);
    assertThat(registry.get("rollcall.actors.start.failures").counter().count()).isZero();
    n1.actors().activate(ActorId.of("cart")).exceptionally(failure -> 0L).get(1, TimeUnit.MINUTES);
    await("it is moved").until(() -> registry.find("rollcall.actors.moved").counters().stream()
        .anyMatch(counter -> counter.count() > 0));
    assertThat(moved("MigrateActors")).isEqualTo(1);
    await("the failure is counted").until(() -> registry.get("rollcall.actors.start.failures").counter().count() > 0);
    assertThat(registry.get("rollcall.actors.start.failures").counter().count()).isEqualTo(1);
  }

  @Test
  void a_leader_job_that_throws_is_counted() throws Exception {
    measured(builder -> builder).election("reports").whileLeading(() -> {
      throw new IllegalStateException("injected failure");
    });
    await("it is counted").until(() -> registry.get("rollcall.elections.job.failures").counter().count() > 0);
  }

  @Test
  void the_metrics_record_lock_hold_times_and_tag_lock_wait_times_with_their_result() throws Exception {
    ClusterLock lock = measured(builder -> builder).lock("stock");
    ClusterLock.Held held = lock.acquire();
    assertThat(lock.tryAcquire()).isEmpty();
    lock.acquireAsync().cancel(false);
    held.close();
    // Another thread may record the wait and hold times after the lock calls have returned.
    await("three waits and the hold are recorded")
        .until(() -> registry.find("rollcall.locks.wait").timers().stream().mapToLong(Timer::count).sum() >= 3
            && registry.find("rollcall.locks.hold").timers().stream()
                .anyMatch(timer -> timer.totalTime(TimeUnit.NANOSECONDS) > 0));

    assertThat(registry.get("rollcall.locks.wait").timers()).allMatch(timer -> timer.count() == 1)
        .map(timer -> timer.getId().getTag("result")).containsExactlyInAnyOrder("acquired", "busy", "abandoned");
    assertThat(registry.get("rollcall.locks.hold").timer().totalTime(TimeUnit.NANOSECONDS)).isPositive();
  }

  @Test
  @Tag("slow")
  void per_election_gauges_are_limited_in_number_but_the_total_still_counts_every_election_led() throws Exception {
    ClusterMember n1 = measured(builder -> builder);
    // Locks are excluded from the election gauges, because applications often use many lock names.
    assertThat(n1.lock("order-1").acquire().isHeld()).isTrue();
    n1.election("reports").campaign().get(1, TimeUnit.MINUTES);
    await("the election has a gauge").until(() -> registry.find("rollcall.elections.leader").gauge() != null);
    Gauge reports = registry.get("rollcall.elections.leader").tags("node", "n1", "election", "reports").gauge();
    assertThat(registry.get("rollcall.elections.leader").gauges()).containsExactly(reports);
    assertThat(reports.value()).isEqualTo(1);
    n1.election("reports").resign().get(1, TimeUnit.MINUTES);
    assertThat(reports.value()).isZero();
    int many = MemberGauges.MAX_ELECTIONS + 20;
    for (int i = 0; i < many; i++) {
      n1.election("e" + i).campaign().get(1, TimeUnit.MINUTES);
    }
    MeterRegistry late = new SimpleMeterRegistry();
    meters.bindTo(late);
    for (MeterRegistry each : List.of(registry, late)) {
      assertThat(each.get("rollcall.elections.leading").gauge().value()).isEqualTo(many);
      assertThat(each.get("rollcall.elections.leader").gauges()).hasSize(MemberGauges.MAX_ELECTIONS);
    }
    n1.close();
    assertThat(registry.find("rollcall.elections.leader").gauges()).isEmpty();
  }
}
