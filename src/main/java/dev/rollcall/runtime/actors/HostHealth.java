package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.runtime.ownership.UnderOwner;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether this host should receive actors, from the outcomes of its starts. A pure state machine: no store, no
 * clock, no thread. Times are monotonic nanoseconds. Not thread-safe.
 *
 * <p>Two different actors that fail without a successful start in between eject the host, for one lease at first and
 * twice as long each time. Then it gets one actor as a trial. A start that throws counts once its actor runs on another
 * host, so an actor that fails there too counts against neither. Starts hang if none has ended for a lease, and count
 * while they do. Any successful start readmits the host, unless a worker dies within a lease of it.
 */
@UnderOwner
final class HostHealth {
  static final int FAILURES_TO_EJECT = 2;
  /** The longest ejection is 2^5 = 32 leases. */
  static final int MAX_DOUBLINGS = 5;
  /** How many lease durations to watch for a failed actor to run elsewhere. It may pass other failing hosts first. */
  private static final int LEASES_TO_FOLLOW = 3;
  private static final int MAX_FOLLOWED = 64;
  private static final int MAX_REMEMBERED = 10_000;

  private final long lease;
  /** The actors whose starts are queued or running and do not count as hung, in order. */
  private final Set<ActorId> pending = new LinkedHashSet<>();
  private final Set<ActorId> hung = new HashSet<>();
  private final Map<ActorId, Failure> failures = new TreeMap<>();
  /** The actors that have failed here and are not known to run anywhere. Their retries do not pause rebalancing. */
  private final Set<ActorId> knownToFail = new HashSet<>();
  /** The failures that were last cleared by a successful start, in case its worker dies at once. */
  private Map<ActorId, Failure> cleared = Map.of();
  private long clearedAt;
  private State state = State.UNPROVEN;
  private long stateEnds;
  private long lastProgress;
  private int ejections;

  enum State {
    /** No start has succeeded yet, or since the latest failure. Rebalancing waits for the outcome of each start. */
    UNPROVEN,
    /** The latest start of an actor has succeeded. */
    HEALTHY,
    /** An actor has just failed for the first time. Rebalancing pauses for a lease. */
    SUSPECT,
    /** The host receives no actors. */
    EJECTED,
    /** The host receives one actor, whose start either readmits the host or ejects it again. */
    TRIAL
  }

  private static final class Failure {
    /** How long the actor must stay on another host to count as running, because a start can fail slowly. */
    private long settleNanos;
    private long expires;
    /** The epoch in which another host has activated the actor, or 0. */
    private long epoch;
    private long seenSince;
    private boolean counts;
  }

  HostHealth(Duration lease) {
    this.lease = lease.toNanos();
  }

  State state() {
    return state;
  }

  boolean isFailing() {
    return state == State.EJECTED || state == State.TRIAL;
  }

  /** Returns the availability to publish to the other members. */
  Availability.State availability() {
    return switch (state) {
      case HEALTHY -> Availability.State.OPEN;
      case UNPROVEN -> pending.isEmpty() ? Availability.State.OPEN : Availability.State.STARTING;
      case SUSPECT -> Availability.State.STARTING;
      case EJECTED -> Availability.State.FAILING;
      case TRIAL -> pending.isEmpty() ? Availability.State.TRIAL_OVERDUE : Availability.State.FAILING;
    };
  }

  /** Records a new start. One of {@link #succeeded}, {@link #failed} and {@link #cancelled} follows. */
  void queued(ActorId actor, long now) {
    lastProgress = pending.isEmpty() ? now : lastProgress;
    pending.add(actor);
  }

  void cancelled(ActorId actor) {
    pending.remove(actor);
    hung.remove(actor);
  }

