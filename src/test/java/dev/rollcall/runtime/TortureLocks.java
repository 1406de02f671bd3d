package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.runtime.TortureLog.Trouble;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The lock workload of a {@link Torture}. Its threads contend for locks through random members, and check mutual
 * exclusion. Thread-safe.
 */
final class TortureLocks implements AutoCloseable {
  static final List<String> NAMES = List.of("a", "b");
  private static final int THREADS = 6;

  private final List<TortureMember> members;
  private final TortureLog log;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final Set<String> unclosed = ConcurrentHashMap.newKeySet();
  private final Claims claims = new Claims();
  private final AtomicLong grants = new AtomicLong();
  private volatile boolean stopped;

  TortureLocks(List<TortureMember> members, TortureLog log) {
    this.members = members;
    this.log = log;
  }

  void start(Random random) {
    for (int i = 0; i < THREADS; i++) {
      Random own = new Random(random.nextLong());
      threads.add(new Thread(() -> contend(own), "torture-lock-" + i));
    }
    threads.forEach(Thread::start);
  }

  void interrupt(int any) {
    threads.get(any % THREADS).interrupt();
  }

  private void contend(Random random) {
    while (!stopped) {
      List<TortureMember> running = List.copyOf(members);
      // Bias the choice towards the first members in the list, so that threads also contend within one member.
      TortureMember process = running.get(random.nextInt(1 + random.nextInt(running.size())));
      String name = NAMES.get(random.nextInt(NAMES.size()));
      try {
        Thread.sleep(random.nextInt(20));
        Optional<Held> held = request(process.member().lock(name), random);
        log.count(held.isPresent() ? Trouble.LOCK_ACQUIRED : Trouble.LOCK_BUSY);
        if (held.isPresent()) {
          hold(process.toString(), name, held.get(), () -> LockSupport.parkNanos(randomDuration(random).toNanos()));
        }
      } catch (InterruptedException e) {
        log.count(Trouble.LOCK_INTERRUPTED);
      } catch (TimeoutException e) {
        log.count(Trouble.LOCK_TIMED_OUT);
      } catch (Throwable e) {
        Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
        if (!(cause instanceof IllegalStateException || cause instanceof StoreUnavailableException)
            || cause.toString().contains("not reentrant")) {
          log.violation("a user of the lock " + name + " at " + process + " got " + cause);
        }
      }
    }
  }

  /** Returns a random duration that is usually short, but can be as long as a lease. */
  private static Duration randomDuration(Random random) {
    return Duration.ofNanos(random.nextLong(1_000_000_000L >> random.nextInt(14)));
  }

  private Optional<Held> request(ClusterLock lock, Random random)
      throws InterruptedException, TimeoutException, ExecutionException {
    return switch (random.nextInt(4)) {
      case 0 -> lock.tryAcquire();
      case 1 -> Optional.of(lock.acquire());
      case 2 -> Optional.of(lock.acquire(randomDuration(random)));
      default ->
          Optional.of(await(lock.acquireAsync(), random.nextBoolean() ? randomDuration(random) : Duration.ofDays(1)));
    };
  }

  private Held await(CompletableFuture<Held> future, Duration timeout)
      throws InterruptedException, TimeoutException, ExecutionException {
    try {
      return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException | TimeoutException e) {
      if (future.cancel(false)) {
        log.count(Trouble.LOCK_CANCELLED);
        throw e;
      }
      return future.get();
    }
  }

  /** Checks mutual exclusion before and after the work, and then releases the lock. */
  void hold(String process, String name, Held held, Runnable work) {
    String place = "the lock " + name + " at " + process;
    String holder = process + " in grant " + grants.incrementAndGet();
    try (held) {
      if (!unclosed.add(place)) {
        log.violation(place + " has two unclosed holders");
      }
      claim(name, held, holder);
      work.run();
      claim(name, held, holder);
      unclosed.remove(place);
    }
    if (held.isHeld()) {
      log.violation(place + " is held after it was closed");
    }
  }

  private synchronized void claim(String name, Held held, String holder) {
    long before = System.nanoTime();
    if (held.isHeld()) {
      claims.add("the lock " + name, held.term(), holder, before, System.nanoTime()).forEach(log::violation);
    }
  }

  /** Stops making new lock requests, without cancelling pending ones. */
  void stop() {
    stopped = true;
  }

  /** Describes the pending requests, and the live processes that hold or await a lock. Empty if there are none. */
  String missing(Store store, Keys keys) {
    List<String> left = new ArrayList<>();
    threads.stream().filter(Thread::isAlive).forEach(thread -> left.add(thread.getName() + " waits"));
    try (Transaction transaction = store.begin()) {
      Registry registry = new Registry(transaction, keys);
      for (String name : NAMES) {
        ActorId id = ActorId.of("lock-" + name);
        new Placements(transaction, keys.elections()).placement(id).host().filter(registry::isActive)
            .ifPresent(holder -> left.add(holder + " holds " + name));
        transaction.getRange(keys.elections().actors().waiters(id)).stream()
            .map(entry -> StoredKey.of(keys, entry.key()).orElseThrow().host()).filter(registry::isActive)
            .forEach(waiter -> left.add(waiter + " queues for " + name));
      }
    }
    return left.isEmpty() ? "" : "no lock is in use, but " + left + "; ";
  }

  @Override
  public void close() {
    stop();
    threads.forEach(Thread::interrupt);
    threads.forEach(thread -> Await.until(thread.getName() + " ends", () -> !thread.isAlive()));
  }
}
