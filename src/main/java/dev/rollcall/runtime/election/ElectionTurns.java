package dev.rollcall.runtime.election;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/** When this member reads which election next, to lead it if no member does. Not thread-safe. */
final class ElectionTurns {
  /** How many candidates wait in strict order. The others wait for a random time. */
  static final int IN_ORDER = 16;
  /** How many candidates take their turns in a slot. */
  private static final int IN_SLOT = 4;

  private final MemberContext member;
  private final Predicate<ActorId> isLock;
  /** The oldest first. */
  private final Map<ActorId, Ended> ended = new LinkedHashMap<>();
  private final Map<ActorId, Turn> turns = new HashMap<>();
  /** Contains replaced turns, too. */
  private final PriorityQueue<Turn> queue = new PriorityQueue<>((a, b) -> Long.signum(a.atNanos - b.atNanos));

  private record Turn(ActorId election, long atNanos) {}

  /**
   * A term that this member has given up.
   *
   * @param inRow how many terms it has led without another leader between them
   * @param beginsSlot whether it is the first of these to end in its slot of time
   */
  record Ended(long term, long atNanos, long inRow, boolean beginsSlot) {}

  ElectionTurns(MemberContext member, Predicate<ActorId> isLock) {
    this.member = member;
    this.isLock = isLock;
  }

  /** Takes the place of an earlier turn. */
  void add(ActorId election, Duration wait) {
    Turn turn = new Turn(election, member.clock.now() + wait.toNanos());
    turns.put(election, turn);
    queue.add(turn);
  }

  /**
   * Adds the first turn of a candidacy. Others may begin to campaign at the same time, and all but the first would try
   * in vain. Each election has an order of its own, so that its leaders are spread over the members. A member that has
   * just led comes after all others.
   */
  void addFirst(ActorId election) {
    Duration wait = waitFor(election, Integer.MIN_VALUE, member.self);
    Ended own = ended.get(election);
    if (own != null) {
      Duration last = waitFor(election, order(election, member.self) + 1, member.self)
          .minus(member.clock.since(own.atNanos));
      wait = last.compareTo(wait) > 0 ? last : wait;
    }
    add(election, wait);
  }

  /**
   * Adds a turn after those of the candidates before this one. The order is a ring that begins after the former leader,
   * so each candidate leads once before any leads twice.
   *
   * @param former the earlier leader, which takes no turn
   */
  void addInOrder(ActorId election, NodeId former) {
    addInOrder(election, former, Duration.ZERO);
  }

  /** @param passed how long ago the turns began */
  void addInOrder(ActorId election, NodeId former, Duration passed) {
    add(election, waitFor(election, order(election, former), former).minus(passed));
  }

  /** @param first where on the ring the order begins */
  private Duration waitFor(ActorId election, int first, NodeId without) {
    if (isLock.test(election)) {
      // Its wait depends on the term, which has to be read first.
      return Duration.ZERO;
    }
    int own = order(election, member.self) - first;
    long before = member.process().view().members().stream()
        .filter(other -> !other.equals(without) && Integer.compareUnsigned(order(election, other) - first, own) < 0)
        .count();
    double turn = before < IN_ORDER ? before : IN_ORDER * (1 + member.clock.random().getAsDouble());
    return Duration.ofNanos((long) (step().toNanos() * turn));
  }

  /** Returns the time between the turns of two candidates. */
  Duration step() {
    return member.settings.electionSlot().dividedBy(IN_SLOT);
  }

  /** Records that this member has given up a term. */
  void termEnded(ActorId election, long term) {
    long now = member.clock.now();
    Ended before = ended.remove(election);
    long slot = Math.max(1, member.settings.electionSlot().toNanos());
    ended.put(election, before == null || before.term + 1 != term ? new Ended(term, now, 1, true)
        : new Ended(term, now, before.inRow + 1, before.atNanos / slot != now / slot));
  }

  /** Returns the term that this member has given up lately. */
  Optional<Ended> ended(ActorId election) {
    return Optional.ofNullable(ended.get(election));
  }

  /** Forgets the terms after which all other candidates have had their turns. */
  void forgetOldTerms() {
    Iterator<Ended> oldest = ended.values().iterator();
    while (oldest.hasNext()
        && member.clock.since(oldest.next().atNanos).compareTo(step().multipliedBy(2L * IN_ORDER)) > 0) {
      oldest.remove();
    }
  }

  static int order(ActorId election, NodeId node) {
    // Ids often differ in their last character only, so their hashes must be mixed well.
    int hash = 31 * election.value().hashCode() + node.value().hashCode();
    hash = (hash ^ hash >>> 16) * 0x7FEB352D;
    hash = (hash ^ hash >>> 15) * 0x846CA68B;
    return hash ^ hash >>> 16;
  }

  void remove(ActorId election) {
    turns.remove(election);
  }

  void clear() {
    turns.clear();
    queue.clear();
  }

  /** Removes and returns the elections whose turn it is. */
  List<ActorId> takeDue(int most) {
    List<ActorId> due = new ArrayList<>();
    while (due.size() < most && left() == 0) {
      Turn turn = queue.remove();
      if (turns.remove(turn.election, turn)) {
        due.add(turn.election);
      }
    }
    return due;
  }

  /** Returns the nanoseconds until the next turn. */
  long left() {
    Turn next = queue.peek();
    return next == null ? Deadline.NEVER : Math.max(0, next.atNanos - member.clock.now());
  }
}
