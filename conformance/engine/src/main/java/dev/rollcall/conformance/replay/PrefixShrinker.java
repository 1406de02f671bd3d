package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Shortens a trace that ends in a divergence by removing loops. A loop consists of the steps between two visits to the
 * same spec state. A loop may cause the failure, so it is removed only if a replay without it fails in the same way.
 * The result is still a behaviour of the spec, but not always the shortest one. Thread-safe if the replayer is.
 */
public final class PrefixShrinker {
  private final Replayer replayer;
  private final int maxReplays;

  /** Creates a shrinker that tries to remove at most {@code maxReplays} loops. */
  public PrefixShrinker(Replayer replayer, int maxReplays) {
    this.replayer = replayer;
    this.maxReplays = maxReplays;
  }

  /**
   * A trace prefix that diverges at its last state.
   *
   * @param trace ends with the state that the implementation failed to reach, or in which a disabled step was tried
   * @param diverged the divergence, with step numbers relative to this prefix
   */
  public record Failure(Trace trace, Diverged diverged) {}

  /** Returns the shortest prefix found that fails the same way; at worst the given trace up to its failure. */
  public Failure shrink(Trace trace, Diverged diverged) {
    Failure best = new Failure(trace.prefix(diverged.step()), diverged);
    Iterator<Loop> loops = loops(best.trace()).iterator();
    for (int replays = 0; replays < maxReplays && loops.hasNext(); replays++) {
      Trace candidate = without(best.trace(), loops.next());
      ReplayResult result;
      try {
        result = replayer.replay(candidate.stream("a shortened trace"), new ActionCoverage());
      } catch (OtherResultException e) {
        continue; // The system's choice depends on the loop.
      }
      if (result instanceof Diverged again && again.resembles(diverged)) {
        best = new Failure(candidate.prefix(again.step()), again);
        loops = loops(best.trace()).iterator();
      }
    }
    return best;
  }

  /** The indices of two equal states. Removing the loop drops the states in {@code (from, to]}. */
  private record Loop(int from, int to) {}

  /**
   * Returns the loops, longest first. When a state recurs, loops start only at its first visit and its previous visit.
   */
  private static List<Loop> loops(Trace trace) {
    Map<Map<String, Value>, int[]> seen = new HashMap<>();
    List<Loop> loops = new ArrayList<>();
    // Skip loops that end in the last state: removing one leaves a prefix that is known to pass.
    for (TraceState state : trace.states().subList(0, trace.steps())) {
      int index = state.index();
      int[] before = seen.putIfAbsent(state.vars(), new int[] {index, index});
      if (before != null) {
        loops.add(new Loop(before[0], index));
        if (before[1] != before[0]) {
          loops.add(new Loop(before[1], index));
        }
        before[1] = index;
      }
    }
    loops.sort(Comparator.comparingInt(loop -> loop.from() - loop.to()));
    return loops;
  }

  private static Trace without(Trace trace, Loop loop) {
    List<TraceState> kept = new ArrayList<>();
    for (TraceState state : trace.states()) {
      if (state.index() <= loop.from() || state.index() > loop.to()) {
        kept.add(state.at(kept.size()));
      }
    }
    return new Trace(trace.header(), kept);
  }
}
