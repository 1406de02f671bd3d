package dev.rollcall.runtime.observer;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks whether the store was unavailable at an observer's latest poll or lookup. Thread-safe. */
final class StoreOutage {
  /** During an outage, lookups are served from the cache, and retry the store at this interval. */
  static final Duration TRIAL_INTERVAL = Duration.ofSeconds(1);

  private final LongSupplier clock;
  private final AtomicLong triedNanos = new AtomicLong();
  private volatile @Nullable Complaint complaint;

  StoreOutage(LongSupplier clock) {
    this.clock = clock;
  }

  /** Records a failed read, and returns its health issue. */
  Complaint begin(String why) {
    Complaint failure = new Complaint(Code.STORE_UNREACHABLE, why);
    triedNanos.set(clock.getAsLong());
    complaint = failure;
    return failure;
  }

  void end() {
    complaint = null;
  }

  boolean isOngoing() {
    return complaint != null;
  }

  Optional<Complaint> complaint() {
    return Optional.ofNullable(complaint);
  }

  /** Returns whether the caller may retry the store. Only one retry is allowed per {@link #TRIAL_INTERVAL}. */
  boolean claimTrial() {
    long now = clock.getAsLong();
    long tried = triedNanos.get();
    return now - tried >= TRIAL_INTERVAL.toNanos() && triedNanos.compareAndSet(tried, now);
  }
}
