package dev.rollcall.runtime.election;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.runtime.view.Locations;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A lock, as the application sees it. It has no state: that is in a {@link LockQueue} while the lock is in use. */
public final class MemberLock implements ClusterLock {
  private static final String PREFIX = "lock-";

  private final ElectionPolicy policy;
  private final String name;
  private final ActorId election;

  MemberLock(ElectionPolicy policy, String name) {
    this.policy = policy;
    this.name = name;
    try {
      this.election = Locations.electionId(name.isEmpty() ? name : PREFIX + name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the name of a lock must be 1 to 123 letters, digits, . _ : -, but is \"" + name + "\"", e);
    }
  }

  /** Returns whether an election has the name of a lock. */
  static boolean isLock(ActorId election) {
    return election.value().startsWith(PREFIX);
  }

  @Override
  public String name() {
    return name;
  }

  /** Queues for the lock without waiting. Cancel the future to withdraw. Its dependent stages must not block. */
  public CompletableFuture<Held> request() {
    return policy.requestLock(election, null);
  }

  @Override
  public Held acquire(Duration timeout) throws InterruptedException, TimeoutException {
    long nanos = TimeUnit.NANOSECONDS.convert(Objects.requireNonNull(timeout, "timeout"));
    CompletableFuture<Held> request = requestForThisThread();
    try {
      return request.get(nanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      abandon(request);
      throw new TimeoutException("the lock " + name + " was not acquired within " + timeout);
    } catch (InterruptedException e) {
      abandon(request);
      throw e;
    } catch (ExecutionException e) {
      throw refusal(e);
    }
  }

  @Override
  public Held acquire() throws InterruptedException {
    CompletableFuture<Held> request = requestForThisThread();
    try {
      return request.get();
    } catch (InterruptedException e) {
      abandon(request);
      throw e;
    } catch (ExecutionException e) {
      throw refusal(e);
    }
  }

  private CompletableFuture<Held> requestForThisThread() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return policy.requestLock(election, Thread.currentThread());
  }

  /** The lock may have been granted since the wait ended. */
  private static void abandon(CompletableFuture<Held> request) {
    if (!request.cancel(false) && !request.isCompletedExceptionally()) {
      request.join().close();
    }
  }

  /** Has the caller's stack trace. */
  private IllegalStateException refusal(ExecutionException failure) {
    return new IllegalStateException(
        "the lock " + name + " cannot be acquired: " + Objects.requireNonNull(failure.getCause()).getMessage());
  }
}
