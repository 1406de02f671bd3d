package dev.rollcall.runtime;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberHealth;
import dev.rollcall.runtime.actors.ActivationTask;
import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.ownership.OwnershipTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Asks for a restart if work makes no progress after an {@code OutOfMemoryError}. The member's loop retries its tasks,
 * but such an error can also abort a change of ownership, or the handler that would report a transaction's outcome.
 * Nothing repeats those. The error alone is no reason for a restart, because most members recover from it.
 */
final class LostWorkWatch extends MemberTask {
  /** Work is suspect if it is found unfinished within this many leases after the error. */
  private static final int SUSPECT_LEASES = 2;
  private static final int STUCK_LEASES = 4;
  /** The health issues that a lost task of an executor causes. */
  private static final Set<Code> STALLS = Set.of(Code.EXECUTOR_STALLED, Code.PLACEMENT_BLOCKED);

  private final ActorPolicy actors;
  private final OwnershipTable elections;
  private final ActivationTask activation;
  private final Supplier<MemberHealth> health;
  private final Deadline suspectUntil = clock.deadline();
  /** When each suspect piece of work was first seen. */
  private final Map<Object, Long> suspects = new HashMap<>();
  private volatile boolean isSuspecting;
  private volatile boolean isStuck;

  LostWorkWatch(MemberContext member, ActorPolicy actors, OwnershipTable elections, ActivationTask activation,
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
    if (isStuck || (isAfterError && isTooLong(member.steps.busyFor()))) {
      return Optional.of(new Complaint(Code.WORK_STUCK, "some of the member's work has made no progress for "
          + STUCK_LEASES + " leases after an OutOfMemoryError. Restart the process"));
    }
    return Optional.empty();
  }

  private boolean isTooLong(Duration time) {
    return time.compareTo(member.config.leaseDuration().multipliedBy(STUCK_LEASES)) >= 0;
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
      isStuck = suspects.values().stream().map(clock::since).anyMatch(this::isTooLong);
    }
    return deadline.left();
  }

  private boolean canProgress() {
    return member.isActive() && member.wantsMembership() && member.steps.isStoreReachable()
        && !member.admission.isThrottled() && !health.get().complainsOf(Code.LISTENER_BLOCKED);
  }

  private void suspectAllWork() {
    isSuspecting = true;
    suspectUntil.in(member.config.leaseDuration().multipliedBy(SUSPECT_LEASES));
  }

  /** Starts the measurement again, so that neither an outage nor a slow callback causes a restart. */
  private void postpone() {
    if (isSuspecting || !suspects.keySet().stream().allMatch(LostWorkWatch::isTransaction)) {
      suspectAllWork();
    }
    suspects.clear();
  }

  private void review() {
    Set<Object> unfinished = new HashSet<>(actors.unfinishedRequests());
    List.of(actors.table(), elections).forEach(table -> unfinished.addAll(member.owner.read(table::unfinished)));
    activation.unfinishedBatch().ifPresent(unfinished::add);
    STALLS.stream().filter(health.get()::complainsOf).forEach(unfinished::add);

    suspects.keySet().retainAll(unfinished);
    unfinished.stream().filter(work -> isSuspecting || isTransaction(work))
        .forEach(work -> suspects.putIfAbsent(work, clock.now()));
    isSuspecting = suspectUntil.isAhead();
  }

  /** A later callback may just be slow. A later transaction stays suspect, because its queue may have lost its task. */
  private static boolean isTransaction(Object work) {
    return work instanceof OwnershipTable.TxnAttempt;
  }
}
