package dev.rollcall.runtime.observer;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.store.Transaction;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The watches that report when a cached location has changed. A watch of the placement itself reports every change, by
 * members of any release. But a client of the store has few watches, so only {@link #MOST} names get one. Further
 * elections share a watch of their group's vacancy counter, which reports resignations; further actors have none.
 * Thread-safe.
 */
final class PlacementWatches {
  static final int MOST = 256;

  private final ActorKeys keys;
  private final LongSupplier clock;
  private final Semaphore permits = new Semaphore(MOST);
  private final Set<Watch> open = ConcurrentHashMap.newKeySet();
  private final Map<ActorId, Watch> ofNames = new ConcurrentHashMap<>();
  private final Map<Integer, Watch> ofGroups = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** @param sinceNanos when its transaction began. A watch may be lost, so it is trusted for a limited time */
  record Watch(CompletableFuture<Void> future, long sinceNanos) {
    /** Returns a watch that never fires. */
    static Watch none(long sinceNanos) {
      return new Watch(new CompletableFuture<>(), sinceNanos);
    }

    /** A watch that failed reports nothing. Otherwise a store that has no watches left would be read by every call. */
    boolean hasFired() {
      return future.isDone() && !future.isCompletedExceptionally();
    }
  }

  PlacementWatches(ActorKeys keys, LongSupplier clock) {
    this.keys = keys;
    this.clock = clock;
  }

  /**
   * Returns the open watch of an election's group; null if there is none. Call this before the read begins, because a
   * later watch would miss a change in between.
   */
  @Nullable
  Watch shared(ActorId name) {
    Watch watch = ofGroups.get(ActorKeys.groupOf(name));
    return watch == null || watch.future.isDone() || isExpired(watch) ? null : watch;
  }

  /**
   * Watches a name from the commit of this transaction on, in place of its earlier watch.
   *
   * @param shared the result of {@link #shared}
   * @return a watch that never fires if the name gets none
   */
  Watch add(Transaction transaction, ActorId name, long beganNanos, @Nullable Watch shared) {
    Watch earlier = ofNames.get(name);
    if (earlier != null) {
      earlier.future.cancel(true);
    }
    if (permits.tryAcquire()) {
      return addOwn(transaction, name, beganNanos);
    } else if (!keys.areOfElections()) {
      return Watch.none(beganNanos);
    } else if (shared != null) {
      return shared;
    }
    int group = ActorKeys.groupOf(name);
    Watch watch = open(transaction.watch(keys.vacancies(group)), beganNanos);
    ofGroups.put(group, watch);
    return watch;
  }

  private Watch addOwn(Transaction transaction, ActorId name, long beganNanos) {
    Watch watch;
    try {
      watch = open(transaction.watch(keys.placement(name)), beganNanos);
    } catch (RuntimeException e) {
      permits.release();
      throw e;
    }
    ofNames.put(name, watch);
    watch.future.whenComplete((fired, failure) -> {
      ofNames.remove(name, watch);
      permits.release();
    });
    return watch;
  }

  private Watch open(CompletableFuture<Void> future, long beganNanos) {
    Watch watch = new Watch(future, beganNanos);
    open.add(watch);
    future.whenComplete((fired, failure) -> open.remove(watch));
    if (closed) {
      future.cancel(true);
    }
    return watch;
  }

  boolean isExpired(Watch watch) {
    return clock.getAsLong() - watch.sinceNanos > ObserverDriver.REFRESH.toNanos();
  }

  /** Cancels the watches that are no longer trusted, so that names in use get them. */
  void cancelExpired() {
    open.stream().filter(this::isExpired).forEach(watch -> watch.future.cancel(true));
  }

  void close() {
    closed = true;
    open.forEach(watch -> watch.future.cancel(true));
  }
}
