package dev.rollcall.protocol;

import dev.rollcall.Refusal;

/**
 * A primary resigns in the store if it can reach fewer than half of the nodes that count towards a quorum. A primary
 * that cannot reach the store stops acting as primary when its lease has expired, and its next heartbeat records the
 * resignation.
 *
 * <p>TLA+: {@code PrimaryStepDown}.
 */
public class PrimaryStepDown extends ProtocolAction {
  public PrimaryStepDown() {
    super("PrimaryStepDown",
        Guards.OWNS_RECORD,
        Guards.HOLDER,
        new Guard<>("quorum", Refusal.HAS_QUORUM, a -> !a.mayStay()));
  }

  /** Returns whether the primary must step down during a store outage: true once its lease has expired. */
  protected boolean stepsDownLocally(ProcessState process, ClockReading now) {
    return !process.lease().isLive(now);
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    return attempt.resign();
  }

  /** Drops the primary role before committing, because the commit lets another node be elected at once. */
  @Override
  public ProcessState inFlight(ProcessState before) {
    return before.withoutPrimaryRole();
  }

  @Override
  protected StepOutcome storeUnavailable(ProcessState process, ClockReading now) {
    return stepsDownLocally(process, now)
        ? new StepOutcome.Performed(process.withoutPrimaryRole())
        : new StepOutcome.Refused(refusalWithoutStore(), process);
  }

  /** A primary can step down locally while the store is unavailable. */
  @Override
  public boolean actsWithoutStore() {
    return true;
  }

  @Override
  protected Refusal refusalWithoutStore() {
    return Refusal.LEASE_STILL_LIVE;
  }
}
