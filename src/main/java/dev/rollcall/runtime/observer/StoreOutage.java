package dev.rollcall.runtime.observer;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks whether an observer's latest read, by a poll or a lookup, found the store unavailable. Thread-safe. */
final class StoreOutage {
  /** The interval at which lookups of cached locations retry the store during an outage. */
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

  /** Returns whether the caller may retry the store, which only one caller may per {@link #TRIAL_INTERVAL}. */
  boolean claimTrial() {
    long now = clock.getAsLong();
    long tried = triedNanos.get();
    return now - tried >= TRIAL_INTERVAL.toNanos() && triedNanos.compareAndSet(tried, now);
  }
}
