package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.ClusterLock;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/**
 * A thread of a {@link ScriptedMember} that requests a lock once. If it gets the lock, it works until the script closes
 * it or the lock is lost. Not thread-safe.
 */
final class LockCaller {
  private final ScriptedMember member;
  private final ClusterLock lock;
  private final String label;
  private final CompletableFuture<Boolean> isGranted = new CompletableFuture<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private Call<Boolean> call;
  private Runnable giveUp = () -> {};
  private Optional<ClusterLock.Held> held = Optional.empty();
  private boolean isNotified;

  LockCaller(ScriptedMember member, String name, int number) {
    this.member = member;
    this.lock = member.api().lock(name);
    this.label = "thread " + number;
  }

  LockCaller acquire() {
    return start("acquire()", () -> Optional.of(lock.acquire()));
  }

  LockCaller acquire(Duration timeout) {
    return start("acquire(" + Durations.text(timeout) + ")", () -> Optional.of(lock.acquire(timeout)));
  }

  LockCaller tryAcquire() {
    return start("tryAcquire()", lock::tryAcquire);
  }

  LockCaller acquireAsync() {
    return start("acquireAsync()", () -> {
      CompletableFuture<ClusterLock.Held> request = lock.acquireAsync();
      giveUp = () -> request.cancel(false);
      member.threads().join(request);
      return Optional.of(request.join());
    });
  }

  private LockCaller start(String method, Callable<Optional<ClusterLock.Held>> request) {
    call = member.call("lock(" + lock.name() + ")." + method + " on " + label, api -> isGranted);
    Thread thread = member.threads().start(label, () -> {
      try {
        held = request.call();
        isGranted.complete(held.isPresent());
      } catch (Exception e) {
        isGranted.completeExceptionally(e);
      }
      held.ifPresent(this::work);
    });
    giveUp = () -> member.threads().interrupt(thread);
    return this;
  }

  private void work(ClusterLock.Held handle) {
    handle.lost().thenRun(() -> {
      isNotified = true;
      end.complete(null);
      member.callback("lost " + lock.name());
    });
    Runnable stop = member.application().hold(Name.lock(lock.name()), handle);
    member.threads().join(end);
    stop.run();
    handle.close();
  }

  /** Lets the holder stop and close the lock. A waiter is interrupted, or cancels its future. */
  void close() {
    end.complete(null);
    if (!isGranted.isDone()) {
      member.run().log("* " + this + " gives up");
      giveUp.run();
    }
  }

  Condition holds() {
    return new Condition(this + " holds the lock " + lock.name(), () -> held.isPresent() && !end.isDone());
  }

  Condition findsItBusy() {
    return new Condition(this + " has found the lock busy", call.returns(false).test());
  }

  Condition isAnswered() {
    return call.isDone();
  }

  Condition fails(Class<? extends Exception> type) {
    return call.fails(type);
  }

  Condition isNotified() {
    return new Condition("lost() has completed for " + this, () -> isNotified);
  }

  boolean isFor(String name) {
    return lock.name().equals(name);
  }

  boolean reportsHeld() {
    return held.filter(ClusterLock.Held::isHeld).isPresent();
  }

  @Override
  public String toString() {
    return label + " of " + member;
  }
}
