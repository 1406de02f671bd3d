package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import org.jspecify.annotations.Nullable;

/** Receives each try of an action on actors or elections, on the thread that made it. It must not block or throw. */
@FunctionalInterface
public interface ActorStepListener {
  ActorStepListener NONE = (action, refusal, isKnown, actors, beganNanos) -> {};

  /**
   * @param refusal why nothing was written; null if the effect was written
   * @param isKnown whether the outcome of the commit is known
   * @param actors how many actors the action was about
   * @param beganNanos the monotonic clock before the transaction
   */
  void tried(GuardedAction<?> action, @Nullable Refusal refusal, boolean isKnown, int actors, long beganNanos);
}
