package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Computes the digest of a spec's state graph while TLC explores it. Use a new instance for each run. */
public final class SpecDigest implements TransitionListener {
  private final Queue<Sum> sums = new ConcurrentLinkedQueue<>();
  @SuppressWarnings("ThreadLocalUsage") // One sum per thread and run.
  private final ThreadLocal<Sum> threadSum = ThreadLocal.withInitial(this::newSum);
  private volatile SpecInfo spec = SpecInfo.NONE;

  /** The partial digest of the transitions that one TLC worker has found. */
  private static final class Sum {
    final CanonicalHash hash;
    final Set<GraphDigest> ofState = new HashSet<>();
    final Map<String, Long> duplicates = new HashMap<>();
    GraphDigest digest = GraphDigest.EMPTY;

    Sum(CanonicalHash hash) {
      this.hash = hash;
    }

    void add(StateHandle state, List<Transition> transitions) {
      hash.state(state.values());
      long high = hash.high();
      long low = hash.low();
      int permutation = hash.permutation();
      ofState.clear();
      for (Transition transition : transitions) {
        long[] step = hash.step(transition.label().action(), transition.label().params());
        hash.state(transition.to().values());
        GraphDigest one = hash.transition(high, low, step, permutation, hash.high(), hash.low());
        // TLC reports the same transition twice if both sides of a disjunction allow it. It does not count a
        // transition that a constraint excludes.
        if (ofState.add(one)) {
          digest = digest.plus(one);
        } else if (!transition.isExcluded()) {
          duplicates.merge(transition.label().action(), 1L, Long::sum);
        }
      }
    }
  }

  @Override
  public void onLoaded(SpecInfo loaded) {
    spec = loaded;
  }

  @Override
  public void onInitial(StateHandle state) {}

  @Override
  public void onExpanded(StateHandle state, List<Transition> steps) {
    threadSum.get().add(state, steps);
  }

  private Sum newSum() {
    Sum sum = new Sum(new CanonicalHash(spec.symmetry()));
    sums.add(sum);
    return sum;
  }

  /** Returns the number of duplicate transitions that TLC reported, by action. Call after the run has ended. */
  public SortedMap<String, Long> duplicates() {
    SortedMap<String, Long> all = new TreeMap<>();
    sums.forEach(sum -> sum.duplicates.forEach((action, count) -> all.merge(action, count, Long::sum)));
    return all;
  }

  /** Returns the digest of all transitions. Call after the run has ended. */
  public GraphDigest digest() {
    return sums.stream().map(sum -> sum.digest).reduce(GraphDigest.EMPTY, GraphDigest::plus);
  }
}
