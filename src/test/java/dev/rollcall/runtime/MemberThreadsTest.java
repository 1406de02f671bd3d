package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.FailureLog;
import dev.rollcall.runtime.loop.Supervisor;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests that the member's executors run every task that they have accepted, whenever they are shut down. */
class MemberThreadsTest {
  private final Supervisor supervisor = new Supervisor(failure -> {});
  private final Platform platform =
      MemberThreads.platform("n1", supervisor, new FailureLog(LoggerFactory.getLogger(MemberThreadsTest.class), "n1"));

  @Test
  void the_listener_runs_a_task_that_was_queued_while_its_thread_was_being_created() {
    shutDownWhileAThreadIsCreated(platform.listener());
  }

  @Test
  void the_pool_runs_a_task_that_was_queued_while_its_starter_was_being_created() {
    shutDownWhileAThreadIsCreated(platform.pool().apply(Purpose.ELECTIONS));
  }

  private void shutDownWhileAThreadIsCreated(Executor executor) {
    FutureTask<Void> first = new FutureTask<>(() -> executor.execute(() -> {}), null);
    Thread caller = new Thread(first);
    CountDownLatch hasRun = new CountDownLatch(1);
    // The supervisor creates threads under its monitor.
    synchronized (supervisor) {
      caller.start();
      await("the first call waits for its thread").until(() -> isCreatingThread(caller));
      executor.execute(hasRun::countDown);
      platform.shutdown().run();
    }

    assertThatThrownBy(first::get).hasCauseInstanceOf(RejectedExecutionException.class);
    Latches.await(hasRun);
  }

  private static boolean isCreatingThread(Thread caller) {
    StackTraceElement[] stack = caller.getStackTrace();
    return stack.length > 0 && stack[0].getClassName().equals(Supervisor.class.getName());
  }
}
