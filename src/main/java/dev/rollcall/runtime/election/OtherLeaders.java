package dev.rollcall.runtime.election;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.detect.HeartbeatWatch;
import dev.rollcall.runtime.dispatch.ReliableExecutor;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberClock;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Follows the other processes that lead elections in which this member campaigns, as last read. When one may no longer
 * lead, its elections get a turn. Only the member's driver uses it.
 */
final class OtherLeaders {
  private static final int CHECKS_IN_SLOT = 4;

  private final MemberContext member;
  private final HeartbeatWatch heartbeats;
  private final ReliableExecutor reads;
  private final NodeContext node;
  private final ElectionTurns turns;
  private final Consumer<Runnable> toDriver;
  /** The leaders about which a worker is asking the store. */
  private final Set<ActorHost> asked = new HashSet<>();
  /** The nodes that this member suspects, and whose elections have got a turn since. */
  private final Set<NodeId> challenged = new HashSet<>();
  /** Their elections, until each has its turn. */
  private final Set<ActorId> free = new HashSet<>();
  private final Map<ActorHost, Leader> leaders = new HashMap<>();
  private MembershipView view = MembershipView.NONE;
  /** The number of the latest view that lacked an earlier member. */
  private long departure;

  private static final class Leader {
    private final Set<ActorId> elections = new HashSet<>();
    private final Deadline check;
    /** Since when it seems to be gone. */
    private final Deadline suspected;
    private long viewNumber;

    Leader(MemberClock clock) {
      this.check = clock.deadline();
      this.suspected = clock.deadline();
    }
  }

  /** @param toDriver has the driver run what a worker has found out */
  OtherLeaders(MemberContext member, NodeContext node, ElectionTurns turns, Consumer<Runnable> toDriver,
      HeartbeatWatch heartbeats, ReliableExecutor reads) {
    this.member = member;
    this.heartbeats = heartbeats;
    this.reads = reads;
    this.node = node;
    this.turns = turns;
    this.toDriver = toDriver;
  }

  /** @param viewNumber the number of the view when the leader was read */
  void follow(ActorId election, ActorHost host, long viewNumber) {
    if (viewNumber < departure) {
      // The departure was reported before this member knew whom to follow.
      turns.addInOrder(election, host.node());
      return;
    }
    forget(election);
    Leader leader = leaders.computeIfAbsent(host, found -> new Leader(member.clock));
    leader.viewNumber = Math.max(leader.viewNumber, viewNumber);
    leader.elections.add(election);
  }

  /** Has the member read the heartbeats of those that it follows now. */
  void watchHeartbeats() {
    leaders.values().removeIf(leader -> leader.elections.isEmpty());
    heartbeats.watchAlso(leaders.keySet().stream().map(ActorHost::node).toList());
  }

  void forget(ActorId election) {
    free.remove(election);
    leaders.values().forEach(leader -> leader.elections.remove(election));
  }

  void clear() {
    leaders.clear();
    free.clear();
    view = MembershipView.NONE;
    departure = 0;
    watchHeartbeats();
  }

  /** Gives these elections a turn, instead of following their leaders. */
  void readAgain(Predicate<ActorId> which) {
    leaders.forEach((host, leader) -> leader.elections.removeIf(election -> {
      boolean isDue = which.test(election);
      if (isDue) {
        turns.addInOrder(election, host.node());
      }
      return isDue;
    }));
  }

  /**
   * Has the store say whether leaders are gone that seem to be.
   *
   * @return after how many nanoseconds to check again
   */
  long check() {
    noticeDepartures();
    challengeSuspected();
    Set<NodeId> maybeDead = heartbeats.maybeDead();
    long next = Deadline.NEVER;
    for (Map.Entry<ActorHost, Leader> entry : leaders.entrySet()) {
      Leader leader = entry.getValue();
      if (leader.elections.isEmpty() || !isGone(entry.getKey(), leader) && !maybeDead.contains(entry.getKey().node())) {
        leader.suspected.off();
        leader.check.off();
        continue;
      }
      if (!leader.suspected.isSet()) {
        leader.suspected.in(member.settings.pollInterval().multipliedBy(2));
        leader.check.now();
      }
      if (asked.contains(entry.getKey())) {
        continue;
      }
      if (leader.check.isDue()) {
        // All whose votes are needed find it silent within a poll interval. Later it is not urgent any more.
        leader.check.in(leader.suspected.isDue()
            ? member.settings.pollInterval() : member.settings.electionSlot().dividedBy(CHECKS_IN_SLOT));
        asked.add(entry.getKey());
        reads.add(() -> ask(entry.getKey()));
      }
      next = Math.min(next, leader.check.left());
    }
    return next;
  }

  /** If its own vote is enough, the member knows that the elections are free, and need not read them first. */
  private void challengeSuspected() {
    Set<NodeId> suspected = member.config.votes() == 1 ? heartbeats.suspected() : Set.of();
    challenged.retainAll(suspected);
    leaders.forEach((host, leader) -> {
      if (suspected.contains(host.node()) && !leader.elections.isEmpty() && challenged.add(host.node())) {
        free.addAll(leader.elections);
        leader.elections.forEach(election -> turns.addInOrder(election, host.node(), heartbeats.sincePoll()));
        leader.elections.clear();
      }
    });
  }

  /** Returns whether the election may be tried without reading it; true only once. */
  boolean takeFree(ActorId election) {
    return free.remove(election);
  }

  /**
   * Reads all leaders again when a member is gone. It may have taken an election while the leader was silent, which no
   * watch reports, and that leader may be back.
   */
  private void noticeDepartures() {
    MembershipView before = view;
    view = member.process().view();
    if (view.isNewerThan(before) && !(before.membersWithout(view).isEmpty() && view.restartedSince(before).isEmpty())) {
      departure = view.number();
      readAgain(election -> true);
    }
  }

  private boolean isGone(ActorHost host, Leader leader) {
    return view.number() >= leader.viewNumber && view.incarnation(host.node()) != host.incarnation();
  }

  /** Called by a worker. */
  private void ask(ActorHost host) {
    try (Transaction transaction = node.begin()) {
      Registry registry = new Registry(transaction.snapshot(), node.keys(), member.damage::found);
      transaction.prefetch(wanted -> {
        wanted.key(node.keys().node(host.node()));
        Reads.accusers(wanted, node.keys(), member.steps.shown());
      });
      if (TakeDueActor.isFree(node, registry, host)) {
        toDriver.accept(() -> Optional.ofNullable(leaders.remove(host))
            .ifPresent(gone -> gone.elections.forEach(election -> turns.addInOrder(election, host.node()))));
      }
    } catch (StoreUnavailableException e) {
      member.log.debug("store unavailable {}", member.logId(), e);
    } finally {
      toDriver.accept(() -> asked.remove(host));
    }
  }
}
