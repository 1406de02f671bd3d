package dev.rollcall.runtime.election;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.core.MemberContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * How long this member leaves a vacant lock to others. The store does not say who waits, and terms may be too short to
 * see their leaders. But the term says how many holders this member has waited for, and the more there were, the sooner
 * it tries. So members are served in about the order of their arrival, and members that do not contend cost no time.
 * Only fairness depends on these times. Not thread-safe.
 */
final class LockTurns {
  /** Before each such term a member waits a step longer, for members with a slower link to the store. */
  private static final int OPEN_TERM = 8;
  /** Before each such term it waits for a whole round of {@link ElectionTurns}, which earlier releases follow. */
  private static final int WIDE_OPEN_TERM = 128;
  /** After so many terms in a row, a member leaves the lock to others only once in a slot. */
  private static final int ALONE_AFTER = 4;

  private final MemberContext member;
  private final ElectionTurns turns;
  private final Map<ActorId, Wait> waits = new HashMap<>();

  /**
   * @param since the latest term that does not count as waited for
   * @param yielded the vacant term for which this member has let others go first; -1 if there is none
   */
  private record Wait(long since, long yielded) {}

  LockTurns(MemberContext member, ElectionTurns turns) {
    this.member = member;
    this.turns = turns;
  }

  /** Records that another member holds the lock in this term. */
  void held(ActorId lock, long term) {
    waits.putIfAbsent(lock, new Wait(turns.ended(lock).map(ElectionTurns.Ended::term).orElse(term - 1), -1));
  }

  /** Returns how long to wait before reading the lock again, which is vacant after this term; zero to take it now. */
  Duration vacant(ActorId lock, long term) {
    ElectionTurns.Ended own = turns.ended(lock).orElse(null);
    Wait wait = waits.get(lock);
    if (wait == null && own != null && member.clock.since(own.atNanos()).compareTo(member.settings.electionSlot()) < 0) {
      wait = new Wait(own.term(), -1);
    }
    if (wait == null || wait.yielded == term) {
      return Duration.ZERO;
    }
    waits.put(lock, new Wait(wait.since, term));
    long waited = Math.max(0, term - wait.since);
    int others = member.process().view().size() - 1;
    if (waited >= others) {
      return Duration.ZERO;
    }
    if (term % WIDE_OPEN_TERM == 0) {
      return turns.step().multipliedBy(Math.min(others, ElectionTurns.IN_ORDER) + 1L);
    }
    if (own != null && own.term() == term && own.inRow() >= ALONE_AFTER && !own.beginsSlot()) {
      return Duration.ZERO;
    }
    return turns.step().dividedBy(waited + 1).plus(term % OPEN_TERM == 0 ? turns.step() : Duration.ZERO);
  }

  /** Forgets a lock for which this member no longer waits. */
  void remove(ActorId lock) {
    waits.remove(lock);
  }
}
