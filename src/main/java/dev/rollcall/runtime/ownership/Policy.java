package dev.rollcall.runtime.ownership;

import dev.rollcall.ActorId;
import org.jspecify.annotations.Nullable;

/**
 * Performs the effects of the {@link Machine} for actors or for elections. The methods run under the {@link Owner}'s
 * lock, so they must defer anything that blocks or calls the application. An effect must not fire a transition.
 */
@UnderOwner
public interface Policy {
  /** Schedules the transaction, whose result must be {@linkplain OwnershipTable.TxnAttempt#conclude reported}. */
  void transact(OwnershipTable.TxnAttempt attempt);

  /** Schedules a task that {@linkplain OwnershipTable.Call#begin marks the callback as started} and then invokes it. */
  void call(OwnershipTable.Call call);

  /** Interrupts the application's work for an actor or election that this member may no longer run. */
  default void interrupt(ActorId name) {}

  /** Finds another host for a stopped actor while this member is leaving. */
  default void handOver(ActorId name) {}

  /**
   * Completes the future of the current request.
   *
   * @param answer {@code GRANT}, {@code REFUSE} or {@code DOUBT}
   * @param cause the transaction result that triggered this step; null for any other trigger
   */
  void answer(ActorId name, Machine.Effect answer, OwnershipTable.@Nullable Result cause);

  /** Called for each transition, in order, as a {@linkplain OwnershipTable#followUp follow-up}. Never re-entered. */
  void changed(ActorId name, Entry before, Entry after, OwnershipTable.@Nullable Result cause);

  /**
   * Called when {@link Owner#stage} or {@link Owner#terminal} may have changed, and by {@link Owner#reconsider}. The
   * ownership table's phase has already been updated.
   */
  void stageChanged(LeaveStage before);
}
