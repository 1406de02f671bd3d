package dev.rollcall.runtime.observer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.store.Transaction;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The watches that report when a cached location has changed. A watch of the placement itself reports every change, by
 * members of any release. But a client of the store has few watches, so at most {@link #MAX_WATCHES} names get one. Further
 * elections share a watch of their group's vacancy counter, which reports resignations; further actors have none. Both
 * kinds of watches come from a {@link Budget}. Thread-safe.
 */
final class PlacementWatches {
  static final int MAX_WATCHES = 256;

  private final ActorKeys keys;
  private final LongSupplier clock;
  private final Budget budget;
  private final Set<Watch> open = ConcurrentHashMap.newKeySet();
  private final Map<ActorId, Watch> ofNames = new ConcurrentHashMap<>();
  private final Map<Integer, Watch> ofGroups = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** @param sinceNanos when the watch's transaction began. A watch may be lost, so it expires */
  record Watch(CompletableFuture<Void> future, long sinceNanos) {
    /** Returns a watch that never fires. */
    static Watch none(long sinceNanos) {
      return new Watch(new CompletableFuture<>(), sinceNanos);
    }

    /** A failed watch does not count as fired, or a store that has run out of watches would be read on every call. */
    boolean hasFired() {
      return future.isDone() && !future.isCompletedExceptionally();
    }
  }

  /** Divides watches equally among the users that hold any. A user above its share cannot renew them. Thread-safe. */
  static final class Budget {
    /** Observers may use half of a FoundationDB client's watches. The rest are for members and the application. */
    static final Budget OF_PROCESS = new Budget(5_000);

    private final int size;
    @GuardedBy("this")
    private final IdentityHashMap<Object, Integer> held = new IdentityHashMap<>();

    Budget(int size) {
      this.size = size;
    }

    /** Always grants a user's first watch, so that a newcomer makes the other shares shrink. */
    synchronized boolean tryTake(Object user) {
      int own = held.getOrDefault(user, 0);
      int total = held.values().stream().mapToInt(Integer::intValue).sum();
      if (own > 0 && (own >= Math.min(MAX_WATCHES, size / held.size()) || total >= size)) {
        return false;
      }
      held.put(user, own + 1);
      return true;
    }

    synchronized void release(Object user) {
      held.computeIfPresent(user, (any, own) -> own > 1 ? own - 1 : null);
    }
  }

  PlacementWatches(ActorKeys keys, LongSupplier clock, Budget budget) {
    this.budget = budget;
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
   * Replaces the name's watch with one that starts when this transaction commits.
   *
   * @param shared the result of {@link #shared}
   * @return the watch. If the budget is exhausted, an actor gets one that never fires, and an election gets one that
   *     has already fired, so that it is polled
   */
  Watch add(Transaction transaction, ActorId name, long beganNanos, @Nullable Watch shared) {
    Watch earlier = ofNames.get(name);
    if (earlier != null) {
      earlier.future.cancel(true);
    }
    if (budget.tryTake(ofNames)) {
      return open(ofNames, name, () -> transaction.watch(keys.placement(name)), beganNanos);
    } else if (!keys.areOfElections()) {
      return Watch.none(beganNanos);
    } else if (shared != null) {
      return shared;
    }
    cancelExpired();
    int group = ActorKeys.groupOf(name);
    return budget.tryTake(ofGroups) ? open(ofGroups, group, () -> transaction.watch(keys.vacancies(group)), beganNanos)
        : new Watch(CompletableFuture.completedFuture(null), beganNanos);
  }

  /** Opens a watch that {@code kind} has taken from the budget, and releases it when it ends. */
  private <K> Watch open(Map<K, Watch> kind, K key, Supplier<CompletableFuture<Void>> watching, long beganNanos) {
    Watch watch;
    try {
      watch = new Watch(watching.get(), beganNanos);
    } catch (RuntimeException e) {
      budget.release(kind);
      throw e;
    }
    kind.put(key, watch);
    open.add(watch);
    watch.future.whenComplete((fired, failure) -> {
      kind.remove(key, watch);
      open.remove(watch);
      budget.release(kind);
    });
    if (closed) {
      watch.future.cancel(true);
    }
    return watch;
  }

  boolean isExpired(Watch watch) {
    return clock.getAsLong() - watch.sinceNanos > ObserverDriver.REFRESH.toNanos();
  }

  /** Cancels the expired watches, to free the budget for names that are in use. */
  void cancelExpired() {
    open.stream().filter(this::isExpired).forEach(watch -> watch.future.cancel(true));
  }

  void close() {
    closed = true;
    open.forEach(watch -> watch.future.cancel(true));
  }
}
