package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberClock;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides, with few calls, whether the strategy is down or rejects only some actors. Asking about each actor would
 * flood a remote scheduler just when it is down. Not thread-safe.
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

  /** An actor for which the strategy has answered, and should do so again if it is available. */
  private Optional<MigrationCandidate> answered = Optional.empty();

  StrategyOutage(MemberClock clock, Duration poll) {
    this.random = clock.random();
    this.backoff = new Backoff(poll.multipliedBy(FIRST_POLLS), poll.multipliedBy(MAX_POLLS), random);
    this.retry = clock.deadline();
  }

  /**
   * Returns a few actors to ask about after a call threw. Its ends are among them, because similar names sort together.
   * During a backoff, there are no random ones, and none at all if all actors of the call have failed before.
   */
  List<MigrationCandidate> toAskAlone(List<MigrationCandidate> candidates) {
    boolean isInBackoff = retry.isAhead();
    if (!isInBackoff) {
      failed.clear();
      retry.in(backoff.next());
    }
    if (!failed.addAll(candidates.stream().map(MigrationCandidate::actor).toList())) {
      return List.of();
    }
    int last = candidates.size() - 1;
    IntStream inner = IntStream.range(0, isInBackoff ? 0 : INNER_ACTORS)
        .map(part -> 1 + (int) ((part + random.getAsDouble()) * (last - 1) / INNER_ACTORS));
    Stream<MigrationCandidate> ofCall = IntStream.concat(IntStream.of(0, last), inner).mapToObj(candidates::get);
    // That actor may be in this call too, coming from another host. Its result must then count.
    Optional<MigrationCandidate> known = answered.map(
        earlier -> candidates.stream().filter(each -> each.actor().equals(earlier.actor())).findAny().orElse(earlier));
    return Stream.concat(ofCall, known.stream()).distinct().toList();
  }

  /** Ends the outage, because the strategy has answered for this actor. */
  void end(MigrationCandidate candidate) {
    answered = Optional.of(candidate);
    failed.clear();
    backoff.reset();
    retry.off();
  }
}
