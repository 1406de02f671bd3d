package dev.rollcall.runtime.observer;

import dev.rollcall.ActorId;
import dev.rollcall.ActorLocation;
import dev.rollcall.MemberInfo;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.observer.ObserverDriver.Known;
import dev.rollcall.runtime.observer.PlacementWatches.Watch;
import dev.rollcall.runtime.view.Locations;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Looks up and caches the locations of actors or election leaders for an observer. Thread-safe; a cache hit takes no
 * lock.
 *
 * <p>A cached location becomes stale when its watch fires, its host process ends, a caller reports it as wrong, or
 * {@link ObserverDriver#REFRESH} elapses. Stale entries stay in the cache as a fallback for store outages. Each entry
 * records the watch and the view number from its read. Every cache hit checks both, so even a change during that read
 * is detected.
 */
final class ActorLocations {
  static final int CAPACITY = 1 << 16;
  /** How long a lookup waits for the store before it falls back to the last known location, if there is one. */
  private static final Duration FALLBACK_TIMEOUT = Duration.ofMillis(250);
  /**
   * If a read finds no change, further watch notifications are ignored for this long. Such reads occur because watches
   * can fire spuriously, and because elections can share a watch.
   */
  static final Duration QUIET = Duration.ofMillis(100);

  private final Store store;
  private final Keys keys;
  private final LongSupplier clock;
  private final ObserverDriver driver;
  private final Executor background;
  private final PlacementWatches watches;
  private final BoundedCache<ActorId, Found> cache = new BoundedCache<>(CAPACITY);
  private final Map<ActorId, CompletableFuture<Found>> reads = new ConcurrentHashMap<>();

  /**
   * A cached location.
   *
   * @param viewNumber the store's view number at the time of the read
   * @param quietUntilNanos the time until which the watch is ignored
   */
  private record Found(Optional<ActorLocation> location, long viewNumber, Watch watch, long quietUntilNanos) {}

  /** @param background runs store reads asynchronously, so that a caller can time out */
  ActorLocations(Store store, Keys keys, LongSupplier clock, ObserverDriver driver, Executor background,
      PlacementWatches.Budget budget) {
    this.store = store;
    this.keys = keys;
    this.clock = clock;
    this.driver = driver;
    this.background = background;
    this.watches = new PlacementWatches(keys.actors(), clock, budget);
  }

  Optional<ActorLocation> locate(ActorId actor) {
    return locateAfter(actor, 0);
  }

  /** Locates an actor, using the cache only if the cached epoch is later than the given one. */
  Optional<ActorLocation> locateAfter(ActorId actor, long epoch) {
    Found last = cache.get(actor);
    if (last == null) {
      return fetch(actor, epoch, false).location;
    } else if (isTrusted(last, epoch)) {
      return last.location;
    } else if (driver.outage().isOngoing()) {
      // Check here whether the store has recovered. The observer's thread may notice late, because it backs off and its
      // listener may block.
      if (driver.outage().claimTrial()) {
        CompletableFuture<Found> trial = new CompletableFuture<>();
        if (reads.putIfAbsent(actor, trial) == null) {
          start(actor, trial, background);
        }
      }
      return lastKnown(last);
    }
    try {
      return fetch(actor, epoch, lastKnown(last).filter(known -> known.epoch() > epoch).isPresent()).location;
    } catch (StoreUnavailableException e) {
      return lastKnown(last);
    }
  }

  /** Never trusts a cached "no host" result, because a host or leader can appear without a view change. */
  private boolean isTrusted(Found found, long epoch) {
    return found.location.isPresent() && found.location.get().epoch() > epoch && isHostAlive(found)
        && !watches.isExpired(found.watch)
        && (!found.watch.hasFired() || clock.getAsLong() - found.quietUntilNanos < 0);
  }

  private Optional<ActorLocation> lastKnown(Found found) {
    return found.location.filter(location -> isHostAlive(found));
  }

  private boolean isHostAlive(Found found) {
    Known now = driver.known();
    MemberInfo host = found.location.orElseThrow().host();
    MemberInfo member = now.members().get(host.node());
    // The host may have joined after the observer last read the view.
    return found.viewNumber > now.view().number() || (member != null && member.incarnation() == host.incarnation());
  }

  /**
   * Reads a location, or shares a read that is already in flight. A shared result may be stale, so it is validated like
   * a cache entry. If it is invalid, this method uses the next read.
   */
  private Found fetch(ActorId actor, long epoch, boolean mayGiveUp) {
    for (boolean isFirst = true;; isFirst = false) {
      CompletableFuture<Found> own = new CompletableFuture<>();
      AtomicBoolean isOwn = new AtomicBoolean();
      CompletableFuture<Found> read = reads.computeIfAbsent(actor, _ -> {
        // Check again: another thread's read may have filled the cache since this caller's miss.
        Found cached = cache.get(actor);
        if (cached != null && isTrusted(cached, epoch)) {
          own.complete(cached);
          return null;
        }
        isOwn.set(true);
        return own;
      });
      if (read == null) {
        return own.join();
      }
      if (isOwn.get()) {
        start(actor, own, mayGiveUp ? background : Runnable::run);
      }
      Found found = await(read, mayGiveUp);
      if (isOwn.get() || !isFirst || isTrusted(found, epoch)) {
        return found;
      }
    }
  }

  private Found await(CompletableFuture<Found> read, boolean mayGiveUp) {
    if (mayGiveUp && !endsInTime(read)) {
      String why = "the store has not answered for " + FALLBACK_TIMEOUT.toMillis() + " ms";
      driver.lookupFailed(why);
      throw StoreUnavailableException.withoutStackTrace(why);
    }
    try {
      return read.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private static boolean endsInTime(CompletableFuture<Found> read) {
    try {
      read.get(FALLBACK_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return read.isDone();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw StoreUnavailableException.withoutStackTrace("interrupted while waiting for the store");
    }
  }

  private void start(ActorId actor, CompletableFuture<Found> result, Executor executor) {
    try {
      executor.execute(() -> {
        try {
          Found found = read(actor);
          cache.put(actor, found);
          driver.outage().end();
          // Unregister the read before completing it, so that a caller can reject the result and start a new read.
          reads.remove(actor, result);
          result.complete(found);
        } catch (Throwable e) {
          fail(actor, result, e);
        }
      });
    } catch (Throwable e) {
      fail(actor, result, e);
    }
  }

  private void fail(ActorId actor, CompletableFuture<Found> result, Throwable failure) {
    if (failure instanceof StoreUnavailableException) {
      driver.lookupFailed("the store is unavailable: " + failure.getMessage());
    }
    reads.remove(actor, result);
    result.completeExceptionally(failure);
  }

  private Found read(ActorId actor) {
    long began = clock.getAsLong();
    Watch shared = watches.shared(actor);
    try (Transaction transaction = store.begin(ObserverDriver.TIMEOUT)) {
      transaction.prefetch(wanted -> {
        wanted.key(keys.actors().placement(actor));
        wanted.key(keys.viewNumber());
        if (keys.actors().areOfElections() && shared == null) {
          wanted.key(keys.actors().vacancies(ActorKeys.groupOf(actor)));
        }
      });
      Optional<ActorLocation> location = Locations.read(transaction.snapshot(), keys, actor);
      if (location.isEmpty()) {
        return new Found(location, 0, Watch.none(began), began);
      }
      long viewNumber = new Registry(transaction.snapshot(), keys).viewNumber();
      Watch watch = watches.add(transaction, actor, began, shared);
      transaction.tryCommit();
      Found before = cache.get(actor);
      boolean firedSpuriously = before != null && before.watch.hasFired() && before.location.equals(location);
      return new Found(location, viewNumber, watch, firedSpuriously ? began + QUIET.toNanos() : began);
    }
  }

  void cancelExpiredWatches() {
    watches.cancelExpired();
  }

  void close() {
    watches.close();
  }
}
