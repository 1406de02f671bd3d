package dev.rollcall.tools.stress;

import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.LockHistory;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The application threads of a round, which make requests, write under fences and contend for locks. */
final class Workload {
  private static final int CALLERS = 3;
  private static final int LOCK_USERS = 6;
  private static final int WRITERS = 4;
  private static final int MAX_PENDING = 20;
  private static final Duration MAX_PAUSE = Duration.ofMillis(20);
  private static final Duration MAX_INTERRUPT_PAUSE = Duration.ofMillis(800);
  private static final List<String> LOCKS = List.of("a", "b");

  private final StressCluster cluster;
  private final Chaos chaos;
  private final LockHistory locks;

  private enum LockCall {
    TRY_ACQUIRE, ACQUIRE, ACQUIRE_WITH_TIMEOUT, ACQUIRE_ASYNC
  }

  Workload(StressCluster cluster) {
    this.cluster = cluster;
    this.chaos = cluster.chaos();
    this.locks = new LockHistory(cluster.history(), cluster::snapshot, StressCluster.KEYS, line -> {});
  }

  /** Starts the threads. Each ends after the faults, when its last call has returned. */
  void start() {
    startThreads("caller", CALLERS, this::call);
    startThreads("writer", WRITERS, new FencedWriter(cluster)::writeThrough);
    List<Thread> lockUsers = startThreads("lock-user", LOCK_USERS, this::useLock);
    cluster.repeat("interrupter", MAX_INTERRUPT_PAUSE, () -> chaos.pick(lockUsers).interrupt());
  }

  private List<Thread> startThreads(String role, int count, Consumer<StressMember> action) {
    return IntStream.range(0, count)
        .mapToObj(i -> cluster.repeat(role + "-" + i, MAX_PAUSE, () -> anyProcess().ifPresent(action))).toList();
  }

  /** Prefers older processes, so that threads also contend within one member. */
  private Optional<StressMember> anyProcess() {
    List<StressMember> running = cluster.running();
    return running.isEmpty() ? Optional.empty()
        : Optional.of(running.get(chaos.nextInt(1 + chaos.nextInt(running.size()))));
  }

  /** Makes a burst of calls for one name, so that later ones meet the earlier ones in flight. */
  private void call(StressMember process) {
    Name name = chaos.pick(chaos.nextInt(3) == 0 ? StressCluster.OCCASIONAL : actorsFor(process));
    do {
      if (process.pendingCalls().size() >= MAX_PENDING) {
        return;
      } else if (name.isElection() && chaos.happens(0.2)) {
        process.runJob(name);
      } else {
        mayCancel(process.call(name).future());
      }
    } while (chaos.happens(0.4));
  }

  /** Favours the actors that run on the process, because it can move and deactivate only those. */
  private List<Name> actorsFor(StressMember process) {
    List<Name> all = cluster.shape().actors();
    List<Name> local = all.stream().filter(actor -> process.api().actors().runs(actor.id())).toList();
    return local.isEmpty() || chaos.nextInt(4) > 0 ? all : local;
  }

  private void mayCancel(CompletableFuture<?> request) {
    if (chaos.injects(Trouble.REQUEST_CANCELLED, 0.07)) {
      if (chaos.nextBoolean()) {
        chaos.sleepUpTo(MAX_PAUSE);
      }
      request.cancel(chaos.nextBoolean());
    }
  }

  private void useLock(StressMember process) {
    LockCall call = chaos.pick(List.of(LockCall.values()));
    try {
      LockHistory.Request request = acquire(call, process.application(), process.api().lock(chaos.pick(LOCKS)));
      if (request.isGranted()) {
        chaos.count(Trouble.LOCK_ACQUIRED);
        Chaos.sleep(lockDuration());
        locks.checkHolders();
        if (mayCloseUnder(call) && chaos.happens(0.03)) {
          if (process.leavesOnClose()) {
            request.closesMember();
          }
          process.closeFrom(Caller.HOLDER);
        }
        request.end();
      }
    } catch (InterruptedException e) {
      chaos.count(Trouble.LOCK_INTERRUPTED);
    } catch (TimeoutException e) {
      chaos.count(Trouble.LOCK_TIMED_OUT);
    }
  }

  /**
   * A lock from {@code acquireAsync} belongs to no thread, so {@code close()} waits for it until the drain times out.
   * With the default timeouts, that outlasts the round and its recovery.
   */
  private boolean mayCloseUnder(LockCall call) {
    return call != LockCall.ACQUIRE_ASYNC || !cluster.shape().hasDefaultTimeouts();
  }

  private LockHistory.Request acquire(LockCall call, Application application, ClusterLock lock)
      throws InterruptedException, TimeoutException {
    return switch (call) {
      case TRY_ACQUIRE -> locks.acquire(application, lock, true, () -> tryAcquire(lock));
      case ACQUIRE -> locks.acquire(application, lock, false, () -> Optional.of(lock.acquire()));
      case ACQUIRE_WITH_TIMEOUT ->
          locks.acquire(application, lock, false, () -> Optional.of(lock.acquire(lockDuration())));
      case ACQUIRE_ASYNC ->
          locks.acquire(application, lock, false, () -> Optional.of(awaitOrCancel(lock.acquireAsync())));
    };
  }

  private Optional<Held> tryAcquire(ClusterLock lock) throws InterruptedException {
    Optional<Held> held = lock.tryAcquire();
    if (held.isEmpty()) {
      chaos.count(Trouble.LOCK_BUSY);
    }
    return held;
  }

  private Held awaitOrCancel(CompletableFuture<Held> future)
      throws InterruptedException, TimeoutException, ExecutionException {
    try {
      return chaos.nextBoolean() ? future.get() : future.get(lockDuration().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException | TimeoutException e) {
      if (future.cancel(false)) {
        chaos.count(Trouble.LOCK_CANCELLED);
        throw e;
      }
      return future.get();
    }
  }

  /** Returns a random duration that is usually short, but can be as long as a lease. */
  private Duration lockDuration() {
    return chaos.upTo(Duration.ofSeconds(1).dividedBy(1L << chaos.nextInt(14)));
  }
}
