package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StoppedRunsTest {
  /** Listing the threads pauses all of them. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private static List<Thread> tlcThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getThreadGroup() != null)
        // The common pool belongs to the whole JVM, so its threads may outlive a run.
        .filter(thread -> !thread.getName().startsWith("ForkJoinPool.commonPool"))
        .filter(thread -> thread.getThreadGroup().getName().startsWith("tlc-"))
        .toList();
  }

  private static void eventuallyNoTlcThread() {
    await("TLC's threads end").pollInterval(POLL_INTERVAL).until(StoppedRunsTest::tlcThreads, List::isEmpty);
  }

  @Test
  void a_run_ends_at_its_time_limit_and_leaves_no_thread() throws Exception {
    List<ProgressListener.Progress> reports = new CopyOnWriteArrayList<>();
    TlcRun run = Specs.run("Endless", "Endless").withWorkers(2).withProgress(reports::add);
    // Retry with longer time limits: on an overloaded machine, the limit can expire while the spec is still loading.
    for (long millis = 1500; millis < 30_000; millis *= 4) {
      CheckResult result = Tlc.check(run.withTimeLimit(Duration.ofMillis(millis)));
      assertThat(result.outcome()).isEqualTo(new Outcome.TimedOut());
      assertThat(result.stats().seconds()).isGreaterThan(millis / 1e3 - 0.1);
      if (result.stats().distinct() > 0) {
        break;
      }
    }
    assertThat(reports).isNotEmpty();
    assertThat(reports.getLast().distinct()).isPositive();
    eventuallyNoTlcThread();
  }

  @Test
  void a_cancelled_run_ends() throws Exception {
    AtomicBoolean cancel = new AtomicBoolean();
    TlcRun run =
        Specs.run("Endless", "Endless")
            .withCancellation(cancel::get)
            .withTransitions(
                new TransitionListener() {
                  @Override
                  public void onInitial(StateHandle state) {}

                  @Override
                  public void onExpanded(StateHandle state, List<Transition> steps) {
                    cancel.set(true);
                  }
                });
    assertThat(Tlc.check(run).outcome()).isEqualTo(new Outcome.Cancelled());
    eventuallyNoTlcThread();
  }

  @Test
  void a_run_ends_when_its_caller_is_interrupted() throws Exception {
    TlcRun endless = Specs.run("Endless", "Endless");
    WalkOptions longWalk = new WalkOptions(1, 1, 1_000_000_000);
    for (Runnable run : List.<Runnable>of(() -> Tlc.check(endless), () -> Tlc.walk(endless, longWalk))) {
      CompletableFuture<Throwable> thrown = new CompletableFuture<>();
      Thread caller = new Thread(run);
      caller.setUncaughtExceptionHandler((thread, e) -> thrown.complete(e));
      caller.start();
      await("TLC has started").pollInterval(POLL_INTERVAL).until(() -> !tlcThreads().isEmpty());
      caller.interrupt();
      assertThat(thrown.get(1, TimeUnit.MINUTES)).hasMessageContaining("interrupted");
      eventuallyNoTlcThread();
    }
  }

  @Test
  void a_run_interrupted_just_before_the_search_leaks_no_thread() throws Exception {
    AtomicReference<Thread> caller = new AtomicReference<>();
    TlcRun run = Specs.run("Endless", "Endless").withTransitions(new TransitionListener() {
      @Override
      public void onLoaded(SpecInfo spec) {
        caller.get().interrupt();
        // Busy-wait, because the interrupt would end a sleep.
        for (long end = System.nanoTime() + 500_000_000; System.nanoTime() < end;) {
          Thread.onSpinWait();
        }
      }

      @Override
      public void onInitial(StateHandle state) {}

      @Override
      public void onExpanded(StateHandle state, List<Transition> steps) {}
    });
    caller.set(new Thread(() -> Tlc.check(run)));
    caller.get().setUncaughtExceptionHandler((thread, e) -> {});
    caller.get().start();
    caller.get().join();
    eventuallyNoTlcThread();
  }

  @Test
  void workers_that_wait_for_a_failed_worker_also_exit() throws Exception {
    TlcRun run = Specs.run("Grid", "Grid").withWorkers(4).withTransitions(new TransitionListener() {
      private final AtomicInteger expanded = new AtomicInteger();

      @Override
      public void onInitial(StateHandle state) {}

      @Override
      public void onExpanded(StateHandle state, List<Transition> steps) {
        if (expanded.incrementAndGet() == 2_000) {
          throw new IllegalStateException("enough");
        }
      }
    });
    assertThat(Tlc.check(run.withTimeLimit(Duration.ofSeconds(30))).outcome()).isInstanceOf(Outcome.SpecError.class);
    eventuallyNoTlcThread();
  }

  @Test
  void tlc_leaves_only_daemon_threads() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Tlc.check(Specs.lock("Passes"));
    Tlc.check(Specs.lock("TemporalViolated"));
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> !before.contains(thread))
        .allMatch(Thread::isDaemon);
  }

  @Test
  void a_run_leaks_no_threads_whatever_its_outcome() throws Exception {
    for (String config : List.of("WrongConstant", "TemporalViolated", "SymmetricViolated", "Passes")) {
      Tlc.check(Specs.lock(config));
    }
    Tlc.check(Specs.counter("Assumption"));
    Tlc.check(Specs.counter("EvaluationError"));
    assertThat(tlcThreads()).allMatch(Thread::isDaemon);
    eventuallyNoTlcThread();
  }
}
