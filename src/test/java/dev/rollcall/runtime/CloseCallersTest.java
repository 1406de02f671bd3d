package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.nodeRecord;
import static dev.rollcall.runtime.TestMembers.threadNames;
import static dev.rollcall.runtime.WorkingMember.BUFFER;
import static dev.rollcall.runtime.WorkingMember.NO_TIMERS;
import static dev.rollcall.runtime.WorkingMember.OWN;
import static dev.rollcall.runtime.WorkingMember.REPORTS;
import static dev.rollcall.runtime.WorkingMember.SLOW_WORK_STOPPED;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.WorkingMember.Caller;
import dev.rollcall.runtime.WorkingMember.SlowWork;
import dev.rollcall.store.StoreUnavailableException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests on real threads what {@code close()} has done when it returns, for each kind of caller. */
class CloseCallersTest {
  private final Waiter waiter = new Waiter();
  private final CountDownLatch mayFlush = new CountDownLatch(1);
  private WorkingMember n1;

  @AfterEach
  void close() {
    mayFlush.countDown();
    n1.close();
  }

  private void start() {
    start(NO_TIMERS, builder -> builder);
  }

  private void start(MembershipConfig config, UnaryOperator<ClusterMember.Builder> options) {
    n1 = new WorkingMember(config, options);
  }

  private CompletableFuture<Void> closeFrom(Caller caller, Runnable nextLine) {
    return CompletableFuture.runAsync(() -> {
      waiter.run(n1.member::close);
      nextLine.run();
    }, code -> n1.callFrom(caller, code));
  }

  private void assertOtherWorkIsHandedOver() {
    assertThat(n1.timeline).contains("flushed", "job stopped");
    assertThat(n1.peer.actors().locate(BUFFER).join().orElseThrow().host().node()).isEqualTo(n1.peer.node());
    assertThat(n1.peer.election(REPORTS).leader().join().map(leader -> leader.member().node()).stream())
        .doesNotContain(n1.member.node());
  }

  private void awaitEndOfLeave() {
    await("its threads end").until(() -> threadNames(n1.member).isEmpty());
    assertThat(n1.member.state()).isEqualTo(NodeState.LEFT);
    assertThat(nodeRecord(n1.store, n1.member)).isNull();
    assertThat(n1.timeline).containsOnlyOnce("flushed", "drained").endsWith("drained");
    assertThat(n1.listener.events()).containsOnlyOnce("primaryLost n1", "left n1").doesNotContain("leaseLost");
  }

  @ParameterizedTest
  @EnumSource
  void close_hands_over_all_other_work_before_it_returns_and_leaves(Caller caller) throws Exception {
    start();
    n1.addSlowWork(SlowWork.besides(caller), waiter, true);

    closeFrom(caller, () -> {
      assertThat(n1.timeline).contains(SLOW_WORK_STOPPED);
      assertOtherWorkIsHandedOver();
      assertThat(n1.member.state() == NodeState.LEFT).as("has left").isEqualTo(!caller.isCallbackOrJob());
    }).get(1, MINUTES);

    awaitEndOfLeave();
  }

  @ParameterizedTest
  @EnumSource(names = {"WORKER_OPEN", "WORKER_CLOSE", "GAINED", "LOST", "JOB"})
  void the_member_resigns_and_drains_at_once_if_only_the_work_of_the_caller_remains(Caller caller) throws Exception {
    start();
    n1.inDrainHook = waiter::holdUp;

    closeFrom(caller, () -> {
      assertThat(n1.member.isPrimary()).isFalse();
      assertThat(n1.listener.events()).contains("primaryLost n1");
      assertThat(n1.timeline).endsWith("drained");
    }).get(1, MINUTES);
  }

  @Test
  void the_role_of_a_job_is_not_handed_over_while_it_goes_on_after_its_close() throws Exception {
    start();

    closeFrom(Caller.JOB, () -> assertThat(n1.peer.election(OWN).leader().join().orElseThrow().member().node())
        .isEqualTo(n1.member.node())).get(1, MINUTES);

    n1.peer.election(OWN).campaign().get(1, MINUTES);
  }

  @Test
  void a_holder_keeps_its_lock_until_the_workers_have_stopped_and_then_gives_it_up() throws Exception {
    start();
    try (Held held = n1.acquire(OWN)) {
      Fence fence = held.fence();
      CompletableFuture<Held> next = n1.peer.lock(OWN).acquireAsync();
      CompletableFuture<Boolean> wasFlushed = next.thenApply(_ -> n1.timeline.contains("flushed"));
      n1.beforeFlush = () -> {
        // A release of the lock would have begun before that of the election.
        await("the peer leads").until(n1.peer.election(REPORTS)::isLeader);
        waiter.holdUp();
        n1.write(fence);
      };

      waiter.run(n1.member::close);

      assertThat(wasFlushed.get(1, MINUTES)).isTrue();
      assertThatThrownBy(() -> n1.write(fence)).isInstanceOf(StaleFenceException.class);
      next.get().close();
    }
    awaitEndOfLeave();
  }

  @Test
  void a_worker_in_close_can_acquire_the_lock_that_a_holder_in_close_has_given_up() {
    start();
    try (Held held = n1.acquire(OWN)) {
      CompletableFuture<Long> nextTerm = new CompletableFuture<>();
      n1.beforeFlush = () -> {
        n1.member.close();
        try (Held next = n1.acquire(OWN)) {
          nextTerm.complete(next.term());
        }
      };

      n1.member.close();

      assertThat(nextTerm).isCompletedWithValueMatching(term -> term > held.term());
      assertThat(n1.member.state()).isEqualTo(NodeState.LEFT);
    }
  }

