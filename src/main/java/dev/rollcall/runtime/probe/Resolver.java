package dev.rollcall.runtime.probe;

import dev.rollcall.text.Durations;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Resolves host names on a small thread pool, because lookups block. Idle threads exit. Thread-safe. */
final class Resolver implements AutoCloseable {
  private static final int THREADS = 4;
  private static final int QUEUED = 10_000;
  private static final long IDLE_SECONDS = 5;

  private final ProbeEnvironment.Names names;
  private final LongSupplier clock;
  private final Duration timeout;
  private final ThreadPoolExecutor executor;
  private final Map<Thread, Long> begunNanos = new ConcurrentHashMap<>();
  private volatile Optional<Throwable> refusal = Optional.empty();

  /** Creates a resolver that regards a lookup as stalled once it has run for longer than {@code timeout}. */
  Resolver(String threadName, ProbeEnvironment.Names names, LongSupplier clock, Duration timeout) {
    this.names = names;
    this.clock = clock;
    this.timeout = timeout;
    this.executor = new ThreadPoolExecutor(
        THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUED),
        task -> {
          Thread thread = new Thread(task, threadName);
          thread.setDaemon(true);
          return thread;
        },
        new ThreadPoolExecutor.AbortPolicy());
    executor.allowCoreThreadTimeOut(true);
  }

  /**
   * Looks up a host.
   *
   * @param done receives the address once, usually on another thread. The result is empty if the host is unknown, no
   *     thread can be started, or the lookup queue is full. A closed resolver may never invoke the callback
   */
  void lookUp(String host, Consumer<Optional<InetAddress>> done) {
    try {
      executor.execute(() -> done.accept(find(host)));
      refusal = Optional.empty();
    } catch (Throwable e) {
      refusal = Optional.of(e);
      done.accept(Optional.empty());
    }
  }

  /** Resolves a host name. Any failure yields an empty result, so that the caller retries later. */
  private Optional<InetAddress> find(String host) {
    begunNanos.put(Thread.currentThread(), clock.getAsLong());
    try {
      return Optional.of(names.lookUp(host));
    } catch (Throwable e) {
      return Optional.empty();
    } finally {
      begunNanos.remove(Thread.currentThread());
    }
  }

  /** Returns a health issue if the last DNS lookup was rejected or all resolver threads are stalled. */
  Optional<String> complaint() {
    long now = clock.getAsLong();
    long late = begunNanos.values().stream().filter(begun -> now - begun > timeout.toNanos()).count();
    return refusal.map(thrown -> "host names cannot be resolved: " + thrown).or(() -> late < THREADS ? Optional.empty()
        : Optional.of("host names cannot be resolved: all " + THREADS + " threads have waited for more than "
            + Durations.text(timeout)
            + ", and " + executor.getQueue().size() + " hosts wait"));
  }

  /** Does not wait for running lookups, because the system cannot interrupt them. */
  @Override
  public void close() {
    executor.shutdownNow();
  }
}
