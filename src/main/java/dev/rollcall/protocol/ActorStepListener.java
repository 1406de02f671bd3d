package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import org.jspecify.annotations.Nullable;

/** A listener for attempted actor and election actions. It runs on the action's thread, and must not block or throw. */
@FunctionalInterface
public interface ActorStepListener {
  ActorStepListener NONE = (action, refusal, isKnown, actors, beganNanos) -> {};

  /**
   * @param refusal why the action was refused, or null if it was not
   * @param isKnown whether the outcome of the commit is known
   * @param actors the number of actors in the action
   * @param beganNanos the monotonic clock before the transaction
   */
  void tried(GuardedAction<?> action, @Nullable Refusal refusal, boolean isKnown, int actors, long beganNanos);
}
