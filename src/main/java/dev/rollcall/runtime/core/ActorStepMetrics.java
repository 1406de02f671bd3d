package dev.rollcall.runtime.core;

import dev.rollcall.Refusal;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.protocol.ActorStepListener;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.runtime.loop.MemberBasics;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Reports actor and election steps to the member's metrics. The steps run on many threads. If the metrics
 * implementation is not thread-safe, the reports are queued for the member's thread. Thread-safe, except for
 * {@link #report} and {@link #reportAll}.
 */
public final class ActorStepMetrics implements ActorStepListener {
  /** The maximum number of queued reports. Further reports are dropped. */
  private static final int CAPACITY = 1 << 16;
  /** Limits how many steps are reported at a time, so that a backlog does not delay the heartbeat. */
  static final int BATCH = 100;

  private final MemberBasics member;
  private final boolean isThreadSafe;
  private final Queue<Runnable> queue = new LinkedBlockingQueue<>(CAPACITY);

  public ActorStepMetrics(MemberBasics member) {
    this.member = member;
    this.isThreadSafe = member.metrics.isThreadSafe();
  }

  @Override
  public void tried(GuardedAction<?> action, @Nullable Refusal refusal, boolean isKnown, int actors, long beganNanos) {
    Duration took = member.clock.since(beganNanos);
    String result = refusal != null ? StepRunner.result(refusal) : isKnown ? "performed" : "unknown";
    boolean moved = refusal == null && isKnown && (action instanceof MigrateActors || action instanceof HandOverActors);
    Runnable report = () -> {
      member.metrics.step(action.name(), result, took);
      if (moved) {
        member.metrics.moved(action.name(), actors);
      }
    };
    if (isThreadSafe) {
      report.run();
    } else if (queue.offer(report)) {
      member.wake.run();
    }
  }

  /** Reports some of the queued steps, and returns whether more are queued. Call this on the member's thread. */
  public boolean report() {
    for (int i = 0; i < BATCH && !queue.isEmpty(); i++) {
      queue.remove().run();
    }
    return !queue.isEmpty();
  }

  /** Reports all steps that are queued now. Call this on the member's thread. */
  public void reportAll() {
    for (int left = queue.size(); left > 0; left--) {
      queue.remove().run();
    }
  }
}
