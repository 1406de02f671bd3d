package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.PossibleStates.Move;
import dev.rollcall.conformance.explore.StateTracker.Observation;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.StateHandle;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Searches for a counterexample that is shorter than a known one. Exploration takes one path to each state, but a fault
 * may depend on the path. This search takes all paths breadth first, each on a new system without snapshots. The number
 * of paths grows exponentially, so steps and time are limited. Used once, by one thread.
 */
final class ShortestPath {
  private static final long MOST_STEPS = 200_000;
  private static final Duration MOST_TIME = Duration.ofSeconds(20);

  private final StateTracker tracker;
  private final boolean mergesPaths;
  private final BooleanSupplier cancelled;
  private final Queue<Way> queue = new ArrayDeque<>();
  private final Set<Object> seen = new HashSet<>();
  private final long start = System.nanoTime();
  private long steps;
  private boolean isRepeatable = true;

  /** Set {@code mergesPaths} if systems with equal hidden state are known to behave the same. */
  ShortestPath(StateTracker tracker, boolean mergesPaths, BooleanSupplier cancelled) {
    this.tracker = tracker;
    this.mergesPaths = mergesPaths;
    this.cancelled = cancelled;
  }

  private record Way(StateHandle initial, List<Move> moves, PossibleStates end) {}

  /** Returns the same divergence, with a note that there may be a shorter one. */
  static Divergence notKnown(Divergence found, String why) {
    Diverged at = found.diverged();
    Mismatch noted = new Mismatch(at.kind(), at.details())
        .withNote("This counterexample is not known to be a shortest one: " + why + ".");
    return new Divergence(found.check(), found.trace(),
        new Diverged(at.step(), at.kind(), at.expected(), at.tried(), noted.details()));
  }

  /** Returns the number of steps of a counterexample, including one that was only tried. */
  static int length(Divergence found) {
    return found.diverged().step() + (found.diverged().tried().isPresent() ? 1 : 0);
  }

  /**
   * Returns a shortest counterexample, or the given one with a note that a shorter one may exist.
   *
   * @param length the length of the given counterexample, including refusals that rule out states
   */
  Divergence shorten(Divergence found, int length) {
    try {
      return search(found, length);
    } catch (UnreplayableTraceException e) {
      // The original counterexample is still valid.
      return notKnown(found, "the search for one failed, because " + e.getMessage());
    }
  }

  private Divergence search(Divergence found, int length) {
    for (StateHandle initial : tracker.initials()) {
      try (ExplorableSystem system = tracker.start(initial)) {
        Observation begun = tracker.begin(system, initial);
        if (begun.divergence().isEmpty()) {
          add(new Way(initial, List.of(), begun.next()), system);
        }
      }
    }
    for (Way way = queue.poll(); way != null && way.moves.size() + 1 < length; way = queue.poll()) {
      List<Move> moves;
      try (ExplorableSystem system = tracker.start(way.initial)) {
        moves = tracker.moves(system, way.end);
      }
      for (Move move : moves) {
        if (steps > MOST_STEPS || System.nanoTime() - start > MOST_TIME.toNanos() || cancelled.getAsBoolean()) {
          return notKnown(found, "the search for one reached its limit after all paths of up to " + way.moves.size()
              + " steps");
        }
        Optional<Divergence> shorter = extend(way, move);
        if (shorter.isPresent()) {
          Divergence best = shorter.get();
          return judged(
              found.check() == Check.LIVE_WALK ? new Divergence(Check.LIVE_WALK, best.trace(), best.diverged()) : best);
        }
      }
    }
    return judged(found);
  }

  private Divergence judged(Divergence best) {
    return isRepeatable ? best : notKnown(best, "the implementation does not always do the same on the same path");
  }

  private Optional<Divergence> extend(Way way, Move last) {
    List<Move> moves = new ArrayList<>(way.moves);
    moves.add(last);
    try (ExplorableSystem system = tracker.start(way.initial)) {
      Observation seenLast = tracker.begin(system, way.initial);
      PossibleStates before = seenLast.next();
      for (int i = 0; i < moves.size() && seenLast.divergence().isEmpty(); i++) {
        before = seenLast.next();
        if (i == way.moves.size() && !before.key().equals(way.end.key())) {
          isRepeatable = false;
        }
        if (!tracker.canTake(system, before, moves.get(i).step())) {
          isRepeatable = false;
          return Optional.empty();
        }
        steps++;
        seenLast = tracker.take(system, before, moves.get(i));
      }
      if (seenLast.divergence().isEmpty() && seenLast.next().length() > before.length()) {
        add(new Way(way.initial, moves, seenLast.next()), system);
      }
      return seenLast.divergence();
    }
  }

  private void add(Way way, ExplorableSystem system) {
    if (way.end.isInModel() && (!mergesPaths || seen.add(List.of(way.end.key(), system.hiddenState())))) {
      queue.add(way);
    }
  }
}
