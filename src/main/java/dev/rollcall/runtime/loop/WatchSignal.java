package dev.rollcall.runtime.loop;

import dev.rollcall.Complaint;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes a task poll when a store watch fires. Watches can fire spuriously, and they fail at once if the client is at
 * its watch limit. Polling therefore backs off exponentially, up to the poll interval, while it finds no change.
 *
 * <p>Confined to the event loop of a member or an observer, except for the thread-safe methods.
 */
public final class WatchSignal {
  private final MemberClock clock;
  private final Runnable wake;
  private final Backoff idleBackoff;
  private final AtomicBoolean isRaised = new AtomicBoolean();
  private final AtomicReference<@Nullable Throwable> failed = new AtomicReference<>();
  private boolean pollsAfterSignal;
  private long polledNanos;
  private Duration pause = Duration.ZERO;

  public WatchSignal(MemberBasics member) {
    this(member.clock, member.settings.pollInterval(), member.wake);
  }

  /**
   * @param longestPause the maximum backoff after polls that found nothing new
   * @param wake wakes the event loop
   */
  public WatchSignal(MemberClock clock, Duration longestPause, Runnable wake) {
    this.clock = clock;
    this.wake = wake;
    this.idleBackoff = clock.backoff(longestPause);
  }

  /** Reports a possible change. Thread-safe. */
  public void raise() {
    isRaised.set(true);
    wake.run();
  }

  /** Schedules a poll on the first call and after each signal. Returns whether a change was signalled. */
  public boolean set(Deadline deadline) {
    if (!deadline.isSet()) {
      deadline.now();
    }
    if (isRaised.getAndSet(false)) {
      pollsAfterSignal = true;
      deadline.at(polledNanos, pause);
      return true;
    }
    return false;
  }

  /**
   * Records a poll, and discards all earlier signals.
   *
   * @param hasChanged whether the poll found anything new
   * @param watch completes normally on a possible change, and exceptionally if the watch fails
   */
  public void polled(boolean hasChanged, CompletableFuture<Void> watch) {
    if (hasChanged || !pollsAfterSignal) {
      idleBackoff.reset();
      pause = Duration.ZERO;
    } else {
      pause = idleBackoff.next();
    }
    pollsAfterSignal = false;
    polledNanos = clock.now();
    isRaised.set(false);
    failed.set(null);
    watch.whenComplete((fired, failure) -> {
      if (failure != null) {
        failed.set(failure);
      }
      raise();
    });
  }

  /** Clears the recorded watch failure. Called when the task stops watching. */
  public void forgetFailure() {
    failed.set(null);
  }

  /** Returns a health issue if the latest watch failed. Thread-safe. */
  public Optional<Complaint> complaint() {
    return Optional.ofNullable(failed.get()).map(failure -> new Complaint(Complaint.Code.WATCH_FAILED,
        "a watch of the store failed, so changes are seen later: " + failure.getMessage()));
  }
}
