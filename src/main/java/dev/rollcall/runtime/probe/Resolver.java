package dev.rollcall.runtime.probe;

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

/**
 * Looks up hosts, which may take long, on a few threads of its own. The threads exist only while there are lookups.
 * Thread-safe.
 */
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

  /**
   * @param threadName the name of each thread
   * @param timeout how long a caller waits for an address at most
   */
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
   * @param done called once, usually on another thread. It receives the address, or nothing if the host has none, no
   *     thread can be started, or too many lookups wait. After the resolver is closed it may never be called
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

  /** After any failure the host counts as not found, so that it is looked up again. */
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

  /** Returns why no host can be looked up; empty if there is no such problem. */
  Optional<String> complaint() {
    long now = clock.getAsLong();
    long late = begunNanos.values().stream().filter(begun -> now - begun > timeout.toNanos()).count();
    return refusal.map(thrown -> "host names cannot be resolved: " + thrown).or(() -> late < THREADS ? Optional.empty()
        : Optional.of("host names cannot be resolved: all " + THREADS + " threads have waited for more than " + timeout
            + ", and " + executor.getQueue().size() + " hosts wait"));
  }

  /** Does not wait for running lookups, because the system cannot interrupt them. */
  @Override
  public void close() {
    executor.shutdownNow();
  }
}
