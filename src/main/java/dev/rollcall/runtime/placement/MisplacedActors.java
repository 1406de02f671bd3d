package dev.rollcall.runtime.placement;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.MemberContext;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Searches all of this member's actors for those that the strategy wants elsewhere, however few they are. Three rules
 * keep actors from moving without end. Not thread-safe.
 *
 * <ul>
 *   <li>This node's load is understated by a tenth, so a strategy that follows the loads ignores a small imbalance.
 *   <li>The strategy must repeat its choice several times, with the true load. A random strategy rarely does, nor
 *       does one that fills the fullest node first.
 *   <li>Each actor is considered once for each target, until a host joins or leaves. That bounds the moves under any
 *       strategy, also if the members' strategies disagree.
 * </ul>
 *
 * <p>The class also bounds how often an actor is moved because a sample shows an overload. That count restarts when the
 * strategy seems to have changed, which a random one can imitate on a member with only a few actors.
 */
final class MisplacedActors {
  private static final int TOLERANCE_DIVISOR = 10;
  private static final int CONFIRMATIONS = 4;
  private static final int MAX_RETURNS = 3;
  /** Bounds the memory if actors come and go. At this number, the search pauses until the hosts change. */
  private static final int MAX_REMEMBERED = 100_000;

  private final MemberContext member;
  private final ActorPolicy actors;
  private final Placer placer;
  /** The rest of the current pass over the actors, which continues across rounds of rebalancing. */
  private final Set<ActorId> remaining = new TreeSet<>();
  /** The current members that rebalancing has offered to the strategy. */
  private final Set<ActorHost> hosts = new HashSet<>();
  private final Set<Move> made = new HashSet<>();
  private final Set<Move> unconfirmed = new HashSet<>();
  /** How often each actor was sent away for an overload, since the strategy changed or chose this node for it. */
  private final Map<ActorId, Integer> timesShed = new HashMap<>();

  /**
   * The latest overload, until the hosts, the number of actors or the strategy's answer change. Meanwhile no count in
   * {@link #timesShed} is reset, because a strategy may keep and shed an actor in turn as the loads swing.
   */
  private @Nullable Overload overload;

  private record Move(ActorId actor, ActorHost target) {}

  private record Overload(PlacementBatch sample, SortedMap<NodeId, NodeLoad> loads) {
    boolean hadOtherActorsThan(SortedMap<NodeId, NodeLoad> now) {
      return now.keySet().equals(loads.keySet()) && total(now) != total(loads);
    }

    private static long total(SortedMap<NodeId, NodeLoad> loads) {
      return loads.values().stream().mapToLong(NodeLoad::actors).sum();
    }
  }

  MisplacedActors(MemberContext member, ActorPolicy actors, Placer placer) {
    this.member = member;
    this.actors = actors;
    this.placer = placer;
  }

  /**
   * Continues the pass, or begins the next one. The search advances each time the placer delivers a plan.
   *
   * @param then receives a plan whose moves are all confirmed. It has none if the pass has ended
   */
  void search(SortedMap<NodeId, NodeLoad> loads, Consumer<PlacementPlan> then) {
    Set<ActorId> movable = new HashSet<>(actors.movable());
    followHosts(loads);
    if (overload != null && overload.hadOtherActorsThan(loads)) {
      overload = null;
    }
    unconfirmed.removeIf(move -> !movable.contains(move.actor) || !move.target.equals(process(move.target.node())));
    remaining.retainAll(movable);
    if (made.size() >= MAX_REMEMBERED) {
      remaining.clear();
    } else if (remaining.isEmpty()) {
      remaining.addAll(movable);
    }
    Search search = new Search(loads, then);
    if (overload != null && !Collections.disjoint(timesShed.keySet(), movable)) {
      repeatSample(overload.sample, 0, search::nextBatch);
    } else {
      search.nextBatch();
    }
  }

  /** Forgets the earlier moves if a host has joined or left. */
  private void followHosts(SortedMap<NodeId, NodeLoad> loads) {
    boolean hasLostHost = hosts.removeIf(host -> !host.equals(process(host.node())));
    boolean hasNewHost = hosts.addAll(loads.keySet().stream().map(this::process).toList());
    if (hasLostHost || hasNewHost) {
      // A hash modulo the number of hosts also moves actors between the other hosts, and later back.
      made.clear();
      timesShed.clear();
      overload = null;
    }
  }

  /** An actor may have come back because the strategy has changed. It then keeps the whole sample, every time. */
  private void repeatSample(PlacementBatch sample, int count, Runnable then) {
    placer.begin(sample, plan -> {
      if (!plan.failed().isEmpty() || !plan.moves().values().stream().allMatch(member.self::equals)) {
        then.run();
      } else if (count < CONFIRMATIONS) {
        repeatSample(sample, count + 1, then);
      } else {
        // Also for the actors that are elsewhere now. They may next return just before this node is drained again.
        timesShed.clear();
        overload = null;
        then.run();
      }
    });
  }

