package dev.rollcall.runtime.ownership;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.locking.UnderOwner;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the effects of the {@link Machine} for one kind of names: actors or elections. Each method is called in a
 * change of the {@link Owner}, so it must defer whatever blocks or calls the application.
 */
@UnderOwner
public interface Policy {
  /** Has a thread run the transaction and {@linkplain OwnershipTable.Try#conclude conclude} it. */
  void transact(OwnershipTable.Try attempt);

  /** Has a thread {@linkplain OwnershipTable.Call#begin begin} the callback, invoke it, and report its end. */
  void call(OwnershipTable.Call call);

  /** Interrupts the work for the name, which may no longer go on. */
  default void interrupt(ActorId name) {}

  /** Finds another host for the stopped actor of a member that leaves. */
  default void handOver(ActorId name) {}

  /**
   * Completes the future of the current request.
   *
   * @param answer {@code GRANT}, {@code REFUSE} or {@code DOUBT}
   * @param cause the result that led to this step; null if another event did
   */
  void answer(ActorId name, Machine.Effect answer, OwnershipTable.@Nullable Result cause);

  /** Is called after each step and its effects. May take further steps for this name. */
  void changed(ActorId name, Entry before, Entry after, OwnershipTable.@Nullable Result cause);

  /** Called when {@link Owner#stage} or {@link Owner#terminal} may have changed, after the table has followed. */
  void stageChanged(LeaveStage before);
}
