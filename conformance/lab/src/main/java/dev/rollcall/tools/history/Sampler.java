package dev.rollcall.tools.history;

import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Drained;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Happened;
import dev.rollcall.tools.history.Event.Seen;
import dev.rollcall.tools.history.Event.Source;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Turns the clock and the fences of one member into events. It tells the expiry of the lease and of a drain from the
 * clock, not from what the member reports. Where it cannot know, it excuses the member. Thread-safe.
 */
final class Sampler {
  private final History history;
  private final Source source;
  private final Host host;
  private final long createdNanos;

  // Guarded by the history.
  private final Map<Name, Seen> latest = new HashMap<>();
  /** For each name, when the store last showed each epoch. A later epoch did not exist then. */
  private final Map<Name, NavigableMap<Long, Long>> storedAt = new HashMap<>();
  /** For each epoch with work, a time before which its drain cannot have begun. */
  private final Map<Drained, Long> drains = new LinkedHashMap<>();
  private boolean hasLease;
  private long leaseEndNanos;
  private boolean isLeaveTimed;
  private long leaveNanos;

  Sampler(History history, Source source, Host host) {
    this.history = history;
    this.source = source;
    this.host = host;
    this.createdNanos = host.clock().getAsLong();
  }

  /** The caller holds the lock of the history. */
  void lookAtClocks() {
    long before = host.clock().getAsLong();
    long left = host.leaseLeft().getAsLong();
    long after = host.clock().getAsLong();
    boolean isOverdue = after - leaseEndNanos >= 0;
    if (hasLease && (left == 0 || isOverdue)) {
      hasLease = false;
      history.record(new Happened(source, left == 0 && isOverdue ? Fact.LEASE_EXPIRED : Fact.LEASE_BROKEN));
    }
    if (!hasLease && left > 0) {
      hasLease = true;
      history.record(new Happened(source, Fact.LEASE_VALID));
    }
    leaseEndNanos = before + left;
    if (isLeaveTimed && after - leaveNanos >= host.drainTimeout().toNanos()) {
      isLeaveTimed = false;
      history.record(new Happened(source, Fact.LEAVE_OVERDUE));
    }
    drains.entrySet().removeIf(drain -> {
      if (host.runs(drain.getKey().name()) == drain.getKey().epoch()) {
        drain.setValue(before);
      } else if (host.clock().getAsLong() - drain.getValue() >= host.drainTimeout().toNanos()) {
        history.record(drain.getKey());
        return true;
      }
      return false;
    });
  }

  /** Begins or ends to watch the drain of a member that leaves. The caller holds the lock of the history. */
  void setLeaving(boolean isLeaving) {
    leaveNanos = isLeaveTimed ? leaveNanos : host.clock().getAsLong();
    isLeaveTimed = isLeaving;
  }

  /** Records what the member shows of a name, and returns the placement. */
  Seen look(Name name) {
    long began = host.clock().getAsLong();
    long before = host.runs(name);
    PlacementRecord stored = history.read(name);
    Seen seen = new Seen(source, name, stored, host.runs(name) == before ? before : 0);
    synchronized (history) {
      storedAt.computeIfAbsent(name, any -> new TreeMap<>()).put(stored.epoch(), began);
      if (!seen.equals(latest.put(name, seen))) {
        history.record(seen);
      }
    }
    return seen;
  }

  /** Watches the drain of an epoch for which the application works, or is about to. */
  void expectDrain(Name name, long epoch) {
    synchronized (history) {
      Map.Entry<Long, Long> earlier = storedAt.computeIfAbsent(name, any -> new TreeMap<>()).lowerEntry(epoch);
      Long since = Optional.ofNullable(earlier).map(Map.Entry::getValue).orElse(createdNanos);
      drains.putIfAbsent(new Drained(source, name, epoch), since);
    }
  }

  /** No callback or job is left for this epoch. */
  void forgetDrain(Name name, long epoch) {
    synchronized (history) {
      drains.remove(new Drained(source, name, epoch));
    }
  }
}
