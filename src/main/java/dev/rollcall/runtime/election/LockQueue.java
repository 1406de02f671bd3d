package dev.rollcall.runtime.election;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.Fence;
import dev.rollcall.runtime.dispatch.Dispatcher;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.Transition;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The waiters and the holder of one lock at this member; it exists only while there are any. Each term of the lock's
 * election is granted to one waiter, and its work ends when that holder closes. So the ownership machine drains a
 * holder as it drains a job. Its methods must be called in a change of the owner.
 *
 * <p>TLA+: {@code Locks}.
 */
final class LockQueue {
  private final ElectionPolicy policy;
  private final ActorId id;
  private final Dispatcher dispatcher;
  private final Owner owner;
  private final Set<Waiter> waiters = new LinkedHashSet<>();
  private @Nullable Holder holder;

  /** @param thread the thread that waits; null if none does */
  private record Waiter(CompletableFuture<ClusterLock.Held> answer, @Nullable Thread thread) {}

  LockQueue(ElectionPolicy policy, ActorId id, Dispatcher dispatcher) {
    this.policy = policy;
    this.id = id;
    this.dispatcher = dispatcher;
    this.owner = dispatcher.owner;
  }

  /** TLA+: {@code Request}. */
  CompletableFuture<ClusterLock.Held> request(@Nullable Thread thread) {
    if (thread != null && holder != null && thread.equals(holder.thread)) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("this thread has acquired it and not closed it, and it is not reentrant"));
    }
    Waiter waiter = new Waiter(new CompletableFuture<>(), thread);
    waiter.answer.whenComplete((held, failure) -> {
      if (failure != null) {
        owner.change(() -> withdraw(waiter));
      }
    });
    waiters.add(waiter);
    advance();
    return waiter.answer;
  }

  /** TLA+: {@code Withdraw}. */
  private void withdraw(Waiter waiter) {
    if (waiters.remove(waiter)) {
      advance();
    }
  }

  /** Takes the steps that are due. A step of the election calls this again, so each comes last in its branch. */
  void advance() {
    policy.whyNoLock().ifPresent(this::refuseAll);
    Entry entry = policy.table().entry(id);
    if (holder != null) {
      if (!entry.mayWork()) {
        holder.lose();
      }
    } else if (waiters.isEmpty()) {
      policy.forgetLock(id);
    } else if (entry.wish() != Entry.Wish.ACQUIRE) {
      policy.table().fire(id, Transition.CAMPAIGN);
    } else if (entry.work() == Entry.Work.RUNNING) {
      policy.fence(id).ifPresent(this::grant);
    }
  }

  /** TLA+: {@code Stop}. */
  private void refuseAll(String why) {
    waiters.forEach(waiter -> owner.later(() -> waiter.answer.completeExceptionally(new IllegalStateException(why))));
    waiters.clear();
  }

  /** TLA+: {@code Grant}, {@code Wake}. */
  private void grant(Fence fence) {
    Waiter first = waiters.iterator().next();
    waiters.remove(first);
    Holder granted = new Holder(fence, first.thread);
    holder = granted;
    owner.later(() -> {
      if (!first.answer.complete(granted)) {
        granted.close();
      }
    });
  }

  /** Returns whether the work of the term goes on until the holder closes, although its stop callback has returned. */
  boolean awaitsHolder() {
    if (holder != null) {
      holder.endsWork = true;
    }
    return holder != null;
  }

  /** TLA+: {@code Close}. */
  private void release(Holder closed) {
    // While it is still the holder, so that nobody is granted the same term.
    policy.table().fire(id, Transition.YIELD);
    holder = null;
    advance();
    if (closed.endsWork) {
      policy.table().fire(id, Transition.RETURN);
    }
  }

  private final class Holder implements ClusterLock.Held {
    private final Fence fence;
    private final @Nullable Thread thread;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CompletionStage<Void> lostStage = lost.minimalCompletionStage();
    // Guarded by the owner.
    private boolean isClosed;
    private boolean isLost;
    private boolean endsWork;

    Holder(Fence fence, @Nullable Thread thread) {
      this.fence = fence;
      this.thread = thread;
    }

    @Override
    public Fence fence() {
      return fence;
    }

    @Override
    public long term() {
      return fence.token();
    }

    @Override
    public boolean isHeld() {
      return policy.table().held(id).filter(held -> held.epoch() == term()).isPresent();
    }

    @Override
    public CompletionStage<Void> lost() {
      return lostStage;
    }

    /** TLA+: {@code Lose}. */
    void lose() {
      if (!isLost && !isClosed) {
        isLost = true;
        owner.first(() -> dispatcher.electionThreads.add(() -> lost.complete(null)));
      }
    }

    @Override
    public void close() {
      owner.change(() -> {
        if (!isClosed) {
          isClosed = true;
          release(this);
        }
      });
    }
  }
}
