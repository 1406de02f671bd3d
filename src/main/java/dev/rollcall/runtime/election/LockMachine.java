package dev.rollcall.runtime.election;

import dev.rollcall.runtime.ownership.UnderOwner;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A pure state machine that tracks the holder and waiters of one lock within one member. It uses no store, clock or
 * thread. Each method named after an action of {@code Locks.tla} returns whether the action was enabled, and changes
 * nothing if it was not. Not thread-safe.
 *
 * <p>Each holder gets its own term. Otherwise the previous holder's fence would still pass, and other members would
 * starve.
 *
 * @param <C> identifies a caller, which has at most one request
 */
@UnderOwner
public final class LockMachine<C> {
  @UnderOwner
  private final BiConsumer<C, Effect> effects;
  private final Set<C> queue = new LinkedHashSet<>();
  private final Set<C> trying = new LinkedHashSet<>();
  private final Set<C> asked = new LinkedHashSet<>();
  private @Nullable C holder;
  private boolean isLost;

  /** The events of a lock request. Every event ends the request, except {@link #GRANTED} and {@link #LOST}. */
  public enum Effect {
    GRANTED, BUSY, UNAVAILABLE, STOPPED, WITHDRAWN, LOST,
    /** The holder has released the lock. The member must end its term, so that the next holder gets a new fence. */
    CLOSED
  }

  /** @param effects receives the events of each caller's request; must not call back into this state machine */
  public LockMachine(@UnderOwner BiConsumer<C, Effect> effects) {
    this.effects = effects;
  }

  public boolean request(C caller) {
    return !caller.equals(holder) && queue.add(caller);
  }

  /** Queues a {@code tryAcquire} request. TLA+: {@code Try}. */
  public boolean tryOnce(C caller) {
    return holder == null && request(caller) && trying.add(caller);
  }

  public boolean ask() {
    asked.addAll(trying);
    return !trying.isEmpty();
  }

  public boolean busy() {
    return remove(asked, Effect.BUSY);
  }

  public boolean unavailable() {
    return remove(trying, Effect.UNAVAILABLE);
  }

  /** Grants the lock to the first waiter. The member must hold a term that no earlier holder has used. */
  public boolean grant() {
    if (holder != null || queue.isEmpty()) {
      return false;
    }
    holder = queue.iterator().next();
    remove(List.of(holder), Effect.GRANTED);
    remove(trying, Effect.BUSY);
    return true;
  }

  public boolean withdraw(C caller) {
    return queue.contains(caller) && remove(List.of(caller), Effect.WITHDRAWN);
  }

  public boolean close(C caller) {
    if (!caller.equals(holder)) {
      return false;
    }
    holder = null;
    isLost = false;
    effects.accept(caller, Effect.CLOSED);
    return true;
  }

  public void lose() {
    if (holder != null && !isLost) {
      isLost = true;
      effects.accept(holder, Effect.LOST);
    }
  }

  public void stop() {
    remove(queue, Effect.STOPPED);
  }

  private boolean remove(Collection<C> callers, Effect why) {
    List<C> removed = List.copyOf(callers);
    for (C caller : removed) {
      queue.remove(caller);
      trying.remove(caller);
      asked.remove(caller);
      effects.accept(caller, why);
    }
    return !removed.isEmpty();
  }

  /** Returns whether the member must campaign in the lock's election. */
  public boolean isCandidate() {
    return holder != null || !queue.isEmpty();
  }

  public Optional<C> holder() {
    return Optional.ofNullable(holder);
  }

  /** Returns whether the holder has been notified that it lost the lock. */
  public boolean isLost() {
    return isLost;
  }

  /** Returns the waiters in FIFO order. */
  public Set<C> queue() {
    return Collections.unmodifiableSet(queue);
  }

  /** Returns the pending {@code tryAcquire} callers, which wait only for the result of one acquisition attempt. */
  public Set<C> trying() {
    return Collections.unmodifiableSet(trying);
  }

  /** Returns the {@code tryAcquire} callers that wait for the result of the latest store transaction. */
  public Set<C> asked() {
    return Collections.unmodifiableSet(asked);
  }
}
