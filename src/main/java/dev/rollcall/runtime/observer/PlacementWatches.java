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
 * The watches that invalidate cached locations. Thread-safe.
 *
 * <p>A dedicated watch on a placement key reports every change, made by any Rollcall version. A store client has a
 * watch limit, so only {@link #MAX_WATCHES} actors or elections get a dedicated watch. Beyond that, actors are not
 * watched, and elections are hashed into groups. Each group shares one watch on a resignation counter. Both dedicated
 * and shared watches count against a {@link Budget}.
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

  /**
   * @param sinceNanos when the watch's transaction began. It is used to expire old watches, which may have been lost
   */
  record Watch(CompletableFuture<Void> future, long sinceNanos) {
    /** Returns a watch that never fires. */
    static Watch none(long sinceNanos) {
      return new Watch(new CompletableFuture<>(), sinceNanos);
    }

    /**
     * A failed watch does not count as fired. Otherwise, at the client's watch limit, every lookup would read the
     * store.
     */
    boolean hasFired() {
      return future.isDone() && !future.isCompletedExceptionally();
    }
  }

  /**
   * Divides a limited number of watches equally among their current holders. A holder that exceeds its share keeps its
   * watches, but gets no new ones. Thread-safe.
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

    /**
     * Takes a watch from the budget. A new holder always gets its first watch, and the other holders' shares shrink.
     */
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
      held.computeIfPresent(user, (_, own) -> own > 1 ? own - 1 : null);
    }
  }

  PlacementWatches(ActorKeys keys, LongSupplier clock, Budget budget) {
    this.budget = budget;
    this.keys = keys;
    this.clock = clock;
  }

  /**
   * Returns the active shared watch of the election's hash group, or null. Call this before reading the leader: a watch
   * that starts after the read could miss a change.
   */
  @Nullable
  Watch shared(ActorId name) {
    Watch watch = ofGroups.get(ActorKeys.groupOf(name));
    return watch == null || watch.future.isDone() || isExpired(watch) ? null : watch;
  }

  /**
   * Replaces the watch of an actor or election. The new watch starts when this transaction commits.
   *
   * @param shared the result of {@link #shared}
   * @return the watch, or a placeholder if the budget is exhausted. An actor's placeholder never fires. An election's
   *     placeholder has already fired, so the election is polled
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

  /**
   * Opens a watch. The caller has already charged the budget of {@code kind}, which is refunded when the watch ends.
   */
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

  /** Cancels expired watches, so that unused cache entries do not consume the watch budget. */
  void cancelExpired() {
    open.stream().filter(this::isExpired).forEach(watch -> watch.future.cancel(true));
  }

  void close() {
    closed = true;
    open.forEach(watch -> watch.future.cancel(true));
  }
}
