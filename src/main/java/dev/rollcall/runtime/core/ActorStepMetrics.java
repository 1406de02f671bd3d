package dev.rollcall.runtime.core;

import dev.rollcall.Refusal;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.protocol.ActorStepListener;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.runtime.loop.MemberBasics;
import org.jspecify.annotations.Nullable;

/** Reports actor and election steps to the member's metrics, on the threads that run them. Thread-safe. */
public final class ActorStepMetrics implements ActorStepListener {
  private final MemberBasics member;

  public ActorStepMetrics(MemberBasics member) {
    this.member = member;
  }

  @Override
  public void tried(GuardedAction<?> action, @Nullable Refusal refusal, boolean isKnown, int actors, long beganNanos) {
    String result = refusal != null ? StepRunner.result(refusal) : isKnown ? "performed" : "unknown";
    member.metrics.step(action.name(), result, member.clock.since(beganNanos));
    if (refusal == null && isKnown && (action instanceof MigrateActors || action instanceof HandOverActors)) {
      member.metrics.moved(action.name(), actors);
    }
  }
}
