package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The hosts that a placement strategy has chosen for a batch. A commit writes the moves to eligible hosts, and enforces
 * the hosts' {@link Limits}. An actor is <em>declined</em> if the strategy omits it, throws for it, or chooses a node
 * that is full or not eligible. Immutable.
 */
public final class PlacementPlan {
  private final PlacementBatch batch;
  private final Limits limits;
  private final Map<ActorId, NodeId> chosen;
  private final Map<ActorId, Throwable> failures;

  private PlacementPlan(
      PlacementBatch batch, Limits limits, Map<ActorId, NodeId> chosen, Map<ActorId, Throwable> failures) {
    this.batch = batch;
    this.limits = limits;
    this.chosen = limits.fit(batch.candidates(), batch.loads().values(), chosen);
    this.failures = failures;
  }

  /** Returns a plan that moves no actor. */
  public static PlacementPlan none(PlacementBatch batch) {
    return new PlacementPlan(batch, Limits.NONE, Map.of(), Map.of());
  }

  /**
   * Asks the strategy for hosts, and then for their limits: those of all hosts, if it has chosen none.
   *
   * @param onThrow receives what the strategy throws
   * @param maySplit whether a call that threw may be repeated for some of its actors. Otherwise they all fail
   * @param toAskAlone selects the actors that show whether a strategy that threw is available at all
   */
  public static PlacementPlan choose(PlacementStrategy strategy, PlacementBatch batch, Consumer<Throwable> onThrow,
      BooleanSupplier maySplit, UnaryOperator<List<MigrationCandidate>> toAskAlone) {
    IsolatedStrategy isolated = new IsolatedStrategy(strategy, onThrow, maySplit, toAskAlone);
    List<NodeLoad> loads = List.copyOf(batch.loads().values());
    Map<ActorId, NodeId> chosen = FallbackPlacement.choose(isolated, batch.candidates(), loads);
    Set<NodeId> targets = new HashSet<>(chosen.values());
    List<NodeLoad> asked = loads.stream().filter(load -> targets.isEmpty() || targets.contains(load.node())).toList();
    Limits limits = isolated.limits(asked, chosen);
    return new PlacementPlan(batch, limits, chosen, isolated.failures());
  }

  public PlacementBatch batch() {
    return batch;
  }

  public Limits limits() {
    return limits;
  }

  /** Returns a copy of the strategy's moves, but only those to eligible hosts. */
  public SortedMap<ActorId, NodeId> moves() {
    SortedMap<ActorId, NodeId> moves = new TreeMap<>();
    for (ActorId actor : batch.actors()) {
      NodeId node = chosen.get(actor);
      if (node != null && batch.loads().containsKey(node)) {
        moves.put(actor, node);
      }
    }
    return moves;
  }

  public boolean declinesAny() {
    return !moves().keySet().containsAll(batch.actors());
  }

  /** Returns the actors that have a {@link #failure}. */
  public List<ActorId> failed() {
    return batch.actors().stream().filter(actor -> failure(actor).isPresent()).toList();
  }

  /** Returns what the strategy threw instead of choosing a node for the actor. */
  public Optional<Throwable> failure(ActorId actor) {
    return chosen.containsKey(actor) ? Optional.empty() : Optional.ofNullable(failures.get(actor));
  }

  /** Returns whether there are eligible hosts, but each is at its actor limit. */
  public boolean findsNoRoom() {
    return !batch.loads().isEmpty() && batch.loads().values().stream().allMatch(limits::isReached);
  }

  /** Explains why a commit with the given outcome has not moved the actor. */
  public String whyNotMoved(ActorId actor, ActorOutcome outcome) {
    NodeId node = chosen.get(actor);
    if (node == null) {
      return failures.containsKey(actor) ? "the placement strategy has not chosen a node" : "no node can accept it";
    } else if (!batch.loads().containsKey(node)) {
      return "the strategy chose " + node + ", which accepts no actors";
    }
    return outcome instanceof ActorOutcome.Refused refused ? "refused: " + refused.reason()
        : "the outcome was unknown, and it was not moved";
  }

  /**
   * Moves all actors in one step. After an unknown commit outcome, reads their placements to resolve it.
   *
   * @throws StoreUnavailableException if that read fails
   */
  public ActorOutcome commit(NodeContext context, ProcessState process, ActorAction action) {
    SortedMap<ActorId, NodeId> moves = moves();
    ActorOutcome outcome = moves.isEmpty() ? new ActorOutcome.Performed(new TreeMap<>())
        : limits.on(action).attempt(context, process, moves, 0);
    return outcome instanceof ActorOutcome.OutcomeUnknown unknown ? resolve(context, unknown) : outcome;
  }

  /** A move counts as performed once its actor has reached the new epoch, through any transaction. */
  private static ActorOutcome resolve(NodeContext context, ActorOutcome.OutcomeUnknown unknown) {
    try (Transaction transaction = context.begin()) {
      Placements placements = new Placements(transaction.snapshot(), context.keys());
      placements.read(unknown.ifApplied().keySet());
      boolean isApplied = unknown.ifApplied().entrySet().stream()
          .allMatch(move -> placements.placement(move.getKey()).epoch() >= move.getValue().epoch());
      return isApplied ? new ActorOutcome.Performed(unknown.ifApplied()) : unknown;
    }
  }

  /**
   * Moves each actor in a step of its own, so that a refusal affects no other actor. The steps share one transaction.
   *
   * @param actors some of the actors that have a {@linkplain #moves move}
   * @param results receives the result of each actor
   * @return false if nothing was written because the actors must be split; see {@link StepGroup#perform}
   */
  public boolean commitEach(NodeContext context, ProcessState process, ActorAction action, List<ActorId> actors,
      BiConsumer<ActorId, StepGroup.Result> results) {
    if (actors.size() > StepGroup.capacity(context)) {
      return false;
    }
    ActorAction limited = limits.on(action);
    Optional<List<StepGroup.Result>> performed = StepGroup.perform(context, process, actors.stream()
        .map(actor -> new StepGroup.Step(limited, Map.of(actor, Objects.requireNonNull(chosen.get(actor))), 0))
        .toList());
    performed.map(List::iterator).ifPresent(each -> actors.forEach(actor -> results.accept(actor, each.next())));
    return performed.isPresent();
  }
}
