package dev.rollcall.tools.stress;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The random choices and the threads of one round, and the switch that ends its faults. Thread-safe. */
final class Chaos implements AutoCloseable {
  /** The message of every injected exception. */
  static final String MESSAGE = "hostile code";
  static final Duration MAX_BLOCK = Duration.ofMillis(1_200);

  private final Random random;
  private final Occurrences occurrences;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile boolean isOver;

  Chaos(long seed, Occurrences occurrences) {
    this.random = new Random(seed);
    this.occurrences = occurrences;
  }

  /** Returns true with the given probability, until the faults are over. */
  boolean happens(double probability) {
    return !isOver && random.nextDouble() < probability;
  }

  /** Decides whether to inject the fault, and counts it if so. */
  boolean injects(Trouble fault, double probability) {
    boolean happens = happens(probability);
    if (happens) {
      count(fault);
    }
    return happens;
  }

  /** Throws an exception or an error with the given probability. */
  void mayThrow(Trouble fault, double probability) {
    if (injects(fault, probability)) {
      if (random.nextBoolean()) {
        throw new IllegalArgumentException(MESSAGE);
      }
      throw new AssertionError(MESSAGE);
    }
  }

  void mayBlock(Trouble fault, double probability) {
    if (injects(fault, probability)) {
      sleepUpTo(MAX_BLOCK);
    }
  }

  void count(Enum<?> kind) {
    occurrences.count(kind);
  }

  int nextInt(int bound) {
    return random.nextInt(bound);
  }

  boolean nextBoolean() {
    return random.nextBoolean();
  }

  <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  Duration upTo(Duration limit) {
    return Duration.ofNanos(random.nextLong(limit.toNanos()));
  }

  /** Sleeps for the given time. An interrupt ends the sleep, and stays set. */
  static void sleep(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void sleepUpTo(Duration limit) {
    sleep(upTo(limit));
  }

  void execute(Runnable task) {
    threads.execute(task);
  }

  CompletableFuture<Void> after(Duration delay, Runnable task) {
    return CompletableFuture.runAsync(
        task, CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, threads));
  }

  boolean isOver() {
    return isOver;
  }

  void end() {
    isOver = true;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
