package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a thread keeps an interrupt that arrives while one of its calls runs stages or the member's tasks. */
class CallerInterruptTest {
  private static final ActorId A = ActorId.of("a");

  private final HookedLink link = new HookedLink(new MemoryStore());
  /** The thread to interrupt as soon as it reads the clock in a task. */
  private final AtomicReference<Thread> target = new AtomicReference<>();
  private ClusterMember member;

  @AfterEach
  void close() {
    Thread.interrupted();
    member.close();
  }

  private void start(UnaryOperator<ClusterMember.Builder> options) {
    member = options.apply(ClusterMember.builder("interrupts", NodeId.of("n1"), link)).config(TestMembers.LONG_LEASE)
        .warmUp(false).leaveOnClose(Duration.ZERO).clock(() -> {
          interruptTargetInTask();
          return System.nanoTime();
        }).start();
  }

  /** Once the member's threads have ended, its callers run its tasks. */
  private void startAndClose() {
    start(builder -> builder);
    member.close();
    await("the member's threads have ended").until(() -> TestMembers.threadNames(member).isEmpty());
  }

  private void interruptTargetInTask() {
    if (Thread.currentThread().equals(target.get()) && StackWalker.getInstance().walk(frames -> frames
        .anyMatch(
            frame -> frame.getClassName().equals(Supervisor.class.getName()) && frame.getMethodName().equals("run")))) {
      target.getAndSet(null).interrupt();
    }
  }

  private boolean keepsInterrupt(Runnable call) {
    target.set(Thread.currentThread());
    call.run();
    assertThat(target).as("the thread to interrupt, unless the call has run a task").hasNullValue();
    return Thread.interrupted();
  }

  private boolean resignKeepsInterrupt() {
    Election election = member.election("lost");
    election.campaign().whenComplete((term, cancelled) -> Thread.currentThread().interrupt());
    election.resign();
    return Thread.interrupted();
  }

  @Test
  void resign_keeps_an_interrupt_that_arrives_in_a_stage_of_the_campaign() {
    start(builder -> builder);
    assertThat(resignKeepsInterrupt()).isTrue();
  }

  @Test
  void resign_keeps_such_an_interrupt_in_a_callback_too() throws Exception {
    CompletableFuture<Boolean> isKept = new CompletableFuture<>();
    start(builder -> builder.listener(new MembershipListener() {
      @Override
      public void left(NodeId node, MembershipView view) {
        isKept.complete(resignKeepsInterrupt());
      }
    }));
    member.join().get(1, MINUTES);
    member.leave();
    assertThat(isKept.get(1, MINUTES)).isTrue();
  }

  @Test
  void close_keeps_an_interrupt_that_arrives_while_it_runs_the_last_tasks() {
    startAndClose();
    assertThat(keepsInterrupt(member::close)).isTrue();
  }

  @Test
  void a_call_of_a_closed_member_keeps_an_interrupt() {
    startAndClose();
    assertThat(keepsInterrupt(() -> member.election("reports").resign())).isTrue();
  }

  @Test
  void a_stage_keeps_an_interrupt_that_arrives_while_its_wait_runs_a_request_on_the_applications_pool()
      throws Exception {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    try {
      start(builder -> builder.workers(pool));
      CountDownLatch hasStage = new CountDownLatch(1);
      pool.execute(() -> Latches.await(hasStage));
      CompletableFuture<Boolean> isKept = member.actors().locate(A).thenApply(found -> {
        CompletableFuture<?> next = member.actors().locate(A);
        link.onBegin(Thread.currentThread()::interrupt);
        next.join();
        link.onBegin(() -> {});
        return Thread.interrupted();
      });
      hasStage.countDown();
      assertThat(isKept.get(1, MINUTES)).isTrue();
    } finally {
      pool.shutdown();
    }
  }
}
