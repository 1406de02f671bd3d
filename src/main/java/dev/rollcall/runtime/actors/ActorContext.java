package dev.rollcall.runtime.actors;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorDirectory;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.core.MemberContext;
import java.util.function.IntPredicate;

/** The collaborators shared by the classes that place and run a member's actors. Thread-safe. */
public final class ActorContext {
  final ActorActions actions;
  final ActorDirectory directory;
  /** Whether a request is retried after the given number of failed attempts. */
  final IntPredicate triesAgain;
  @GuardedBy("this")
  private final PlacementStrategy strategy;

  public ActorContext(MemberContext member, ActorActions actions, PlacementStrategy strategy, IntPredicate triesAgain) {
    NodeContext node = member.node;
    this.actions = actions;
    this.directory = new ActorDirectory(node.store(), node.keys(), node.config().stepTimeout());
    this.strategy = strategy;
    this.triesAgain = triesAgain;
  }

  /** Calls the application's strategy, which need not be thread-safe. May block. */
  synchronized PlacementPlan choose(PlacementBatch batch) {
    return PlacementPlan.choose(strategy, batch);
  }
}
