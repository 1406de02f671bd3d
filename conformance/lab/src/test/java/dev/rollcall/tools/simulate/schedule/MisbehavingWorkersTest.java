package dev.rollcall.tools.simulate.schedule;

import static dev.rollcall.tools.simulate.schedule.ScheduledAction.FAIL_WORKERS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.HANG_STARTS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.HEAL_CALLBACKS;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_LEAVE;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.PLACE_ACTOR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.ActorWorker.CloseReason;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.Environments;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the simulator's checks on actor workers that hang, fail or are being closed. The checks must pass on the real
 * implementation and fail on mutants.
 */
class MisbehavingWorkersTest {
  private static final Entry HANG = at(1, HANG_STARTS, Duration.ofSeconds(80));
  private static final Entry FAIL = at(10, FAIL_WORKERS, 1.0);
  private static final Entry LEAVE = at(10, NODE_LEAVE, null);

  private static Entry at(int seconds, ScheduledAction action, Object argument) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(NodeId.of("n1"), NodeId.of("n2")), argument);
  }

  /**
   * Returns the properties violated in any of three runs. Several seeds are needed, because the seed decides which
   * members host actors, and with which options.
   */
  private static List<String> violated(MemberBuild build, Entry fault) {
    List<Entry> entries = new ArrayList<>(List.of(fault, at(20, HEAL_CALLBACKS, null)));
    IntStream.range(2, 8).forEach(i -> entries.add(at(i, PLACE_ACTOR, ActorId.of("shard" + i))));
    Duration lasts = Duration.ofSeconds(fault.equals(HANG) ? 100 : 30);
    return LongStream.rangeClosed(1, 3).boxed().flatMap(seed -> {
      Simulation simulation = new Simulation(
          new Schedule(seed, 3, MembershipConfig.DEFAULT, false, lasts, entries), MemberActions.STANDARD, false);
      simulation.fleet().useBuilds((node, time) -> build);
      return simulation.run().broken().stream();
    }).toList();
  }

  private static MemberBuild withWorkers(UnaryOperator<ActorWorker> wrapper) {
    return Builds.withFactory(factory -> (actor, fence) -> wrapper.apply((ActorWorker) factory.open(actor, fence)));
  }

  @Test
  @Tag("slow")
  void an_actor_whose_start_hangs_may_start_on_another_host_only_after_the_start_timeout() {
    MemberBuild impatient = Builds.withEnvironment(all -> Environments.withOptions(all,
        options -> options.withStartTimeout(options.startTimeout().map(timeout -> timeout.dividedBy(2)))));
    assertThat(violated(MemberActions.STANDARD, HANG)).isEmpty();
    assertThat(violated(impatient, HANG)).containsOnly("WorksOnlyWhilePlaced");
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_an_actor_worker_that_fails_but_is_never_closed() {
    assertThat(violated(MemberActions.STANDARD, FAIL)).isEmpty();
    assertThat(violated(withWorkers(worker -> reason -> worker.close(reason)), FAIL)).contains("FailedWorkersClose");
  }

  private static List<String> violated(MemberBuild build, LongFunction<Schedule> schedule) {
    return LongStream.rangeClosed(1, 3).mapToObj(schedule)
        .flatMap(each -> new Simulation(each, build, false).run().broken().stream()).toList();
  }

  @Test
  void the_simulation_detects_a_worker_whose_fence_checks_only_the_epoch() {
    MemberBuild epochOnly = assembly -> {
      AtomicReference<MemberBuild.Started> member = new AtomicReference<>();
      member.set(Builds.withFactory(factory -> (actor, fence) -> factory.open(actor,
          member.get().api().actors().fence(actor).orElse(fence))).start(assembly));
      return member.get();
    };
    assertThat(violated(MemberActions.STANDARD, WorkerSchedules::outage)).isEmpty();
    assertThat(violated(epochOnly, WorkerSchedules::outage)).containsOnly("ClosedWorkersAreFenced");
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_a_worker_that_opens_while_its_member_is_leaving() {
    MemberBuild leaving = Builds.answering("health", real -> _ -> {
      MemberHealth health = real.api().health();
      return new MemberHealth(
          health.state(), health.leaseLeft(), health.storeReachable(), health.settled(), health.complaints(), true);
    });
    assertThat(violated(leaving, FAIL)).contains("NothingOpensAfterLeave");
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_a_handover_that_is_reported_to_the_worker_as_a_loss_of_ownership() {
    assertThat(violated(withWorkers(worker -> reason -> worker.close(CloseReason.LOST)), LEAVE))
        .containsOnly("CloseReasonIsTrue");
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_a_callback_that_is_invoked_with_the_thread_interrupt_flag_already_set() {
    MemberBuild interrupting = withWorkers(worker -> reason -> {
      Thread.currentThread().interrupt();
      worker.close(reason);
    });
    assertThat(violated(interrupting, LEAVE)).containsOnly("CallbacksBeginUninterrupted");
  }

  @Test
  void a_leaving_member_accepts_lock_requests_during_worker_shutdown_but_not_from_its_drain_hook() {
    List<CompletableFuture<Held>> requests = new ArrayList<>();
    MemberBuild recording = Builds.acquiring(lock -> {
      CompletableFuture<Held> request = lock.acquireAsync();
      requests.add(request);
      return request;
    });
    assertThat(violated(recording, LEAVE)).isEmpty();
    assertThat(requests).allMatch(request -> request.isDone() && !request.isCancelled())
        .map(CompletableFuture::isCompletedExceptionally).contains(true, false);
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_a_lock_request_that_is_wrongly_refused_during_worker_shutdown() {
    assertThat(violated(Builds.acquiring(lock -> CompletableFuture.failedFuture(new IllegalStateException())), LEAVE))
        .containsOnly("LocksFollowLifecycle");
  }

  @Test
  @Tag("slow")
  void the_simulation_detects_a_draining_member_that_leaves_a_lock_request_pending_instead_of_refusing_it() {
    assertThat(violated(Builds.acquiring(lock -> new CompletableFuture<>()), LEAVE))
        .containsOnly("LocksFollowLifecycle");
  }
}
