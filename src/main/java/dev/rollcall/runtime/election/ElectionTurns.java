package dev.rollcall.runtime.election;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/** When this member reads which election next, to lead it if no member does. Not thread-safe. */
final class ElectionTurns {
  /** How many candidates wait in strict order. The others wait for a random time. */
  private static final int IN_ORDER = 16;
  /** How many candidates take their turns in a slot. */
  private static final int IN_SLOT = 4;

  private final MemberContext member;
  private final Map<ActorId, Turn> turns = new HashMap<>();
  /** Contains replaced turns, too. */
  private final PriorityQueue<Turn> queue = new PriorityQueue<>((a, b) -> Long.signum(a.atNanos - b.atNanos));

  private record Turn(ActorId election, long atNanos) {}

  ElectionTurns(MemberContext member) {
    this.member = member;
  }

  /** Takes the place of an earlier turn. */
  void add(ActorId election, Duration wait) {
    Turn turn = new Turn(election, member.clock.now() + wait.toNanos());
    turns.put(election, turn);
    queue.add(turn);
  }

  /**
   * Adds a turn after those of the candidates before this one. All but the first would try in vain. Each election has
   * an order of its own, so that its leaders are spread over the members.
   *
   * @param former the earlier leader, which takes no turn
   */
  void addInOrder(ActorId election, NodeId former) {
    int own = order(election, member.self);
    int before = 0;
    for (NodeId other : member.process().view().members()) {
      before += !other.equals(former) && !other.equals(member.self) && order(election, other) < own ? 1 : 0;
    }
    double turn = before < IN_ORDER
        ? before : IN_ORDER * (1 + member.clock.random().getAsDouble());
    add(election, Duration.ofNanos((long) (member.settings.electionSlot().toNanos() * turn / IN_SLOT)));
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
