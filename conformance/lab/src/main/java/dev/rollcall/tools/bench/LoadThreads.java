package dev.rollcall.tools.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Threads that let members act. A member acts on one thread at a time. */
final class LoadThreads {
  private final List<List<Turn>> shifts = new ArrayList<>();
  private volatile boolean failed;

  /** When in an interval a member's turn is, as a part of it. */
  private record Turn(LoadMember member, double at) {}

  LoadThreads(List<LoadMember> members, int threads, long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < Math.min(threads, members.size()); i++) {
      shifts.add(new ArrayList<>());
    }
    for (int i = 0; i < members.size(); i++) {
      shifts.get(i % shifts.size()).add(new Turn(members.get(i), random.nextDouble()));
    }
    shifts.forEach(shift -> shift.sort(Comparator.comparingDouble(Turn::at)));
  }

  /** Lets each member act once; returns the seconds it took. */
  double once(Consumer<LoadMember> act) {
    return every(Duration.ZERO, Duration.ZERO, act);
  }

  /**
   * Lets each member act once an interval until the time is over, and at least once; returns the seconds it took. A
   * round begins when the last has ended, because a member whose clock is ahead would suspect the others.
   */
  double every(Duration interval, Duration time, Consumer<LoadMember> act) {
    long start = System.nanoTime();
    long end = time.toNanos();
    for (long next = 0; next == 0 || Math.max(next * interval.toNanos(), System.nanoTime() - start) < end; next++) {
      long round = next;
      run(shift -> shift.forEach(turn -> {
        long due = (long) ((round + turn.at) * interval.toNanos());
        if (!failed && (round == 0 || Math.max(due, System.nanoTime() - start) < end)) {
          IdleMembers.sleep(Duration.ofNanos(start + due - System.nanoTime()));
          act.accept(turn.member);
        }
      }));
    }
    return (System.nanoTime() - start) / 1e9;
  }

  private void run(Consumer<List<Turn>> work) {
    ExecutorService threads = Executors.newFixedThreadPool(shifts.size());
    try {
      // Waits for all, also after a failure: none may act on a store that is emptied and closed next.
      for (Future<?> shift : threads.invokeAll(
          shifts.stream().map(shift -> Executors.callable(() -> takeTurns(work, shift))).toList())) {
        shift.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a load was on", e);
    } finally {
      threads.shutdownNow();
    }
  }

  private void takeTurns(Consumer<List<Turn>> work, List<Turn> shift) {
    try {
      work.accept(shift);
    } catch (RuntimeException e) {
      failed = true;
      throw e;
    }
  }
}
