package dev.rollcall.runtime.ownership;

import dev.rollcall.ActorId;
import org.jspecify.annotations.Nullable;

/**
 * Performs the effects of the {@link Machine} for actors or for elections. The methods run under the {@link Owner}'s
 * lock, so they must defer anything that blocks or calls the application.
 */
@UnderOwner
public interface Policy {
  /**
   * Schedules a task that runs the transaction and {@linkplain OwnershipTable.TxnAttempt#conclude reports} its result.
   */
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

  /** Called after each transition and its side effects. May fire further transitions for this actor or election. */
  void changed(ActorId name, Entry before, Entry after, OwnershipTable.@Nullable Result cause);

  /**
   * Called when {@link Owner#stage} or {@link Owner#terminal} may have changed. The ownership table's phase has already
   * been updated.
   */
  void stageChanged(LeaveStage before);
}