  @Test
  void a_second_close_joins_the_leave() throws Exception {
    start();
    CountDownLatch isFlushing = new CountDownLatch(1);
    n1.beforeFlush = () -> {
      isFlushing.countDown();
      waiter.holdUp();
    };
    CompletableFuture<Void> first = CompletableFuture.runAsync(() -> {
      n1.member.close();
      assertOtherWorkIsHandedOver();
    }, task -> new Thread(task).start());
    Latches.await(isFlushing);

    CompletableFuture<Void> second = closeFrom(Caller.ORDINARY_THREAD, () -> {
      assertOtherWorkIsHandedOver();
      assertThat(n1.member.state()).isEqualTo(NodeState.LEFT);
    });

    CompletableFuture.allOf(first, second).get(1, MINUTES);
    awaitEndOfLeave();
  }

  @Test
  void a_thread_is_not_retained_after_its_close() {
    start();

    WeakReference<Thread> caller = new WeakReference<>(Thread.ofPlatform().start(n1.member::close));

    await("the thread is collected").until(() -> {
      System.gc();
      return caller.refersTo(null);
    });
  }

  @Test
  void a_second_close_does_not_wait_for_a_leave_whose_store_a_job_has_closed() throws Exception {
    start();
    CompletableFuture<Void> hasClosed = new CompletableFuture<>();
    n1.callFrom(Caller.JOB, () -> {
      n1.member.close();
      n1.store.close();
      hasClosed.complete(null);
    });
    hasClosed.get(1, MINUTES);

    CompletableFuture.runAsync(n1.member::close, task -> new Thread(task).start()).get(1, MINUTES);

    assertThat(n1.member.leaseLeft()).isZero();
  }

  @Test
  void workers_that_all_call_close_do_not_wait_for_each_other() throws Exception {
    start();
    Stream.of("a", "b", "c").map(ActorId::of).forEach(actor -> {
      n1.member.actors().activate(actor).join();
      n1.member.actors().worker(actor, Object.class).join();
    });
    n1.listener.onEvent(event -> {
      if (event.startsWith("deactivated")) {
        n1.member.close();
      }
    });
    n1.beforeFlush = waiter::holdUp;

    closeFrom(Caller.ORDINARY_THREAD, this::assertOtherWorkIsHandedOver).get(1, MINUTES);

    awaitEndOfLeave();
  }

  @Test
  void a_job_and_the_primary_lost_that_its_close_causes_do_not_wait_for_each_other() throws Exception {
    start();
    n1.on("primaryLost n1", n1.member::close);

    closeFrom(Caller.JOB, () -> assertThat(n1.timeline).contains("drained")).get(1, MINUTES);

    awaitEndOfLeave();
  }

  @ParameterizedTest
  @EnumSource(names = {"ORDINARY_THREAD", "JOB", "HOLDER"})
  void the_drain_hook_may_call_close_again(Caller first) throws Exception {
    start();
    n1.inDrainHook = n1.member::close;

    closeFrom(first, () -> assertThat(n1.timeline).contains("drained")).get(1, MINUTES);

    awaitEndOfLeave();
  }

  @ParameterizedTest
  @EnumSource
  void close_does_not_leave_if_the_time_for_it_is_zero(Caller caller) throws Exception {
    start(NO_TIMERS, builder -> builder.leaveOnClose(Duration.ZERO));

    closeFrom(caller, () -> assertThat(n1.member.isPrimary()).isFalse()).get(1, MINUTES);

    assertHasStoppedWithoutLeaving();
  }

  @Test
  void close_does_not_leave_without_a_lease() throws Exception {
    AtomicLong pausedNanos = new AtomicLong();
    start(NO_TIMERS, builder -> builder.clock(() -> System.nanoTime() + pausedNanos.get()));
    n1.link.onCall(call -> {
      if (call.isWriteOf(new Keys(n1.member.cluster()).heartbeat(n1.member.node()))) {
        throw StoreUnavailableException.withoutStackTrace("no renewal");
      }
    });
    pausedNanos.set(NO_TIMERS.leaseDuration().toNanos());

    closeFrom(Caller.ORDINARY_THREAD, () -> {}).get(1, MINUTES);

    assertHasStoppedWithoutLeaving();
  }

  private void assertHasStoppedWithoutLeaving() {
    await("its threads end").until(() -> threadNames(n1.member).isEmpty());
    assertThat(n1.timeline).containsExactly("job stopped");
    assertThat(nodeRecord(n1.store, n1.member).state()).isEqualTo(NodeState.ACTIVE);
  }

  @ParameterizedTest
  @EnumSource(names = {"LISTENER", "JOB", "STAGE"})
  @Tag("realtime")
  void a_callback_job_or_stage_waits_for_a_lease_and_the_leave_goes_on_without_it(Caller caller) throws Exception {
    start(MEDIUM_LEASE, builder -> builder);
    n1.beforeFlush = () -> {
      waiter.holdUp();
      Latches.await(mayFlush);
    };
    long began = System.nanoTime();

    closeFrom(caller, () -> assertThat(n1.timeline).containsExactly("job stopped")).get(1, MINUTES);

    Duration lease = MEDIUM_LEASE.leaseDuration();
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(lease, lease.multipliedBy(2));
    mayFlush.countDown();
    awaitEndOfLeave();
  }
}
