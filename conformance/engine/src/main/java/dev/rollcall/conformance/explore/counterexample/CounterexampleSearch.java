package dev.rollcall.conformance.explore.counterexample;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.compare.PossibleStates;
import dev.rollcall.conformance.explore.compare.PossibleStates.Move;
import dev.rollcall.conformance.explore.compare.StateTracker;
import dev.rollcall.conformance.explore.compare.StateTracker.Observation;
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
public final class CounterexampleSearch {
  private static final long MAX_STEPS = 200_000;
  private static final Duration MAX_TIME = Duration.ofSeconds(20);

  private final StateTracker tracker;
  private final boolean mergesPaths;
  private final BooleanSupplier cancelled;
  private final Queue<MovePath> queue = new ArrayDeque<>();
  private final Set<Object> seen = new HashSet<>();
  private final long start = System.nanoTime();
  private long steps;
  private boolean isRepeatable = true;

  /**
   * If {@code mergesPaths} is set and several paths reach the same state, the search extends only one of them.
   * Instances with equal internal state must then behave identically.
   */
  public CounterexampleSearch(StateTracker tracker, boolean mergesPaths, BooleanSupplier cancelled) {
    this.tracker = tracker;
    this.mergesPaths = mergesPaths;
    this.cancelled = cancelled;
  }

  private record MovePath(StateHandle initial, List<Move> moves, PossibleStates end) {}

  /** Returns the same divergence, with a note that a shorter counterexample may exist. */
  public static Divergence markNotMinimal(Divergence found, String why) {
    Diverged at = found.diverged();
    Mismatch noted = new Mismatch(at.kind(), at.details())
        .withNote("This counterexample is not known to be a shortest one: " + why + ".");
    return new Divergence(found.check(), found.trace(),
        new Diverged(at.step(), at.kind(), at.expected(), at.tried(), noted.details()));
  }

  /**
   * Returns a shortest counterexample. If the search cannot finish, returns the original with a note that a shorter one
   * may exist.
   *
   * @param length the original's length. A refused step counts if it ruled out any possible spec states
   */
  public Divergence shorten(Divergence found, int length) {
    try {
      return search(found, length);
    } catch (UnreplayableTraceException e) {
      // The search for a shorter counterexample failed, but the original one is still valid.
      return markNotMinimal(found, "the search for one failed, because " + e.getMessage());
    }
  }

  private Divergence search(Divergence found, int length) {
    for (StateHandle initial : tracker.initials()) {
      try (ExplorableSystem system = tracker.start(initial)) {
        Observation begun = tracker.begin(system, initial);
        if (begun.divergence().isEmpty()) {
          add(new MovePath(initial, List.of(), begun.next()), system);
        }
      }
    }
    for (MovePath path = queue.poll(); path != null && path.moves.size() + 1 < length; path = queue.poll()) {
      List<Move> moves;
      try (ExplorableSystem system = tracker.start(path.initial)) {
        moves = tracker.moves(system, path.end);
      }
      for (Move move : moves) {
        if (steps > MAX_STEPS || System.nanoTime() - start > MAX_TIME.toNanos() || cancelled.getAsBoolean()) {
          return markNotMinimal(found, "the search for one reached its limit after all paths of up to "
              + count(path.moves.size(), "step"));
        }
        Optional<Divergence> shorter = extend(path, move);
        if (shorter.isPresent()) {
          Divergence best = shorter.get();
          return markIfUnrepeatable(
              found.check() == Check.LIVE_WALK ? new Divergence(Check.LIVE_WALK, best.trace(), best.diverged()) : best);
        }
      }
    }
    return markIfUnrepeatable(found);
  }

  private Divergence markIfUnrepeatable(Divergence best) {
    return isRepeatable ? best
        : markNotMinimal(best, "the implementation does not always behave the same way on the same path");
  }

  private Optional<Divergence> extend(MovePath path, Move last) {
    List<Move> moves = new ArrayList<>(path.moves);
    moves.add(last);
    try (ExplorableSystem system = tracker.start(path.initial)) {
      Observation seenLast = tracker.begin(system, path.initial);
      PossibleStates before = seenLast.next();
      for (int i = 0; i < moves.size() && seenLast.divergence().isEmpty(); i++) {
        before = seenLast.next();
        if (i == path.moves.size() && !before.key().equals(path.end.key())) {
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
        add(new MovePath(path.initial, moves, seenLast.next()), system);
      }
      return seenLast.divergence();
    }
  }

  private void add(MovePath path, ExplorableSystem system) {
    if (path.end.isInModel() && (!mergesPaths || seen.add(List.of(path.end.key(), system.hiddenState())))) {
      queue.add(path);
    }
  }
}
