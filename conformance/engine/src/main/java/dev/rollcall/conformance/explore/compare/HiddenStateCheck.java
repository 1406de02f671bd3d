package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.graph.StateTable;
import dev.rollcall.conformance.replay.ReplayResult.Details;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Remedy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Checks that the implementation has the same hidden state on every visit to a spec state. States are identified by
 * their {@linkplain CanonicalHash#plain() plain} hashes, so symmetric states are distinct. Thread-safe.
 */
public final class HiddenStateCheck {
  private final StateTable firstSeen = new StateTable();
  private final Map<Object, Integer> hiddenStates = new ConcurrentHashMap<>();
  private final AtomicInteger nextNumber = new AtomicInteger();

  /** Compares the implementation's internal state with the one recorded on the first visit to this spec state. */
  public Optional<Mismatch> check(long state, Object hidden) {
    Integer known = hiddenStates.get(hidden);
    int number = known != null ? known : hiddenStates.computeIfAbsent(hidden, key -> nextNumber.getAndIncrement());
    int first = firstSeen.putIfAbsent(state, 0, number);
    if (first < 0 || first == number) {
      return Optional.empty();
    }
    Object other = hiddenStates.entrySet().stream().filter(entry -> entry.getValue() == first).findFirst().orElseThrow()
        .getKey();
    return Optional.of(new Mismatch(Kind.HIDDEN_STATE_DIFFERS, new Details("", List.of(), List.of(), Optional.empty()))
        .withNote(FaultCheck.hiddenStates("the first time", other, "this time", hidden)
            + "\nIf no later step can depend on the difference, leave it out of "
            + Remedy.of("the snapshot", "hiddenState(), or annotate it with @MayDiffer")
            + "; otherwise the code acts on history that the spec does not have."));
  }

  /** Returns the number of distinct spec states visited, without symmetry reduction. */
  public long states() {
    return firstSeen.size();
  }

  /** Returns the total number of distinct internal states seen in the implementation. */
  public int hiddenStates() {
    return hiddenStates.size();
  }
}
