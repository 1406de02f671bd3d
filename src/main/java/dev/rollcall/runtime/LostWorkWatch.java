package dev.rollcall.runtime;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberHealth;
import dev.rollcall.runtime.actors.ActivationTask;
import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.election.ElectionPolicy;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Asks for a restart if work makes no progress after an {@code OutOfMemoryError}. The member's loop retries its tasks,
 * but such an error can also abort a change of ownership, or the handler that would report a transaction's outcome.
 * Nothing repeats those. The error alone is no reason for a restart, because most members recover from it.
 *
 * <p>A false alarm restarts a sound process, and is worse than a missed one. So the deadline is paused while work may
 * be waiting for the application, or in a queue that moves.
 */
final class LostWorkWatch extends MemberTask {
  /** Work is suspect if it is found unfinished within this many leases after the error. */
  private static final int SUSPECT_LEASES = 2;
  private static final int STUCK_LEASES = 4;
  /** The health issues that a lost task of an executor causes. */
  private static final Set<Code> STALLS = Set.of(Code.EXECUTOR_STALLED, Code.PLACEMENT_BLOCKED);

  private final ActorPolicy actors;
  private final ElectionPolicy elections;
  private final ActivationTask activation;
  private final Supplier<MemberHealth> health;
  private final Deadline suspectUntil = clock.deadline();
  private final Set<Object> suspects = new HashSet<>();
  /** When the suspects count as stuck. They share one deadline, because they may be waiting for each other. */
  private final Deadline stuck = clock.deadline();
  /** The time that was left until {@link #stuck} at the latest review. A wait pauses the deadline there. */
  private Duration timeLeft = Duration.ZERO;
  private volatile boolean isSuspecting;
  private volatile boolean isStuck;

  LostWorkWatch(MemberContext member, ActorPolicy actors, ElectionPolicy elections, ActivationTask activation,
      Supplier<MemberHealth> health) {
    super(member);
    this.actors = actors;
    this.elections = elections;
    this.activation = activation;
    this.health = health;
  }

  @Override
  public boolean waitsForHeartbeat() {
    return false;
  }

  /** Thread-safe, because the member's own thread may be waiting for the lost work. */
  Optional<Complaint> complaint() {
    boolean isAfterError = isSuspecting || member.supervisor.outOfMemory.isSet();
    if (isStuck || (isAfterError && member.steps.busyFor().compareTo(stuckTime()) >= 0)) {
      return Optional.of(new Complaint(Code.WORK_STUCK, "some of the member's work has made no progress for "
          + STUCK_LEASES + " leases after an OutOfMemoryError. Restart the process"));
    }
    return Optional.empty();
  }

  private Duration stuckTime() {
    return member.config.leaseDuration().multipliedBy(STUCK_LEASES);
  }

  @Override
  protected long run() {
    if (member.supervisor.outOfMemory.take()) {
      suspectAllWork();
      deadline.now();
    }
    if (deadline.isDue()) {
      deadline.in(settings.pollInterval());
      if (canProgress()) {
        review();
      } else {
        postpone();
      }
      isStuck = !suspects.isEmpty() && stuck.isDue();
    }
    return deadline.left();
  }

  private boolean canProgress() {
    return member.isActive() && member.wantsMembership() && member.steps.isStoreReachable()
        && !member.admission.isThrottled();
  }

  private void suspectAllWork() {
    isSuspecting = true;
    suspectUntil.in(member.config.leaseDuration().multipliedBy(SUSPECT_LEASES));
  }

  /** Chooses the suspects again later, because an outage or a lease expiry changes what the work waits for. */
  private void postpone() {
    if (isSuspecting || !suspects.isEmpty()) {
      suspectAllWork();
    }
    suspects.clear();
  }

  private void review() {
    if (!isSuspecting && suspects.isEmpty()) {
      return;
    }
    Set<Object> unfinished = unfinishedWork();
    boolean hasProgressed = suspects.retainAll(unfinished);
    boolean hasNewSuspects = isSuspecting && suspects.addAll(unfinished);
    boolean isWaiting = member.dispatcher.isBusy(unfinished.contains(Code.PLACEMENT_BLOCKED));
    if (hasProgressed || hasNewSuspects) {
      stuck.in(stuckTime());
    } else if (isWaiting) {
      stuck.in(timeLeft);
    }
    timeLeft = Duration.ofNanos(stuck.left());
    isSuspecting = suspectUntil.isAhead();
  }

  private Set<Object> unfinishedWork() {
    Set<Object> unfinished = new HashSet<>(actors.unfinishedWork());
    unfinished.addAll(elections.unfinishedWork());
    activation.unfinishedBatch().ifPresent(unfinished::add);
    STALLS.stream().filter(health.get()::complainsOf).forEach(unfinished::add);
    return unfinished;
  }
}
