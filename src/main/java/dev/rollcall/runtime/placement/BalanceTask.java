package dev.rollcall.runtime.placement;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.MembershipView;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.Goal;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Moves this member's actors to less loaded members, a few at a time, so that a new node gets its share. Rebalancing
 * starts once no host has joined or left for two leases, because a rolling restart moves enough actors by itself;
 * {@link HostChurn} bounds that wait. Explicitly activated actors stay, because they may serve as locks. Nothing moves
 * while callbacks are queued, because the listener may share its thread with the workers that have to close, or while
 * hosts have {@linkplain StrategyAgreement different strategies}.
 *
 * <p>Each round asks the strategy about a sample. If that shows no overload, a custom strategy is also asked about all
 * other actors; see {@link MisplacedActors}.
 *
 * <p>TLA+: {@code HandOverActors}.
 */
public final class BalanceTask extends MemberTask {
  /** The maximum number of actors to move in one round. */
  private static final int MAX_MOVES = 100;

  /**
   * How many random nodes to sample when checking for a load imbalance. Before actors move, the check is repeated with
   * all nodes, because a zone with few sampled nodes would look empty to the placement strategy.
   */
  private static final int MAX_SAMPLED_NODES = 64;

  /** A member is overloaded if the strategy would move at least a fifth of the sampled actors. */
  private static final int OVERLOAD_DIVISOR = 5;

  /** The strategy is asked to place a sample of a quarter of the member's actors. */
  private static final int SAMPLE_DIVISOR = 4;

  /** One round moves at most a sixteenth of the member's actors. */
  private static final int MOVE_DIVISOR = 16;

  private static final int ROUNDS_PER_LEASE = 10;

  private final boolean balances;
  private final ActorPolicy actors;
  private final PlacementContext context;
  private final Placer placer;
  private final MisplacedActors misplaced;
  private final HostChurn churn;
  private final StrategyAgreement agreement;
  /** True if the next load comparison must include all nodes, because a sample showed an imbalance. */
  private boolean comparesAll;
  /** Whether the latest load comparison skipped a temporarily unavailable host. */
  private boolean awaitsHost;
  /** The nodes that received their first actor from rebalancing and do not accept more yet. */
  private final Set<NodeId> tried = new HashSet<>();
  /** Rebalancing waits until this deadline for new hosts to start their first actor. */
  private final Deadline triedUntil = clock.deadline();

  public BalanceTask(MemberContext member, ActorPolicy actors, PlacementContext context, boolean balances) {
    super(member, "the load of the hosts");
    this.balances = balances && member.node.hosting() == Hosting.ANY;
    this.actors = actors;
    this.context = context;
    this.placer = new Placer(member, context, member::process);
    this.misplaced = new MisplacedActors(member, actors, placer);
    this.churn = new HostChurn(member);
    this.agreement = new StrategyAgreement(member, context.describeStrategy());
  }

  @Override
  protected long run() {
    if (!balances || !member.isActive() || member.goal() instanceof Goal.Leave) {
      deadline.off();
      comparesAll = false;
      placer.reset();
      return Deadline.NEVER;
    }
    MembershipView view = member.process().view();
    if (!deadline.isSet() || (!churn.knows(view) && !actors.table().hasClaims())) {
      // A member without actors has nothing to rebalance, so it need not read the records of new members.
      churn.skipTo(view);
      beginAgainIn(pause());
    } else if (!churn.knows(view)) {
      churn.follow(view, this::pause).ifPresent(this::beginAgainIn);
    }
    if (!isBusy() && deadline.isDue()) {
      if (!member.events.isIdle()) {
        placer.cancel();
        deadline.in(member.config.leaseDuration().dividedBy(ROUNDS_PER_LEASE));
      } else if (!placer.deliver()) {
        beginSample();
      }
    }
    long untilStatement = agreement.stateIfDue();
    return Math.min(untilStatement, isBusy() ? Deadline.NEVER : deadline.left());
  }

  /** A round reads again once it has its plan, which takes another run. */
  @Override
  protected boolean hasCompletedAttempt() {
    return !placer.isDeliveryPending();
  }

  private void beginAgainIn(Duration time) {
    comparesAll = false;
    placer.cancel();
    deadline.in(time);
  }

  private boolean isBusy() {
    return !placer.isReady() || actors.isMoving();
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    placer.complaint().ifPresent(found::add);
  }

  /** Returns a randomized delay, so that members rebalance at different times and see each other's moves. */
  private Duration pause() {
    Duration lease = member.config.leaseDuration();
    return lease.multipliedBy(2).plus(clock.upTo(lease));
  }

  /** Returns the delay before the node loads are compared again, when no actor needs to move. */
  private Duration idleDelay() {
    return awaitsHost ? member.config.leaseDuration() : pause().multipliedBy(2);
  }

