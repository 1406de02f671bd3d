package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.replay.TaskFailures;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** Runs independent tasks on a thread pool. */
public final class ParallelTasks {
  private ParallelTasks() {}

  /**
   * Runs the tasks, and waits for them. After an early stop, the remaining tasks are interrupted.
   *
   * @param shouldStop returns true to stop early; polled after each task
   * @throws RuntimeException the exception of the first task that fails
   */
  public static <T> void run(int threads, List<Callable<T>> tasks, BooleanSupplier shouldStop)
      throws InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      CompletionService<T> ended = new ExecutorCompletionService<>(pool);
      tasks.forEach(ended::submit);
      for (int done = 0; done < tasks.size() && !shouldStop.getAsBoolean(); done++) {
        TaskFailures.await(ended.take());
      }
    } finally {
      pool.shutdownNow();
    }
  }
}
