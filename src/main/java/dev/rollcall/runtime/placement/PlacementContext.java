package dev.rollcall.runtime.placement;

import dev.rollcall.LeastLoaded;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorDirectory;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** The collaborators shared by the classes that place actors. Thread-safe. */
public final class PlacementContext {
  final ActorActions actions;
  final ActorDirectory directory;
  /** Whether a request is retried after the given number of failed attempts. */
  final IntPredicate triesAgain;
  private final MemberContext member;
  private final boolean hasCustomStrategy;
  /** Held while the strategy runs. It is fair, so that a source that halves a batch can let the others go first. */
  private final Semaphore turn = new Semaphore(1, true);
  private final PlacementStrategy strategy;
  private final StrategyOutage outage;

  public PlacementContext(
      MemberContext member, ActorActions actions, PlacementStrategy strategy, IntPredicate triesAgain) {
    NodeContext node = member.node;
    this.actions = actions;
    this.directory = new ActorDirectory(node.store(), node.keys(), node.config().stepTimeout());
    this.member = member;
    this.hasCustomStrategy = !(strategy instanceof LeastLoaded);
    this.strategy = strategy;
    this.outage = new StrategyOutage(member.clock, member.settings.pollInterval());
    this.triesAgain = triesAgain;
  }

  /** Returns whether the strategy is the application's own, which may care where a particular actor runs. */
  boolean hasCustomStrategy() {
    return hasCustomStrategy;
  }

  /** Returns the text by which members compare their strategies. */
  String describeStrategy() {
    return hasCustomStrategy ? "custom" : strategy.toString();
  }

  /**
   * Calls the application's strategy, which need not be thread-safe. May block. The search for the actors that make it
   * throw ends after a poll interval, because a strategy that times out for many of them would otherwise take hours.
   */
  PlacementPlan choose(PlacementBatch batch, Consumer<Throwable> onThrow) {
    turn.acquireUninterruptibly();
    try {
      Deadline search = member.clock.deadline();
      search.in(member.settings.pollInterval());
      PlacementPlan plan = PlacementPlan.choose(strategy, batch, onThrow, () -> {
        yieldTurn();
        return search.isAhead();
      }, outage::toAskAlone);
      if (!batch.loads().isEmpty()) {
        batch.candidates().stream().filter(each -> plan.failure(each.actor()).isEmpty()).findFirst()
            .ifPresent(outage::end);
      }
      return plan;
    } finally {
      turn.release();
    }
  }

  private void yieldTurn() {
    turn.release();
    turn.acquireUninterruptibly();
  }
}
