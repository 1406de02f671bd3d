package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.EventLoop;
import dev.rollcall.runtime.loop.FailureLog;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.loop.ThreadScheduler;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * The simulator brings its own {@link Platform} and clocks, so no verdict covers the real ones. Each test holds what
 * safety needs from one part, and its name begins with that part.
 */
class PlatformTest {
  private static final int TASKS = 200;

  private final Platform platform = newPlatform();
  /** Blocks tasks until the test ends. */
  private final CountDownLatch release = new CountDownLatch(1);

  private static Platform newPlatform() {
    return MemberThreads.platform("n1", new Supervisor(failure -> {}),
        new FailureLog(LoggerFactory.getLogger(PlatformTest.class), "n1"));
  }

  @AfterEach
  void endThreads() {
    release.countDown();
    platform.loop().end();
    platform.timer().end();
    platform.shutdown().run();
  }

  @Test
  void each_part_has_a_test() {
    List<String> tests = Stream.of(PlatformTest.class.getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Test.class)).map(Method::getName).toList();

    assertThat(Stream.of(Platform.class.getRecordComponents()).map(RecordComponent::getName))
        .allSatisfy(part -> assertThat(tests).as("a test of " + part).anyMatch(name -> name.startsWith(part + "_")));
  }

  /** A repeated token makes a process take an old receipt, or that of a predecessor, for proof of its commit. */
  @Test
  void tokens_repeat_neither_within_a_process_nor_after_a_restart() {
    List<UUID> tokens = Stream.of(platform, newPlatform())
        .flatMap(process -> Stream.generate(process.tokens()).limit(TASKS)).toList();

    assertThat(tokens).doesNotHaveDuplicates();
    // A counter or a clock would pass in this JVM, but repeat in the next one.
    assertThat(tokens.stream().map(UUID::getMostSignificantBits)).doesNotHaveDuplicates();
    assertThat(tokens.stream().map(UUID::getLeastSignificantBits)).doesNotHaveDuplicates();
  }

  /** Jitter outside this range would move a heartbeat or a poll beyond its interval. */
  @Test
  void random_numbers_vary_between_zero_and_one() {
    assertThat(DoubleStream.generate(platform.random()).limit(TASKS).boxed()).doesNotHaveDuplicates()
        .allMatch(number -> number >= 0 && number < 1);
  }

  /** The protocol state has no lock, and a process may take only one step at a time. */
  @Test
  void loop_runs_its_driver_and_all_requests_in_order_on_one_thread() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    platform.loop().start(() -> {
      threads.add(Thread.currentThread());
      return Deadline.NEVER;
    }, () -> {});
    await("the driver has run").until(() -> !threads.isEmpty());

    requireSerial(task -> platform.loop().request(() -> {
      threads.add(Thread.currentThread());
      task.run();
    }));

    assertThat(threads).hasSize(1).doesNotContain(Thread.currentThread());
  }

  /** The timer stops the application's work when the lease expires, whatever the other threads wait for. */
  @Test
  void timer_fires_by_itself_while_the_loop_and_the_listener_are_blocked() {
    platform.loop().start(() -> Deadline.NEVER, () -> {});
    block(platform.loop()::request, 1);
    block(platform.listener(), 1);
    CountDownLatch firings = new CountDownLatch(3);
    EventLoop timer = platform.timer();

    timer.start(() -> {
      firings.countDown();
      return TimeUnit.MILLISECONDS.toNanos(1);
    }, () -> {});

    Latches.await(firings);
  }

  /** Otherwise {@code leaseRegained} or a start could overtake the callback that stops the work. */
  @Test
  void listener_runs_callbacks_one_at_a_time_and_in_order() {
    requireSerial(platform.listener());
  }

  /** The next owner takes over after a lease, so no blocked start may hold up a stop. */
  @Test
  void pool_has_a_thread_for_the_whole_quota_of_every_purpose_at_once() {
    for (Purpose purpose : Purpose.values()) {
      block(platform.executor(purpose), purpose.quota());
    }
  }

  /** A callback that closes its member cannot wait for the leave itself. */
  @Test
  void closer_gives_each_task_a_thread_even_after_the_shutdown() {
    platform.shutdown().run();

    block(platform.closer(), 2);
  }

  /** If it returned early, {@code close()} would return while the application's work still runs. */
  @Test
  void await_outlasts_an_interrupt_and_reports_only_an_event_that_has_occurred() {
    AtomicInteger waits = new AtomicInteger();
    Thread.currentThread().interrupt();

    boolean hasOccurred = platform.await().test(nanos -> {
      waits.incrementAndGet();
      assertThat(Duration.ofNanos(nanos)).isBetween(Duration.ofHours(23), Duration.ofDays(1));
      return new CountDownLatch(0).await(nanos, TimeUnit.NANOSECONDS);
    }, Duration.ofDays(1));

    assertThat(Thread.interrupted()).as("the interrupt is kept").isTrue();
    assertThat(hasOccurred).isTrue();
    assertThat(waits).hasValue(2);
    assertThat(platform.await().test(nanos -> release.await(nanos, TimeUnit.NANOSECONDS), Duration.ofMillis(1)))
        .isFalse();
  }

  /** Only the interrupt stops a leader's job, and only its end allows the release of the election. */
  @Test
  void supervisor_interrupts_a_job_and_waits_for_its_end() throws Exception {
    ThreadScheduler scheduler = platform.supervisor().scheduler();
    CountDownLatch hasStarted = new CountDownLatch(1);
    CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
    Thread job = scheduler.start(platform.supervisor().threads("job"), () -> {
      hasStarted.countDown();
      Latches.await(release);
      wasInterrupted.complete(Thread.interrupted());
    });
    Latches.await(hasStarted);

    scheduler.interrupt(job);
    scheduler.join(wasInterrupted.orTimeout(1, TimeUnit.MINUTES));

    assertThat(wasInterrupted).isCompletedWithValue(true);
  }

  /** The callbacks that stop the application's work are the last ones in the queue. */
  @Test
  void shutdown_neither_drops_nor_interrupts_accepted_callbacks() throws Exception {
    CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
    CountDownLatch hasRun = new CountDownLatch(2);
    platform.listener().execute(() -> {
      Latches.await(release);
      wasInterrupted.complete(Thread.interrupted());
    });
    platform.listener().execute(hasRun::countDown);
    platform.executor(Purpose.CLOSE).execute(hasRun::countDown);

    platform.shutdown().run();
    release.countDown();

    assertThat(wasInterrupted.get(1, TimeUnit.MINUTES)).isFalse();
    Latches.await(hasRun);
  }

  /** A lease ends on these clocks. The monotonic one must not follow the wall clock, which may be set back. */
  @Test
  void the_default_clocks_are_those_of_the_machine() {
    NodeContext context = new MemberBuilder("test", NodeId.of("n1"), new MemoryStore()).assemble(platform).context();
    long nanos = System.nanoTime();
    long millis = System.currentTimeMillis();

    assertThat(context.clock().getAsLong() - nanos).isBetween(0L, System.nanoTime() - nanos + 1_000_000_000);
    assertThat(context.wallClock().millis()).isBetween(millis - 1000, System.currentTimeMillis() + 1000);
  }

  /** Occupies this many threads of the executor until the test ends. */
  private void block(Executor executor, int threads) {
    CountDownLatch haveStarted = new CountDownLatch(threads);
    for (int i = 0; i < threads; i++) {
      executor.execute(() -> {
        haveStarted.countDown();
        Latches.await(release);
      });
    }
    Latches.await(haveStarted);
  }

  /** Queues tasks behind one that blocks. None of them may begin before it returns. */
  private void requireSerial(Executor executor) {
    List<Integer> order = new CopyOnWriteArrayList<>();
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    block(executor, 1);
    for (int i = 0; i < TASKS; i++) {
      int number = i;
      executor.execute(() -> {
        threads.add(Thread.currentThread());
        order.add(release.getCount() == 0 ? number : -1);
      });
    }

    release.countDown();

    await("all tasks have run").until(() -> order.size() == TASKS);
    assertThat(order).isEqualTo(IntStream.range(0, TASKS).boxed().toList());
    assertThat(threads).hasSize(1);
  }
}
