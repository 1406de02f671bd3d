package dev.rollcall.tools.bench;

import dev.rollcall.conformance.replay.TaskFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Runs an action on all members, divided among several threads. Only one thread uses a member at a time. */
final class LoadThreads {
  private final List<List<Turn>> batches = new ArrayList<>();
  private volatile boolean failed;

  /** A member and its start offset within each interval, from 0 to 1. */
  private record Turn(LoadMember member, double at) {}

  LoadThreads(List<LoadMember> members, int threads, long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < Math.min(threads, members.size()); i++) {
      batches.add(new ArrayList<>());
    }
    for (int i = 0; i < members.size(); i++) {
      batches.get(i % batches.size()).add(new Turn(members.get(i), random.nextDouble()));
    }
    batches.forEach(batch -> batch.sort(Comparator.comparingDouble(Turn::at)));
  }

  /** Runs the action once on each member, and returns the elapsed seconds. */
  double once(Consumer<LoadMember> action) {
    return every(Duration.ZERO, Duration.ZERO, action);
  }

  /**
   * Runs rounds for the given time, and returns the elapsed seconds. Each round lasts one interval and runs the action
   * on every member. At least one round runs. Rounds must not overlap: if one member's clock ran ahead, that member
   * would suspect the others.
   */
  double every(Duration interval, Duration time, Consumer<LoadMember> action) {
    long start = System.nanoTime();
    long end = time.toNanos();
    for (long next = 0; next == 0 || Math.max(next * interval.toNanos(), System.nanoTime() - start) < end; next++) {
      long round = next;
      run(batch -> batch.forEach(turn -> {
        long due = (long) ((round + turn.at) * interval.toNanos());
        if (!failed && (round == 0 || Math.max(due, System.nanoTime() - start) < end)) {
          IdleMembers.sleep(Duration.ofNanos(start + due - System.nanoTime()));
          action.accept(turn.member);
        }
      }));
    }
    return (System.nanoTime() - start) / 1e9;
  }

  private void run(Consumer<List<Turn>> work) {
    ExecutorService threads = Executors.newFixedThreadPool(batches.size());
    try {
      // Wait for all threads even after a failure, because the caller then clears and closes the store.
      threads.invokeAll(batches.stream().map(batch -> Executors.callable(() -> takeTurns(work, batch))).toList())
          .forEach(TaskFailures::await);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while generating load", e);
    } finally {
      threads.shutdownNow();
    }
  }

  private void takeTurns(Consumer<List<Turn>> work, List<Turn> batch) {
    try {
      work.accept(batch);
    } catch (RuntimeException e) {
      failed = true;
      throw e;
    }
  }
}
