package dev.rollcall.runtime.actors;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorDirectory;
import dev.rollcall.migration.Limits;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.dispatch.Dispatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** The collaborators shared by the classes that place and run a member's actors. Thread-safe. */
public final class ActorContext {
  final Dispatcher dispatcher;
  final ActorActions actions;
  final ActorDirectory directory;
  /** Whether a request is retried after the given number of failed attempts. */
  final IntPredicate triesAgain;
  @GuardedBy("this")
  private final PlacementStrategy strategy;

  public ActorContext(MemberContext member, Dispatcher dispatcher, ActorActions actions, PlacementStrategy strategy,
      IntPredicate triesAgain) {
    NodeContext node = member.node;
    this.dispatcher = dispatcher;
    this.actions = actions;
    this.directory = new ActorDirectory(node.store(), node.keys(), node.config().stepTimeout());
    this.strategy = strategy;
    this.triesAgain = triesAgain;
  }

  /**
   * The hosts that a placement strategy has chosen.
   *
   * @param limits the actor limit of each chosen node, or of every node if the strategy chose no host. The placement
   *     transactions enforce these limits
   */
  record Choice(Map<ActorId, NodeId> nodes, Limits limits) {
    static final Choice NOTHING = new Choice(Map.of(), Limits.NONE);
  }

  /** Calls the application's strategy, which need not be thread-safe. May block. */
  synchronized Choice choose(List<MigrationCandidate> candidates, List<NodeLoad> loads) {
    Map<ActorId, NodeId> chosen = FallbackPlacement.choose(strategy, candidates, loads);
    Set<NodeId> targets = new HashSet<>(chosen.values());
    Limits limits =
        Limits.of(strategy, loads.stream().filter(load -> targets.isEmpty() || targets.contains(load.node())).toList());
    return new Choice(limits.fit(candidates, loads, chosen), limits);
  }
}
