package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.MemberMetrics;
import dev.rollcall.runtime.loop.Diagnostics;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that callbacks and futures do not overtake a log and metrics that take 10 ms for each write. They may after
 * their time limit, so a stalled machine cannot fail these tests. Also tests those limits.
 */
class SlowDiagnosticsTest {
  private static final Duration WAIT = Duration.ofSeconds(1);
  private static final Duration BRIEF_WAIT = Duration.ofMillis(50);
  private static final ActorId CART = ActorId.of("cart");

  private final List<String> written = new CopyOnWriteArrayList<>();
  private final RecordingLogger log = new RecordingLogger(() -> write("log line"));
  private final MemberMetrics metrics = new MemberMetrics() {
    @Override
    public void event(String name) {
      write(name);
    }

    @Override
    public void lockRequested(String lock, String result, Duration waited) {
      write(result);
    }
  };
  private ManualMember n1;
  private volatile Duration writeTime = Duration.ofMillis(10);

  private void write(String what) {
    if (Thread.currentThread().getName().endsWith("-diagnostics")) {
      LockSupport.parkNanos(writeTime.toNanos());
    }
    written.add(what);
  }

  private void start(UnaryOperator<MemberEnvironment> change) {
    n1 = new ManualMember("n1", new MemoryStore(), log, all -> change.apply(Environments.withMetrics(all, metrics)));
    Supervisor supervisor = n1.environment().executors().supervisor();
    supervisor.diagnostics.useThread(supervisor.threads("n1-diagnostics"), 1);
    ManualMember.join(n1);
    n1.advance(ManualMember.SETTINGS.pollInterval());
  }

  /** @param action receives the check, and runs it where the application would read its log or its metrics */
  private void assertWrittenFirst(String what, Duration limit, Consumer<Runnable> action) {
    n1.environment().executors().supervisor().diagnostics.flush().join();
    written.clear();
    long began = System.nanoTime();
    CompletableFuture<Boolean> isInOrder = new CompletableFuture<>();
    action.accept(() -> isInOrder.complete(written.contains(what) || System.nanoTime() - began >= limit.toNanos()));
    n1.advanceUntilDone(isInOrder);
    assertThat(isInOrder).as("%s is written first", what).isCompletedWithValue(true);
  }

  private void onEvent(String name, Runnable check) {
    n1.listener().onEvent(event -> {
      if (event.startsWith(name)) {
        check.run();
      }
    });
  }

  @Test
  void an_actor_is_counted_before_its_worker_opens_and_before_its_deactivation_completes() {
    CompletableFuture<Void> opened = new CompletableFuture<>();
    start(all -> Environments.withFactory(all, (actor, fence) -> {
      opened.complete(null);
      return () -> {};
    }));

    assertWrittenFirst("activated", BRIEF_WAIT, check -> {
      opened.thenRun(check);
      n1.driver().actors().activate(CART);
    });
    assertWrittenFirst("deactivated", WAIT, check -> n1.driver().actors().deactivate(CART).thenRun(check));
  }

  @Test
  void a_term_is_counted_before_its_service_opens_and_before_its_resignation_completes() {
    start(all -> all);

    assertWrittenFirst("gained", WAIT, check -> n1.driver().election("reports").openWhileLeading(() -> {
      check.run();
      return () -> {};
    }));
    assertWrittenFirst("lost", BRIEF_WAIT, check -> n1.driver().election("reports").resign().thenRun(check));
    assertWrittenFirst("gained", WAIT, check -> n1.driver().election("billing").campaign().thenRun(check));
  }

  @Test
  void each_call_of_a_lock_returns_after_its_counts() {
    start(all -> all);
    ClusterLock lock = n1.driver().lock("stock");
    ClusterLock.Held held = n1.advanceUntilDone(lock.acquireAsync());

    assertWrittenFirst("lost", BRIEF_WAIT, check -> {
      held.close();
      check.run();
    });
    assertWrittenFirst("gained", WAIT, check -> lock.acquireAsync().thenAccept(again -> {
      check.run();
      again.close();
    }));
    n1.advanceUntilDone(n1.driver().leave());
    assertWrittenFirst("refused", BRIEF_WAIT, check -> {
      assertThatIllegalStateException().isThrownBy(() -> lock.acquire(WAIT));
      check.run();
    });
  }

  @Test
  void a_lost_lease_is_logged_before_its_callback_can_end_the_process() {
    start(all -> all);
    n1.advanceUntilDone(n1.driver().actors().activate(CART));

    assertWrittenFirst("log line", BRIEF_WAIT, check -> {
      onEvent("leaseLost", check);
      n1.pauseFor(ManualMember.CONFIG.leaseDuration());
      n1.driver().runTimers();
    });
  }

  @Test
  void an_event_that_stops_no_work_is_counted_before_its_callback() {
    start(all -> all);
    n1.advanceUntilDone(n1.driver().resign());

    assertWrittenFirst("primaryElected", WAIT, check -> onEvent("primaryElected", check));
  }

  @Test
  void a_future_waits_longer_for_a_count_than_for_the_log() {
    start(all -> all);
    n1.advanceUntilDone(n1.driver().actors().activate(CART));
    writeTime = BRIEF_WAIT.multipliedBy(3);

    assertWrittenFirst("deactivated", WAIT, check -> n1.driver().actors().deactivate(CART).thenRun(check));
  }

  /** Judges the fastest of several lookups, because a stall of the machine can delay any one of them. */
  @ParameterizedTest
  @ValueSource(strings = {"line", "count line", "line count"})
  void a_slow_log_line_delays_a_lookup_only_briefly(String writes) {
    start(all -> all);
    Diagnostics diagnostics = n1.core().diagnostics;

    List<Duration> delays = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      CompletableFuture<Void> lineWritten = new CompletableFuture<>();
      for (String write : writes.split(" ", -1)) {
        if (write.equals("line")) {
          diagnostics.execute(lineWritten::join);
        } else {
          n1.core().countEvent("deactivated");
        }
      }
      long began = System.nanoTime();
      n1.advanceUntilDone(n1.driver().actors().locate(CART));
      delays.add(Duration.ofNanos(System.nanoTime() - began));
      lineWritten.complete(null);
      diagnostics.flush().join();
    }

    assertThat(Collections.min(delays)).isLessThan(BRIEF_WAIT.multipliedBy(4));
  }
}
