package dev.rollcall.runtime.actors;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.MembershipView;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.migration.DueActors;
import dev.rollcall.protocol.schema.Hosting;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives actors of this member to members that have fewer, so that a node that has joined gets its share. It begins once
 * no host has come or gone for two leases, because a rolling restart moves enough actors by itself; {@link HostChurn}
 * limits that wait. Then it moves few at a time. Actors that the application activated here stay, because they may be
 * locks. None moves while the listener has calls to catch up with: it could not end the work of the actor in time.
 *
 * <p>TLA+: {@code HandOverActors}.
 */
public final class BalanceTask extends MemberTask {
  /** The most actors that move at once. */
  private static final int MOST = 100;

  /**
   * The most nodes that are compared each time. In a larger cluster, they are other ones each time. All are compared
   * only if the strategy would move actors: it may see by chance few nodes of a zone, and so take the zone for an empty
   * one.
   */
  private static final int MOST_NODES = 64;

  /** A member has too many actors if the strategy would place this part of some of them elsewhere. */
  private static final int TOO_MANY = 5;

  /** The strategy is asked about this part of the actors of a member. */
  private static final int SAMPLE = 4;

  /** At most this part of the actors of a member moves at once. */
  private static final int PART = 16;

  /** Actors move this often in a lease. */
  private static final int ROUNDS = 10;

  private final Supplier<Set<NodeId>> maybeDead;
  private final boolean balances;
  private final ActorPolicy actors;
  private final PlacementCall placement;
  private final HostChurn churn;
  /** Whether some nodes of a large cluster were compared, and the next comparison is of all. */
  private boolean comparesAll;
  /** Whether the latest comparison left out a host that may soon accept actors again. */
  private boolean awaitsHost;
  private @Nullable Question question;
  /** The nodes that were sent their first actor, and have not been ready for more since. */
  private final Set<NodeId> tried = new HashSet<>();
  /** Until when this member waits for them. */
  private final Deadline triedUntil = clock.deadline();

  /**
   * What the strategy was asked: where it would place some actors of this member now.
   *
   * @param loads the nodes that may take them, as if this member did not have them
   */
  private record Question(List<MigrationCandidate> actors, SortedMap<NodeId, NodeLoad> loads) {}

  public BalanceTask(MemberContext member, ActorPolicy actors, Supplier<Set<NodeId>> maybeDead, boolean balances) {
    super(member);
    this.maybeDead = maybeDead;
    this.balances = balances;
    this.actors = actors;
    this.placement = new PlacementCall(member, actors.context());
    this.churn = new HostChurn(member);
  }

  @Override
  protected long run() {
    if (!balances || !member.isActive() || member.goal() instanceof Goal.Leave) {
      deadline.off();
      comparesAll = false;
      question = null;
      placement.forgetFailure();
      return Deadline.NEVER;
    }
    MembershipView view = member.process().view();
    if (!deadline.isSet() || (!churn.knows(view) && !actors.hasClaims())) {
      // A member without actors has none to hand over, and so need not read who has joined.
      churn.skipTo(view);
      beginAgainIn(pause());
    } else if (!churn.knows(view)) {
      churn.follow(view, this::pause).ifPresent(this::beginAgainIn);
    }
    if (!isBusy() && deadline.isDue()) {
      Question asked = question;
      question = null;
      if (!member.events.isIdle()) {
        deadline.in(member.config.leaseDuration().dividedBy(ROUNDS));
      } else if (asked == null) {
        ask();
      } else {
        answered(asked);
      }
    }
    return isBusy() ? Deadline.NEVER : deadline.left();
  }

  private void beginAgainIn(Duration time) {
    comparesAll = false;
    question = null;
    deadline.in(time);
  }

  private boolean isBusy() {
    return placement.isUnderWay() || actors.isMoving();
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    placement.complaint().ifPresent(found::add);
  }

  /** Differs between members, so that each sees what others have moved. */
  private Duration pause() {
    Duration lease = member.config.leaseDuration();
    return lease.multipliedBy(2).plus(clock.upTo(lease));
  }

  /** Returns the time until the next comparison, when there is nothing to move. */
  private Duration rest() {
    return awaitsHost ? member.config.leaseDuration() : pause().multipliedBy(2);
  }

