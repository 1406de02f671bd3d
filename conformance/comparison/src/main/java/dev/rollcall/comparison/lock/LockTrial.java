package dev.rollcall.comparison.lock;

import dev.rollcall.comparison.candidate.Candidate;
import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.result.JsonReport;
import dev.rollcall.comparison.result.LockOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Runs the lock workloads. All clients share this process, so it can detect two holders of one lock. */
public final class LockTrial {
  private static final int CLIENTS = 4;
  private static final int THREADS = 64;
  private static final Duration WINDOW = Duration.ofSeconds(6);

  private final List<LockClient> clients;
  private final AtomicInteger holders = new AtomicInteger();
  private final AtomicLong overlaps = new AtomicLong();

  interface Cycle {
    void run(int thread) throws Exception;
  }

  LockTrial(List<LockClient> clients) {
    this.clients = List.copyOf(clients);
  }

  /**
   * Runs the lock benchmark and prints a {@link LockOutcome} as JSON. The arguments are the product, the store's
   * address and the lease in seconds.
   */
  public static void main(String[] args) throws Exception {
    Candidate.haltOnFailure();
    Duration lease = Duration.ofSeconds(Long.parseLong(args[2]));
    List<LockClient> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(LockClient.connect(Peer.valueOf(args[0]), "n" + i, args[1], lease));
    }
    LockTrial trial = new LockTrial(clients);
    trial.measure(WINDOW.dividedBy(4)); // A warm-up, of which only the overlaps count.
    System.out.println(JsonReport.JSON.writeValueAsString(trial.measure(WINDOW)));
    Runtime.getRuntime().halt(0);
  }

  /** Runs each of the three lock workloads for the given duration. */
  LockOutcome measure(Duration window) throws ExecutionException, InterruptedException {
    List<Double> freeMillis = new ArrayList<>();
    repeat(1, window, thread -> freeMillis.add(acquireFreeLock()));
    List<Long> turns = repeat(clients.size(), window, thread -> takeTurn(clients.get(thread)));
    List<Long> cycles = repeat(THREADS, window, thread -> clients.get(0).acquire("own" + thread).close());
    return new LockOutcome(window.toNanos() / 1e9, freeMillis, turns, cycles, overlaps.get());
  }

  private double acquireFreeLock() throws Exception {
    long start = System.nanoTime();
    double millis;
    try (var _ = clients.get(0).acquire("free")) {
      millis = (System.nanoTime() - start) / 1e6;
    }
    Thread.sleep(Math.max(100, Math.round(2 * millis))); // Each acquisition finds the store idle.
    return millis;
  }

  private void takeTurn(LockClient client) throws Exception {
    try (var _ = client.acquire("shared")) {
      if (holders.incrementAndGet() > 1) {
        overlaps.incrementAndGet();
      }
      Thread.sleep(1); // Hold the lock long enough for a second holder to be detected.
      holders.decrementAndGet();
    }
  }

  /** Returns how many cycles each thread completed within the window. */
  static List<Long> repeat(int threads, Duration window, Cycle cycle) throws ExecutionException, InterruptedException {
    long end = System.nanoTime() + window.toNanos();
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    List<Future<Long>> running = IntStream.range(0, threads).mapToObj(thread -> pool.submit(() -> {
      for (long completed = 0;; completed++) {
        cycle.run(thread);
        if (System.nanoTime() - end >= 0) {
          return completed;
        }
      }
    })).toList();
    pool.shutdown();
    List<Long> counts = new ArrayList<>();
    for (Future<Long> count : running) {
      counts.add(count.get());
    }
    return counts;
  }
}
