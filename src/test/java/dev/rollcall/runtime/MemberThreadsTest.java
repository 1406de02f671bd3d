package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    CountDownLatch isCreating = new CountDownLatch(1);
    CountDownLatch mayCreate = new CountDownLatch(1);
    // The supervisor constructs a thread on the calling thread, which copies the caller's inheritable values.
    InheritableThreadLocal<Boolean> obstacle = new InheritableThreadLocal<>() {
      @Override
      protected Boolean childValue(Boolean value) {
        isCreating.countDown();
        Latches.await(mayCreate);
        return value;
      }
    };
    FutureTask<Void> first = new FutureTask<>(() -> {
      obstacle.set(true);
      executor.execute(() -> {});
    }, null);
    CountDownLatch hasRun = new CountDownLatch(1);
    new Thread(first).start();
    Latches.await(isCreating);

    executor.execute(hasRun::countDown);
    platform.shutdown().run();
    mayCreate.countDown();

    assertThatThrownBy(first::get).hasCauseInstanceOf(RejectedExecutionException.class);
    Latches.await(hasRun);
  }
}
