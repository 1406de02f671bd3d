package dev.rollcall.tools.stress;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** The executors, placement strategy, metrics and drain hook of one member, which misbehave at random. Thread-safe. */
final class HostileCode {
  /** Longer than {@code close} waits for callbacks. */
  private static final Duration PAST_CLOSE = Duration.ofSeconds(3);

  private final Chaos chaos;
  private final Consumer<String> log;
  private volatile boolean isMemberClosing;

  HostileCode(Chaos chaos, Consumer<String> log) {
    this.chaos = chaos;
    this.log = log;
  }

  /** Installs a random subset of the executors. */
  void addExecutorsTo(ClusterMember.Builder builder) {
    if (chaos.nextBoolean()) {
      builder.executor(this::execute);
    }
    if (chaos.nextBoolean()) {
      builder.workers(this::execute);
    }
  }

  MemberMetrics metrics() {
    return new ThrowingMetrics();
  }

  /** Returns whether a placement has failed because the strategy threw or returned null. */
  static boolean isFailureOfStrategy(Throwable failure) {
    return Chaos.MESSAGE.equals(failure.getMessage()) || failure instanceof NullPointerException;
  }

  CompletionStage<?> drain() {
    if (chaos.injects(Trouble.DRAIN_HANGS, 0.3)) {
      return new CompletableFuture<>();
    }
    return chaos.happens(0.3) ? null : CompletableFuture.completedFuture(null);
  }

  Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
    chaos.mayThrow(Trouble.PLACEMENT_THROWS, 0.2);
    chaos.mayBlock(Trouble.PLACEMENT_BLOCKS, 0.15);
    if (chaos.injects(Trouble.PLACEMENT_IS_NONSENSE, 0.2)) {
      Map<ActorId, NodeId> nonsense = new HashMap<>();
      candidates.forEach(one -> nonsense.put(one.actor(), chaos.nextBoolean() ? NodeId.of("nobody") : null));
      return chaos.nextInt(3) == 0 ? null : nonsense;
    }
    return new LeastLoaded().choose(candidates, loads);
  }

  void execute(Runnable task) {
    if (chaos.injects(Trouble.TASK_REFUSED, 0.03)) {
      if (chaos.nextBoolean()) {
        throw new OutOfMemoryError("unable to create native thread: " + Chaos.MESSAGE);
      }
      throw new RejectedExecutionException(Chaos.MESSAGE);
    } else if (chaos.injects(Trouble.TASK_DELAYED, 0.03)) {
      chaos.after(chaos.upTo(Chaos.MAX_BLOCK), task);
    } else if (chaos.injects(Trouble.TASK_DONE_BY_CALLER, 0.02)) {
      task.run();
    } else if (!chaos.injects(Trouble.TASK_LOST, 0.03)) {
      chaos.execute(task);
    } else if (isMemberClosing) {
      chaos.after(PAST_CLOSE, task);
    }
  }

  /** From now on, a lost task turns up again. A closed member has no thread left to resubmit its stop callbacks. */
  void memberCloses() {
    isMemberClosing = true;
  }

  private final class ThrowingMetrics implements MemberMetrics {
    @Override
    public void step(String action, String result, Duration took) {
      log.accept(action + " " + result);
      mayThrow();
    }

    @Override
    public void event(String name) {
      mayThrow();
    }

    @Override
    public void paused(Duration late) {
      mayThrow();
    }

    @Override
    public void closed() {
      mayThrow();
    }

    private void mayThrow() {
      chaos.mayThrow(Trouble.METRICS_THROW, 0.02);
    }
  }
}
