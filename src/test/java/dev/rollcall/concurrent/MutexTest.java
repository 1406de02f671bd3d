package dev.rollcall.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code BusyCarriersTest} and {@code OwnerOnFullHeapTest} test the cases that need a JVM of their own. */
class MutexTest {
  private final Mutex mutex = new Mutex();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_interrupted_thread_waits_for_the_holder_and_stays_interrupted(boolean isVirtual) throws Exception {
    FutureTask<Boolean> waiter = new FutureTask<>(() -> {
      Thread.currentThread().interrupt();
      return mutex.call(() -> mutex.isHeldByCurrentThread() && Thread.currentThread().isInterrupted());
    });
    mutex.lock();
    try {
      Thread thread = (isVirtual ? Thread.ofVirtual() : Thread.ofPlatform()).start(waiter);
      await("it waits").until(() -> mutex.hasQueuedThread(thread));
    } finally {
      mutex.unlock();
    }

    assertThat(waiter.get()).isTrue();
  }

  @Test
  void code_that_throws_releases_the_mutex_and_keeps_its_exception() {
    Error failure = new Error("injected failure");

    assertThatThrownBy(() -> mutex.call(() -> {
      throw failure;
    })).isSameAs(failure);

    assertThat(mutex.isLocked()).isFalse();
  }
}
