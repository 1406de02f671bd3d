package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.replay.TaskFailures;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** Runs independent tasks on a thread pool. */
final class ParallelTasks {
  private ParallelTasks() {}

  /**
   * Runs the tasks and returns their results in task order. After an early stop, the remaining tasks are interrupted
   * and their results are omitted.
   *
   * @param shouldStop returns true to stop early; polled after each task
   * @throws RuntimeException the exception of the first task that fails
   */
  static <T> List<T> run(int threads, List<? extends Callable<T>> tasks, BooleanSupplier shouldStop)
      throws InterruptedException {
    record Ended<T>(int index, T result) {}
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      CompletionService<Ended<T>> ended = new ExecutorCompletionService<>(pool);
      for (int i = 0; i < tasks.size(); i++) {
        int index = i;
        ended.submit(() -> new Ended<>(index, tasks.get(index).call()));
      }
      SortedMap<Integer, T> results = new TreeMap<>();
      while (results.size() < tasks.size() && !shouldStop.getAsBoolean()) {
        Ended<T> job = ended.take().get();
        results.put(job.index, job.result);
      }
      return List.copyOf(results.values());
    } catch (ExecutionException e) {
      throw TaskFailures.unchecked(e.getCause());
    } finally {
      pool.shutdownNow();
    }
  }
}
