package dev.rollcall.runtime.detect;

import dev.rollcall.Electorate;
import dev.rollcall.MemberSettings;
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
 * Polls the heartbeats of other nodes, and chooses which. Normally these are the ones of {@link Targets#RING}. The
 * process watches many more nodes for a while in three cases:
 *
 * <ul>
 *   <li>after it joined, because after a power cycle no other process may watch them,
 *   <li>after it found half of the ring's window dead, because a longer run of dead nodes would otherwise be found one
 *       window at a time, each after another failure timeout,
 *   <li>after it found that it has no quorum, because leaving nodes may hide dead nodes from it: they do not vote, but
 *       take places in the window.
 * </ul>
 *
 * <p>If most of these nodes send no heartbeats, it soon watches eight times as many. Not thread-safe.
 *
 * <p>TLA+: {@code FindSilent}; in the spec a node may watch every other node.
 */
public final class HeartbeatWatch {
  private static final int MOST_ALSO_WATCHED = 16;

  private final MemberContext member;
  private final Observer observer;
  private final PollReads reads;
  private final Deadline narrows;
  private final Deadline compares;
  private final Duration recent;
  private final int tooMany;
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
   * How many nodes after its own to watch when it watches many. Nodes that are doomed or that it suspects do not count.
   */
  private int many = MemberSettings.MANY_WATCHED;
  private Map<NodeId, Heartbeat> compared = Map.of();
  private Set<NodeId> alsoWatched = Set.of();

  public HeartbeatWatch(MemberContext member) {
    this.member = member;
    this.observer = new Observer(this::read, member.damage::found);
    this.reads = new PollReads(member);
    this.narrows = member.clock.deadline();
    this.compares = member.clock.deadline();
    this.recent = member.config.failureTimeout().plus(member.settings.pollInterval().multipliedBy(2));
    // Low enough that each dead node is watched by as many living nodes as votes are needed, on a normal or a wide
    // window.
    int successors = member.config.successors();
    this.tooMany = Math.max(1, Math.min(successors / 2, successors - member.config.votes() + 1));
    compares.now();
  }

  /**
   * Reads the watched heartbeats; returns the nodes that have been silent for their timeout.
   *
   * @throws StoreUnavailableException if the process has joined, and the store cannot be reached
   */
  public Set<NodeId> poll() {
    if (!member.process().isRunning()) {
      forgetAccusations();
      return polled(process -> observer.poll(member.node, process));
    }
    ClockReading began = member.node.reading();
    try (Transaction transaction = member.node.begin()) {
      return poll(began, transaction.snapshot(), any -> {});
    }
  }

  /**
   * The same in a transaction that others read in, too. If it fails, the watch is as it was before: a member need not
   * poll to watch continuously, as long as it renews its lease in time.
   *
   * @param began the clocks before the transaction began
   * @param more declares the reads of the others
   */
  Set<NodeId> poll(ClockReading began, ReadView snapshot, Consumer<ReadSet> more) {
    polledNanos = began.nanos();
    return polled(reads.poll(snapshot, more, view -> {
      forgetAccusations();
      return observer.read(member.node, member.process(), began, view);
    }));
  }

  /** Returns the time since the latest poll of a member began. */
  public Duration sincePoll() {
    return member.clock.since(polledNanos);
  }

  private void forgetAccusations() {
    doomed = Collections.emptySortedSet();
    suspected = Set.of();
  }

  /** Returns whether it watches many nodes. Such polls are expensive. */
  boolean isWide() {
    return narrows.isAhead();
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
   * Returns when to poll again, counted from the beginning of the latest poll: after a poll interval, or as soon as
   * another node can be found silent. At once if the window has become wider, but only once for each time, because
   * failing polls would otherwise follow each other without a pause.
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
   * Returns the other nodes that the latest poll found doomed. Members no longer watch them on the ring, so every
   * member with a quorum fails them, whether it voted or not.
   */
  public SortedSet<NodeId> doomed() {
    return doomed;
  }

  /** Returns the nodes that this node suspects, as far as its suspicion counted at the latest poll. */
  public Set<NodeId> suspected() {
    return suspected;
  }

  /** Returns the nodes that should be given nothing, because they may be dead. */
  public Set<NodeId> maybeDead() {
    Set<NodeId> nodes = new TreeSet<>(silent());
    nodes.addAll(suspected);
    nodes.addAll(doomed);
    return nodes;
  }

  /** Records a suspicion of this node that the latest poll could not see. */
  void suspects(NodeId target) {
    Set<NodeId> now = new TreeSet<>(suspected);
    now.add(target);
    suspected = now;
  }

  /**
   * Returns the nodes that this process calls silent now. Fast if there are none, because a quorum check calls this for
   * each node.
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
      // One range read serves all that follow.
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
      targets.putAll(readMany(registry));
    } else {
      many = MemberSettings.MANY_WATCHED;
      compared = Map.of();
      compares.now();
    }
    widened = false;
    return targets;
  }

  private Map<NodeId, Heartbeat> readMany(Registry registry) {
    // Doomed nodes count too, because they may lose that state when the nodes that voted die.
    int settled = doomed.size() + suspected.size();
    Map<NodeId, Heartbeat> read = registry.successors(member.self, many + settled);
    if (compares.isDue()) {
      if (read.size() >= many + settled && doMostStandStill(read)) {
        many *= MemberSettings.WATCHED_GROWTH;
        widen();
        read = registry.successors(member.self, many + settled);
      }
      compared = read;
      compares.in(member.settings.heartbeatInterval().dividedBy(2));
    }
    return read;
  }

  /**
   * Returns whether at most one in four nodes has sent a heartbeat since the last comparison. Of living nodes, at least
   * half have.
   */
  private boolean doMostStandStill(Map<NodeId, Heartbeat> read) {
    long still = read.entrySet().stream().filter(beat -> beat.getValue().equals(compared.get(beat.getKey()))).count();
    return still * 4 > read.size() * 3L;
  }

  /** Watches many nodes for a while if too many have died recently, whether this process or others found that. */
  private void found(Set<NodeId> dead) {
    long now = member.clock.now();
    boolean more = false;
    for (NodeId node : dead) {
      more |= foundDead.putIfAbsent(node, now) == null;
    }
    foundDead.values().removeIf(since -> Duration.ofNanos(now - since).compareTo(recent) > 0);
    if (more && foundDead.size() >= tooMany) {
      widened = !narrows.isAhead();
      widen();
    }
  }

  /** Watches some of these nodes as well, because this member wants to know soon when one is gone. */
  public void watchAlso(Collection<NodeId> nodes) {
    alsoWatched = nodes.stream().sorted().limit(MOST_ALSO_WATCHED).collect(Collectors.toUnmodifiableSet());
  }

  /** Watches many nodes for a while, from the next poll on. */
  public void widen() {
    narrows.in(recent);
  }
}
