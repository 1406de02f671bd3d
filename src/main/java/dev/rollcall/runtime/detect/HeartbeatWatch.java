package dev.rollcall.runtime.detect;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.Targets;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.timing.WideWindow;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Chooses the nodes to monitor, and polls their heartbeats. Normally the window is {@link Targets#RING}. It is widened
 * temporarily
 * <ul>
 * <li>after a join, because after a power cycle no other process may monitor the dead nodes;
 * <li>when half of the window is dead, or a long run of dead nodes would take one failure timeout per window;
 * <li>when there is no quorum, because leaving nodes do not vote but fill the window, and so may hide dead nodes.
 * </ul>
 *
 * <p>If most nodes of a wide window send no heartbeats, it grows eightfold. Not thread-safe.
 *
 * <p>TLA+: {@code FindSilent}; in the specification a node may monitor every other node.
 */
public final class HeartbeatWatch {
  private static final int MAX_ALSO_WATCHED = 16;

  private final MemberContext member;
  private final Observer observer;
  private final PollReads reads;
  private final Deadline wideUntil;
  private final Deadline nextComparison;
  private final Duration recent;
  private final int deathsToWiden;
  private final Map<NodeId, Long> foundDead = new HashMap<>();
  private SortedSet<NodeId> doomed = Collections.emptySortedSet();
  private Set<NodeId> suspected = Set.of();
  private HeartbeatHistory history = HeartbeatHistory.NONE;
  private boolean anySilent;
  private Set<NodeId> onRing = Set.of();
  private long incarnation;
  private long polledNanos;
  private boolean widened;
  /**
   * The number of ring successors to monitor during extended monitoring. It excludes suspected nodes and nodes with
   * enough failure votes.
   */
  private int wideWindow = WideWindow.INITIAL;
  private Map<NodeId, Heartbeat> compared = Map.of();
  private Set<NodeId> alsoWatched = Set.of();

  public HeartbeatWatch(MemberContext member) {
    this.member = member;
    this.observer = new Observer(this::read, member.damage::found);
    this.reads = new PollReads(member);
    this.wideUntil = member.clock.deadline();
    this.nextComparison = member.clock.deadline();
    this.recent = member.config.failureTimeout().plus(member.settings.pollInterval().multipliedBy(2));
    // Extend monitoring early, while each dead node still has enough live monitors to vote it out.
    int successors = member.config.successors();
    this.deathsToWiden = Math.max(1, Math.min(successors / 2, successors - member.config.votes() + 1));
    nextComparison.now();
  }

  /**
   * Reads the monitored heartbeats, and returns the nodes that have timed out.
   *
   * @throws StoreUnavailableException if the process has joined and the store is unreachable
   */
  public Set<NodeId> poll() {
    if (!member.process().isRunning()) {
      forgetAccusations();
      return polled(process -> observer.poll(member.node, process));
    }
    ClockReading began = member.node.reading();
    try (Transaction transaction = member.node.begin()) {
      return poll(began, transaction.snapshot(), _ -> {});
    }
  }

  /**
   * Polls the heartbeats in a transaction shared with other tasks. The heartbeat history survives a failed poll:
   * monitoring counts as uninterrupted as long as this member renews its lease in time.
   *
   * @param began the clock reading from before the transaction began
   * @param more declares the reads of the other tasks
   */
  Set<NodeId> poll(ClockReading began, ReadView snapshot, Consumer<ReadSet> more) {
    polledNanos = began.nanos();
    return polled(reads.poll(snapshot, more, view -> {
      forgetAccusations();
      return observer.read(member.node, member.process(), began, view);
    }));
  }

  /** Returns the time since this member's latest poll began. */
  public Duration sincePoll() {
    return member.clock.since(polledNanos);
  }

  private void forgetAccusations() {
    doomed = Collections.emptySortedSet();
    suspected = Set.of();
  }

  /** Returns whether this member is temporarily monitoring more nodes than usual, which makes polls expensive. */
  boolean isWide() {
    return wideUntil.isAhead();
  }

  private Set<NodeId> polled(UnaryOperator<ProcessState> watching) {
    member.steps.observe(watching);
    Set<NodeId> silent = silent();
    if (member.process().isRunning()) {
      found(silent);
    }
    return silent;
  }

  /**
   * Returns the time from the start of the latest poll to the next poll. This is a poll interval, or less if a node
   * times out sooner. When the set of monitored nodes grows, the next call returns zero. Later calls do not, so that
   * failing polls cause no busy loop.
   */
  public Duration nextPoll(long beganNanos) {
    if (widened) {
      widened = false;
      return Duration.ZERO;
    }
    long interval = member.settings.pollInterval().toNanos();
    long now = member.clock.now();
    long untilSilent = Math.min(interval, member.process().history().nextSilentInNanos(now));
    return Duration.ofNanos(Math.min(interval, now - beganNanos + untilSilent));
  }

  /**
   * Returns the other nodes that had enough failure votes at the latest poll. Ring monitoring skips these nodes, so any
   * member with a quorum marks them as failed, even a member that did not vote.
   */
  public SortedSet<NodeId> doomed() {
    return doomed;
  }

  /** Returns the nodes against which this node had a valid suspicion at the latest poll. */
  public Set<NodeId> suspected() {
    return suspected;
  }

  /** Returns the nodes that are silent or suspected, and so should receive no work. */
  public Set<NodeId> maybeDead() {
    Set<NodeId> nodes = new TreeSet<>(silent());
    nodes.addAll(suspected);
    nodes.addAll(doomed);
    return nodes;
  }

  /** Records a suspicion that this node has written since the latest poll. */
  void suspects(NodeId target) {
    Set<NodeId> now = new TreeSet<>(suspected);
    now.add(target);
    suspected = now;
  }

  /**
   * Returns the nodes whose heartbeats have timed out. The empty case is optimized, because quorum checks call this
   * method for every node.
   */
  public Set<NodeId> silent() {
    HeartbeatHistory now = member.process().history();
    if (now != history) {
      history = now;
      anySilent = !now.silent().isEmpty();
    }
    return anySilent ? member.process().silent(member.node.reading()) : Set.of();
  }

  private SortedMap<NodeId, Heartbeat> read(NodeContext node, Registry registry) {
    if (Reads.isSmallCluster(member.process())) {
      // One range read caches the heartbeats for all the reads below.
      registry.heartbeats();
    }
    if (registry.hasSuspicions()) {
      Electorate accusers = registry.failureVotes(member.config.votes());
      doomed = new TreeSet<>(accusers.doomed());
      doomed.remove(member.self);
      suspected = accusers.suspectedBy(member.self);
    }
    if (member.process().incarnation() != incarnation) {
      incarnation = member.process().incarnation();
      onRing = Set.of();
      widen();
    }
    SortedMap<NodeId, Heartbeat> targets = Targets.RING.read(node, registry);
    Set<NodeId> gone = new TreeSet<>(onRing);
    gone.removeIf(target -> targets.containsKey(target)
        || !doomed.contains(target) && registry.readable(() -> registry.heartbeat(target).isPresent(), true));
    found(gone);
    onRing = Set.copyOf(targets.keySet());
    for (NodeId also : alsoWatched) {
      if (!targets.containsKey(also) && !doomed.contains(also) && !also.equals(member.self)) {
        registry.readable(() -> registry.heartbeat(also), Optional.<Heartbeat>empty())
            .ifPresent(beat -> targets.put(also, beat));
      }
    }
    if (isWide()) {
      targets.putAll(readWideWindow(registry));
    } else {
      wideWindow = WideWindow.INITIAL;
      compared = Map.of();
      nextComparison.now();
    }
    widened = false;
    return targets;
  }

  private Map<NodeId, Heartbeat> readWideWindow(Registry registry) {
    // Keep monitoring nodes that already have enough failure votes, because a vote becomes invalid if its voter dies.
    int settled = doomed.size() + suspected.size();
    Map<NodeId, Heartbeat> read = registry.successors(member.self, wideWindow + settled);
    if (nextComparison.isDue()) {
      if (read.size() >= wideWindow + settled && areMostUnchanged(read)) {
        wideWindow *= WideWindow.GROWTH;
        widen();
        read = registry.successors(member.self, wideWindow + settled);
      }
      compared = read;
      nextComparison.in(member.settings.heartbeatInterval().dividedBy(2));
    }
    return read;
  }

  /**
   * Returns whether over three quarters of the heartbeats are unchanged since the previous comparison. If the nodes
   * were alive, at least half of the heartbeats would have advanced.
   */
  private boolean areMostUnchanged(Map<NodeId, Heartbeat> read) {
    long still = read.entrySet().stream().filter(beat -> beat.getValue().equals(compared.get(beat.getKey()))).count();
    return still * 4 > read.size() * 3L;
  }

  /** Records node deaths detected by any member. After too many recent deaths, temporarily monitors more nodes. */
  private void found(Set<NodeId> dead) {
    long now = member.clock.now();
    boolean more = false;
    for (NodeId node : dead) {
      more |= foundDead.putIfAbsent(node, now) == null;
    }
    foundDead.values().removeIf(since -> Duration.ofNanos(now - since).compareTo(recent) > 0);
    if (more && foundDead.size() >= deathsToWiden) {
      widened = !wideUntil.isAhead();
      widen();
    }
  }

  /** Also monitors the given nodes, up to a limit, so that this member detects their crashes quickly. */
  public void watchAlso(Collection<NodeId> nodes) {
    alsoWatched = nodes.stream().sorted().limit(MAX_ALSO_WATCHED).collect(Collectors.toUnmodifiableSet());
  }

  /** Temporarily monitors the heartbeats of more nodes, starting with the next poll. */
  public void widen() {
    wideUntil.in(recent);
  }
}