  void succeeded(ActorId actor, long now) {
    // If an earlier start hangs although this one has succeeded, the host is not the cause.
    while (pending.contains(actor)) {
      pending.remove(pending.iterator().next());
    }
    hung.clear();
    if (!failures.isEmpty()) {
      cleared = new TreeMap<>(failures);
      clearedAt = now;
      failures.clear();
    }
    knownToFail.remove(actor);
    lastProgress = now;
    // A successful trial alone does not shorten the next ejection.
    ejections = state == State.HEALTHY ? Math.max(0, ejections - 1) : ejections;
    state = State.HEALTHY;
  }

  /** Records a start that has thrown, or was given up, after running for this long. */
  void failed(ActorId actor, long tookNanos, long now) {
    pending.remove(actor);
    lastProgress = now;
    if (hung.remove(actor) && state == State.EJECTED) {
      stateEnds = now + ejectionNanos();
    }
    if (failures.size() < MAX_FOLLOWED || failures.containsKey(actor)) {
      Failure failure = failures.computeIfAbsent(actor, any -> new Failure());
      failure.settleNanos = 2 * tookNanos;
      failure.expires = now + LEASES_TO_FOLLOW * lease + failure.settleNanos;
    }
    if (knownToFail.size() == MAX_REMEMBERED) {
      knownToFail.clear();
    }
    degrade(knownToFail.add(actor), now);
  }

  /** Records a worker that has failed after its start. */
  void died(ActorId actor, long now) {
    if (now - clearedAt < lease) {
      cleared.forEach(failures::putIfAbsent);
    }
    cleared = Map.of();
    // The failure counts against this host only if the actor survives for a lease on its next host.
    failed(actor, lease / 2, now);
  }

  private void degrade(boolean isNewFailure, long now) {
    if (state == State.TRIAL) {
      eject(now);
    } else if (state != State.EJECTED && isNewFailure) {
      state = State.SUSPECT;
      stateEnds = now + lease;
    } else if (state == State.HEALTHY) {
      state = State.UNPROVEN;
    }
  }

  /** Returns the failed actors that do not count against this host yet, to be checked with {@link #observed}. */
  List<ActorId> undecided() {
    return failures.entrySet().stream().filter(each -> !each.getValue().counts).map(Map.Entry::getKey).toList();
  }

  /** Records in which epoch another host has activated a failed actor; 0 if none has. */
  void observed(ActorId actor, long epoch, long now) {
    Failure failure = failures.get(actor);
    if (failure == null) {
      return;
    } else if (epoch != failure.epoch) {
      failure.epoch = epoch;
      failure.seenSince = now;
    } else {
      failure.counts |= epoch != 0 && now - failure.seenSince >= failure.settleNanos;
    }
    if (failure.counts) {
      knownToFail.remove(actor);
    } else if (now - failure.expires >= 0) {
      failures.remove(actor);
    }
  }

  /** Applies the transitions that are due, and returns the nanoseconds until the next timed transition. */
  long advance(long now) {
    if (!pending.isEmpty() && now - lastProgress >= lease) {
      hung.addAll(pending);
      pending.forEach(failures::remove);
      pending.clear();
      degrade(true, now);
    }
    boolean hasExpired = now - stateEnds >= 0;
    if (!isFailing() && hung.size() + failures.size() - undecided().size() >= FAILURES_TO_EJECT) {
      eject(now);
    } else if (isFailing() ? hung.size() + failures.size() < FAILURES_TO_EJECT : state == State.SUSPECT && hasExpired) {
      state = State.UNPROVEN;
    } else if (state == State.EJECTED && hasExpired && hung.size() >= FAILURES_TO_EJECT) {
      eject(now);
    } else if (state == State.EJECTED && hasExpired) {
      state = State.TRIAL;
    }
    return Math.min(pending.isEmpty() ? Long.MAX_VALUE : lastProgress + lease - now,
        state == State.SUSPECT || state == State.EJECTED ? stateEnds - now : Long.MAX_VALUE);
  }

  private void eject(long now) {
    state = State.EJECTED;
    ejections = Math.min(ejections, MAX_DOUBLINGS) + 1;
    stateEnds = now + ejectionNanos();
  }

  private long ejectionNanos() {
    return lease << (ejections - 1);
  }
}
