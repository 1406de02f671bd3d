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
 * The watches that report when a cached location has changed. A watch on a placement key reports every change,
 * whichever Rollcall version makes it. But a store client has a limited number of watches, so at most
 * {@link #MAX_WATCHES} actors or elections get their own. Further actors get none. Further elections are hashed into
 * groups, each of which shares one watch on a counter that resignations increment. Both kinds of watches come from a
 * {@link Budget}. Thread-safe.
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

  /** @param sinceNanos when the watch's transaction began. Watches expire with age, because one may never fire */
  record Watch(CompletableFuture<Void> future, long sinceNanos) {
    /** Returns a watch that never fires. */
    static Watch none(long sinceNanos) {
      return new Watch(new CompletableFuture<>(), sinceNanos);
    }

    /** A failed watch does not count as fired. Otherwise every lookup would read the store once watches run out. */
    boolean hasFired() {
      return future.isDone() && !future.isCompletedExceptionally();
    }
  }

  /**
   * Divides a limited number of watches equally among the users that hold at least one. A user that exceeds its share
   * gets no replacements for watches that end. Thread-safe.
   */
  static final class Budget {
    /** Observers may use half of a FoundationDB client's watches. The rest are for members and the application. */
    static final Budget OF_PROCESS = new Budget(5_000);

    private final int size;
    @GuardedBy("this")
    private final IdentityHashMap<Object, Integer> held = new IdentityHashMap<>();

    Budget(int size) {
      this.size = size;
    }

    /** Takes a watch from the budget. A user's first watch is always granted, which reduces the other users' shares. */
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
   * Returns the active watch that the election shares with the others of its hash group; null if there is none. Call
   * this before reading the leader, because a watch set after the read would miss a change in between.
   */
  @Nullable
  Watch shared(ActorId name) {
    Watch watch = ofGroups.get(ActorKeys.groupOf(name));
    return watch == null || watch.future.isDone() || isExpired(watch) ? null : watch;
  }

  /**
   * Replaces the watch of an actor or election with one that starts when this transaction commits.
   *
   * @param shared the result of {@link #shared}
   * @return the watch. If the budget is exhausted, an actor gets one that never fires, and an election gets one that
   *     has already fired, so that the election is polled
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

  /** Opens a watch that is already charged to the budget of {@code kind}, and refunds it when the watch ends. */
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

  /** Cancels the expired watches, to free the watch budget for actors and elections that are still looked up. */
  void cancelExpired() {
    open.stream().filter(this::isExpired).forEach(watch -> watch.future.cancel(true));
  }

  void close() {
    closed = true;
    open.forEach(watch -> watch.future.cancel(true));
  }
}
