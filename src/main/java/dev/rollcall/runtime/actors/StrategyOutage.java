package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberClock;
import dev.rollcall.store.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/**
 * Limits the calls that tell a strategy that is unavailable from one that throws for particular actors. Asking about
 * each actor would flood a remote scheduler just when it is down. Not thread-safe.
 */
final class StrategyOutage {
  private static final int INNER_ACTORS = 4;
  private static final int FIRST_POLLS = 2;
  private static final int MAX_POLLS = 8;

  private final DoubleSupplier random;
  private final Backoff backoff;
  private final Deadline retry;

  /** The actors of the calls that have thrown since the current backoff began. */
  private final Set<ActorId> failed = new HashSet<>();

  StrategyOutage(MemberClock clock, Duration poll) {
    this.random = clock.random();
    this.backoff = new Backoff(poll.multipliedBy(FIRST_POLLS), poll.multipliedBy(MAX_POLLS), random);
    this.retry = clock.deadline();
  }

  /**
   * Returns a few actors of a call that threw; none if all have failed before and the backoff has not ended. Both ends
   * are included, because similar names sort together. The others vary, so that each actor gets its turn.
   */
  List<MigrationCandidate> toAskAlone(List<MigrationCandidate> candidates) {
    if (!retry.isAhead()) {
      failed.clear();
      retry.in(backoff.next());
    }
    if (!failed.addAll(candidates.stream().map(MigrationCandidate::actor).toList())) {
      return List.of();
    }
    int last = candidates.size() - 1;
    double offset = random.getAsDouble();
    IntStream inner = IntStream.range(0, INNER_ACTORS).map(i -> 1 + (int) ((i + offset) * (last - 1) / INNER_ACTORS));
    return IntStream.concat(IntStream.of(0, last), inner).distinct().mapToObj(candidates::get).toList();
  }

  /** Records that the strategy has answered. */
  void end() {
    failed.clear();
    backoff.reset();
    retry.off();
  }
}