  /** Asks the strategy where it would place a sample of this member's actors, if they were not here already. */
  private void beginSample() {
    awaitsHost = false;
    int own = actors.table().count();
    ActorHost here = new ActorHost(member.self, member.process().incarnation());
    List<MigrationCandidate> sample = movable(Math.min(MAX_MOVES, (own + SAMPLE_DIVISOR - 1) / SAMPLE_DIVISOR)).stream()
        .map(actor -> new MigrationCandidate(actor, here)).toList();
    SortedMap<NodeId, NodeLoad> loads = sample.isEmpty() ? new TreeMap<>() : placer
        .read(view -> comparesAll ? view.hostsForRunning() : view.hostsForRunning(nodes(), () -> awaitsHost = true));
    loads.keySet().removeIf(node -> churn.isNew(node) && !node.equals(member.self));
    tried.removeIf(node -> loads.containsKey(node) || triedUntil.isDue());
    if (!tried.isEmpty()) {
      deadline.in(member.config.leaseDuration().dividedBy(ROUNDS_PER_LEASE));
      return;
    }
    // This host is missing from the loads if its data is unreadable. Do not move its actors for that reason.
    if (!loads.containsKey(member.self) || loads.keySet().stream().allMatch(member.self::equals)) {
      placer.reset();
      churn.balanced();
      deadline.in(idleDelay());
      return;
    }
    placer.begin(
        new PlacementBatch(sample, loads).withFewerAt(member.self, sample.size()), plan -> sampled(plan, loads));
  }

  /** Returns a random sample of the movable actors, so that the same ones do not always move. */
  private List<ActorId> movable(int limit) {
    List<ActorId> movable = new ArrayList<>(actors.movable());
    Collections.rotate(movable, (int) (clock.random().getAsDouble() * movable.size()));
    return movable.subList(0, Math.min(limit, movable.size()));
  }

  /** Returns this node and a random sample of the other members, except those that are new. */
  private List<NodeId> nodes() {
    List<NodeId> others = new ArrayList<>(member.process().view().members());
    others.remove(member.self);
    others.removeIf(churn::isNew);
    Collections.rotate(others, (int) (clock.random().getAsDouble() * others.size()));
    List<NodeId> sample = new ArrayList<>(others.subList(0, Math.min(MAX_SAMPLED_NODES, others.size())));
    sample.add(member.self);
    return sample;
  }

  /** Returns a move to a failing node, if one is due for a trial and the strategy chose it. */
  private static Optional<Map.Entry<ActorId, NodeId>> trial(PlacementPlan plan) {
    return plan.moves().entrySet().stream()
        .filter(move -> Objects.requireNonNull(plan.batch().loads().get(move.getValue())).onTrial()).findFirst();
  }

  private Map<ActorId, NodeId> movesAway(PlacementPlan plan) {
    Map<ActorId, NodeId> moves = plan.moves();
    moves.values().removeIf(member.self::equals);
    return moves;
  }

  /** Moves actors if the placement strategy has assigned enough of the sampled actors to other nodes. */
  private void sampled(PlacementPlan plan, SortedMap<NodeId, NodeLoad> loads) {
    misplaced.noteKept(plan);
    // Actors that came back do not count. Members that disagree could otherwise keep overloading each other.
    long away = movesAway(plan).entrySet().stream()
        .filter(move -> !misplaced.isDisputed(move.getKey(), move.getValue())).count();
    if (trial(plan).isPresent() || away * OVERLOAD_DIVISOR >= plan.batch().candidates().size()) {
      placer.passEnded();
      Map<ActorId, NodeId> moves = scheduleRound(plan, misplaced::mayShed);
      // Only a search resets the counts when actors come and go, so they would stop a built-in strategy for good.
      if (context.hasCustomStrategy()) {
        misplaced.sheds(moves.keySet(), plan.batch(), loads);
      }
      actors.rebalance(moves, plan.limits());
    } else if (context.hasCustomStrategy()) {
      misplaced.search(loads, this::searched);
    } else {
      rest();
    }
  }

  private void searched(PlacementPlan plan) {
    if (plan.moves().isEmpty()) {
      rest();
    } else {
      Map<ActorId, NodeId> moves = scheduleRound(plan, actor -> true);
      moves.forEach(misplaced::moves);
      actors.rebalance(moves, plan.limits());
    }
  }

  private void rest() {
    comparesAll = false;
    placer.passEnded();
    churn.balanced();
    deadline.in(idleDelay());
  }

  /** Schedules the next round, and returns the moves of the plan that this round may make. */
  private Map<ActorId, NodeId> scheduleRound(PlacementPlan plan, Predicate<ActorId> mayMove) {
    Optional<Map.Entry<ActorId, NodeId>> trial = trial(plan);
    if (trial.isPresent()) {
      deadline.in(member.config.leaseDuration());
      return Map.ofEntries(trial.get());
    } else if (!agreement.allowsMoves()) {
      rest();
      return Map.of();
    }
    // To bound the total number of reads, members of larger clusters read all node loads less often.
    int parts = Math.max(1, member.process().view().size() / MAX_SAMPLED_NODES);
    if (!comparesAll && member.process().view().size() > MAX_SAMPLED_NODES + 1) {
      comparesAll = true;
      deadline.in(clock.upTo(pause().multipliedBy(parts)));
      return Map.of();
    }
    int limit = Math.max(1, actors.table().count() / MOVE_DIVISOR);
    Map<ActorId, NodeId> now = new TreeMap<>();
    Map<ActorId, NodeId> wanted = movesAway(plan);
    wanted.keySet().removeIf(mayMove.negate());
    wanted.forEach((actor, node) -> {
      // Each round at most doubles a node's actor count, because a nearly empty node may be unable to start actors.
      long load = Objects.requireNonNull(plan.batch().loads().get(node)).actors();
      if (now.size() < limit && (load > 0 ? Collections.frequency(now.values(), node) < load : tried.add(node))) {
        now.put(actor, node);
      }
    });
    triedUntil.in(pause());
    deadline.in(member.config.leaseDuration().multipliedBy(parts).dividedBy(ROUNDS_PER_LEASE));
    return Collections.unmodifiableMap(now);
  }
}
