package dev.rollcall.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupervisorTest {
  /** Runs its value in the constructor of each thread that inherits it. */
  private static final ThreadLocal<Runnable> ON_NEW_THREAD = new InheritableThreadLocal<>() {
    @Override
    protected Runnable childValue(Runnable hook) {
      hook.run();
      return hook;
    }
  };

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void threads_can_be_created_again_after_a_full_heap(boolean failsInCaller) {
    Thread caller = Thread.currentThread();
    AtomicBoolean isFull = new AtomicBoolean();
    Error error = new OutOfMemoryError("injected failure");
    ON_NEW_THREAD.set(() -> {
      if (isFull.get() && caller.equals(Thread.currentThread()) == failsInCaller) {
        throw error;
      }
    });
    ThreadFactory threads = new Supervisor(failure -> {}).threads("worker");

    isFull.set(true);
    assertThatThrownBy(() -> threads.newThread(() -> {}))
        .satisfies(thrown -> assertThat(failsInCaller ? thrown : thrown.getCause()).isSameAs(error));
    isFull.set(false);

    assertThat(threads.newThread(() -> {}).getName()).isEqualTo("worker");
  }

  /** The JDK's threads for asynchronous channels refuse it like this. */
  @Test
  void code_runs_on_a_thread_that_refuses_another_class_loader() throws Exception {
    Supervisor supervisor = new Supervisor(_ -> {});
    AtomicBoolean hasRun = new AtomicBoolean();
    FutureTask<Throwable> call = new FutureTask<>(() -> supervisor.run(() -> hasRun.set(true)));

    new Thread(call) {
      @Override
      public void setContextClassLoader(ClassLoader loader) {
        throw new SecurityException("setContextClassLoader");
      }
    }.start();

    assertThat(call.get()).isNull();
    assertThat(hasRun).isTrue();
  }

  @Test
  void an_interrupt_ends_with_the_code_unless_the_caller_keeps_it() {
    Supervisor supervisor = new Supervisor(failure -> {});
    Runnable interrupted = () -> supervisor.run(() -> supervisor.run(Thread.currentThread()::interrupt));

    Supervisor.keepingInterrupts(() -> {
      Supervisor.keepingInterrupts(() -> {});
      interrupted.run();
    });
    assertThat(Thread.interrupted()).isTrue();

    interrupted.run();
    assertThat(Thread.interrupted()).isFalse();
  }
}