  private void ask() {
    awaitsHost = false;
    int own = actors.table().count();
    ActorHost here = new ActorHost(member.self, member.process().incarnation());
    List<MigrationCandidate> some = movable(Math.min(MOST, (own + SAMPLE - 1) / SAMPLE)).stream()
        .map(actor -> new MigrationCandidate(actor, here)).toList();
    SortedMap<NodeId, NodeLoad> loads =
        some.isEmpty() ? new TreeMap<>()
            : comparesAll ? allLoads() : actors.directory().loads(nodes(), () -> awaitsHost = true, member.damage::found);
    tried.removeIf(node -> loads.containsKey(node) || triedUntil.isDue());
    if (!tried.isEmpty()) {
      deadline.in(member.config.leaseDuration().dividedBy(ROUNDS));
      return;
    }
    // A node that takes actors is left out if its data cannot be read. It must not look as if it took none.
    boolean isKnown = loads.containsKey(member.self) || member.node.hosting() != Hosting.ANY;
    if (!isKnown || loads.keySet().stream().allMatch(member.self::equals)) {
      placement.forgetFailure();
      churn.balanced();
      deadline.in(rest());
      return;
    }
    loads.computeIfPresent(member.self,
        (node, load) -> new NodeLoad(node, Math.max(0, load.actors() - some.size()), load.tags()));
    question = new Question(some, loads);
    placement.begin(some, loads);
  }

  /** Returns other actors each time, so that not always the same ones move. */
  private List<ActorId> movable(int most) {
    List<ActorId> movable = new ArrayList<>(actors.movable());
    Collections.rotate(movable, (int) (clock.random().getAsDouble() * movable.size()));
    return movable.subList(0, Math.min(most, movable.size()));
  }

  private SortedMap<NodeId, NodeLoad> allLoads() {
    SortedMap<NodeId, NodeLoad> loads = actors.directory().loads(member.damage::found);
    loads.keySet().removeAll(maybeDead.get());
    loads.keySet().removeIf(churn::isNew);
    return loads;
  }

  /** Returns this node, and some or all others. */
  private List<NodeId> nodes() {
    List<NodeId> others = new ArrayList<>(member.process().view().members());
    others.remove(member.self);
    others.removeAll(maybeDead.get());
    others.removeIf(churn::isNew);
    Collections.rotate(others, (int) (clock.random().getAsDouble() * others.size()));
    List<NodeId> some = new ArrayList<>(others.subList(0, Math.min(MOST_NODES, others.size())));
    some.add(member.self);
    return some;
  }

  /** Moves a single actor to a failing node that offers a trial, if the strategy has chosen one. */
  private boolean beginsTrial(Question asked, Map<ActorId, NodeId> moves) {
    Optional<Map.Entry<ActorId, NodeId>> trial = moves.entrySet().stream()
        .filter(move -> Objects.requireNonNull(asked.loads.get(move.getValue())).onTrial()).findFirst();
    trial.ifPresent(move -> {
      deadline.in(member.config.leaseDuration());
      actors.rebalance(Map.ofEntries(move), placement.limits());
    });
    return trial.isPresent();
  }

  /** Moves actors if the strategy would place too many elsewhere. */
  private void answered(Question asked) {
    Map<ActorId, NodeId> moves = DueActors.moves(asked.actors, asked.loads, placement.answer().orElse(Map.of()));
    moves.values().removeIf(member.self::equals);
    if (beginsTrial(asked, moves)) {
      return;
    }
    // A member of a large cluster seldom compares all nodes, so that the cluster as a whole does not read more.
    int parts = Math.max(1, member.process().view().size() / MOST_NODES);
    if (moves.isEmpty() || moves.size() * TOO_MANY < asked.actors.size()) {
      comparesAll = false;
      churn.balanced();
      deadline.in(rest());
      return;
    } else if (!comparesAll && member.process().view().size() > MOST_NODES + 1) {
      comparesAll = true;
      deadline.in(clock.upTo(pause().multipliedBy(parts)));
      return;
    }
    int most = Math.max(1, actors.table().count() / PART);
    Map<ActorId, NodeId> now = new TreeMap<>();
    moves.forEach((actor, node) -> {
      // A node with few actors may be unable to start any, so a round at most doubles their number.
      long load = Objects.requireNonNull(asked.loads.get(node)).actors();
      if (now.size() < most && (load > 0 ? Collections.frequency(now.values(), node) < load : tried.add(node))) {
        now.put(actor, node);
      }
    });
    triedUntil.in(pause());
    deadline.in(member.config.leaseDuration().multipliedBy(parts).dividedBy(ROUNDS));
    actors.rebalance(now, placement.limits());
  }
}