  /** Records that an actor that the search found is being moved. */
  void moves(ActorId actor, NodeId target) {
    made.add(new Move(actor, process(target)));
  }

  /** Records that these actors are being moved because a sample showed an overload. */
  void sheds(Set<ActorId> moved, PlacementBatch sample, SortedMap<NodeId, NodeLoad> loads) {
    // Otherwise the next search would notice a change that came before these moves, and forget them.
    followHosts(loads);
    overload = new Overload(sample, loads);
    if (timesShed.size() >= MAX_REMEMBERED) {
      timesShed.clear();
    }
    moved.forEach(actor -> timesShed.merge(actor, 1, Integer::sum));
  }

  /** Records which actors the strategy keeps here. If they came back, the members agree about that. */
  void noteKept(PlacementPlan plan) {
    plan.moves().forEach((actor, node) -> {
      if (overload == null && node.equals(member.self)) {
        timesShed.remove(actor);
      }
    });
  }

  /**
   * Returns whether the actor was sent back after this move. Searches can collect such actors on two members, where
   * they would look like a permanent overload.
   */
  boolean isDisputed(ActorId actor, NodeId target) {
    return hasMoved(actor, target) || !mayShed(actor);
  }

  boolean mayShed(ActorId actor) {
    return timesShed.getOrDefault(actor, 0) < MAX_RETURNS;
  }

  private boolean hasMoved(ActorId actor, NodeId target) {
    return made.contains(new Move(actor, process(target)));
  }

  private ActorHost process(NodeId node) {
    return new ActorHost(node, member.process().view().incarnation(node));
  }

  /** One search, with the loads of one round. */
  private final class Search {
    private final SortedMap<NodeId, NodeLoad> loads;
    private final Consumer<PlacementPlan> then;

    Search(SortedMap<NodeId, NodeLoad> loads, Consumer<PlacementPlan> then) {
      this.loads = loads;
      this.then = then;
    }

    void nextBatch() {
      if (remaining.isEmpty()) {
        then.accept(PlacementPlan.none(PlacementBatch.EMPTY));
      } else {
        propose(remaining.stream().limit(MigrationQueue.BATCH).toList());
      }
    }

    private void propose(Collection<ActorId> about) {
      int tolerance = 1 + actors.table().count() / TOLERANCE_DIVISOR;
      ask(about, about.size() + tolerance, this::proposed);
    }

    private void proposed(PlacementPlan plan) {
      noteKept(plan);
      Map<ActorId, NodeId> moves = plan.moves();
      if (plan.declinesAny()) {
        // Declined actors stay, so ask again with a load that includes them.
        narrow(plan, moves.keySet(), () -> propose(moves.keySet()));
        return;
      }
      moves.entrySet().removeIf(move -> !isConsidered(move.getKey(), move.getValue()));
      narrow(plan, moves.keySet(), () -> confirm(moves, 1));
    }

    private boolean isConsidered(ActorId actor, NodeId target) {
      return !target.equals(member.self) && !hasMoved(actor, target)
          && !unconfirmed.contains(new Move(actor, process(target)));
    }

    /** The load lacks only the first actor. If the strategy keeps that one, it is asked again about the rest. */
    private void confirm(Map<ActorId, NodeId> proposal, int count) {
      ask(proposal.keySet(), 1, plan -> compare(proposal, plan, count));
    }

    private void compare(Map<ActorId, NodeId> proposal, PlacementPlan plan, int count) {
      Map<ActorId, NodeId> repeated = plan.moves();
      proposal.forEach((actor, target) -> {
        if (!target.equals(repeated.get(actor))) {
          repeated.remove(actor);
          if (plan.failure(actor).isEmpty()) {
            unconfirmed.add(new Move(actor, process(target)));
          }
        }
      });
      if (count >= CONFIRMATIONS && repeated.equals(proposal)) {
        then.accept(plan);
      } else {
        narrow(plan, repeated.keySet(), () -> confirm(repeated, count + 1));
      }
    }

    /** Asks again about some actors of a plan. The others are done for this pass. */
    private void narrow(PlacementPlan plan, Set<ActorId> kept, Runnable askAgain) {
      plan.batch().actors().stream().filter(actor -> !kept.contains(actor)).forEach(remaining::remove);
      if (kept.isEmpty()) {
        nextBatch();
      } else {
        askAgain.run();
      }
    }

    private void ask(Collection<ActorId> about, int fewerHere, Consumer<PlacementPlan> next) {
      ActorHost here = new ActorHost(member.self, member.process().incarnation());
      List<MigrationCandidate> candidates = about.stream().map(actor -> new MigrationCandidate(actor, here)).toList();
      placer.begin(new PlacementBatch(candidates, loads).withFewerAt(member.self, fewerHere), next);
    }
  }
}
