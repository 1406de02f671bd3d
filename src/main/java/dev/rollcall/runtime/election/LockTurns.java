package dev.rollcall.runtime.election;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.election.ElectionTurns.Ended;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
  private static final long HELD = -1;

  private final MemberContext member;
  private final ElectionTurns turns;
  private final Map<ActorId, Wait> waits = new HashMap<>();

  /**
   * @param since the latest term that does not count as waited for
   * @param vacant the term after which the lock was last seen vacant; {@link #HELD} if it was seen held
   * @param untilNanos until when this member leaves that vacancy to others
   */
  private record Wait(long since, long vacant, long untilNanos) {}

  LockTurns(MemberContext member, ElectionTurns turns) {
    this.member = member;
    this.turns = turns;
  }

  /** Records that another member holds the lock in this term. */
  void held(ActorId lock, long term) {
    Wait wait = waits.get(lock);
    long since = wait != null ? wait.since : turns.ended(lock).map(Ended::term).orElse(term - 1);
    waits.put(lock, new Wait(since, HELD, 0));
  }

  /** Returns how long to wait before reading the lock again, which is vacant after this term; zero to take it now. */
  Duration vacant(ActorId lock, long term) {
    Ended own = turns.ended(lock)
        .filter(ended -> member.clock.since(ended.atNanos()).compareTo(member.settings.electionSlot()) < 0)
        .orElse(null);
    Wait wait = waits.get(lock);
    long now = member.clock.now();
    if (wait == null || wait.vacant != term) {
      if (wait != null) {
        wait = new Wait(wait.since, term, now + patience(term, wait.since, own).toNanos());
      } else if (own != null) {
        wait = new Wait(own.term(), term, now + patience(term, own.term(), own).toNanos());
      } else {
        wait = new Wait(term, term, now);
      }
      waits.put(lock, wait);
    }
    return Duration.ofNanos(Math.max(0, wait.untilNanos - now));
  }

  private Duration patience(long term, long since, @Nullable Ended own) {
    long waited = Math.max(0, term - since);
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

  /** Ends the waits for these vacant locks with another read, because a whole term may have passed. */
  void readAgain(Predicate<ActorId> which) {
    long now = member.clock.now();
    waits.forEach((lock, wait) -> {
      if (wait.vacant != HELD && wait.untilNanos - now > 0 && which.test(lock)) {
        turns.add(lock, Duration.ZERO);
      }
    });
  }

  /** Forgets a lock for which this member no longer waits. */
  void remove(ActorId lock) {
    waits.remove(lock);
  }
}
