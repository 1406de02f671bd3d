package dev.rollcall.conformance.mutate;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks that the unmutated spec satisfies the property that a mutant violated. Otherwise the violation says nothing
 * about the mutation. The model may be too large to explore fully, so a safety property is checked only to the depth of
 * the mutant's counterexample. Thread-safe.
 */
final class Baseline {
  private static final int ALL = Integer.MAX_VALUE;

  private final Path specDir;
  /** The depth to which each property is known to hold, keyed by module, configuration and property. */
  private final Map<List<String>, Integer> holdsUpTo = new ConcurrentHashMap<>();

  Baseline(Path specDir) {
    this.specDir = specDir;
  }

  /**
   * Returns the failure of the unmutated spec, or empty if it passes.
   *
   * @param directory the directory for the generated configuration; must not contain modules
   */
  Optional<Outcome> failure(Manifest.Mutant mutant, Counterexample refutation, Path directory) throws IOException {
    List<String> key = List.of(mutant.module(), mutant.cfg(), mutant.violates());
    int steps = refutation.loopStart().isPresent() || refutation.stuttering() ? ALL : refutation.steps().size() - 1;
    if (holdsUpTo.getOrDefault(key, -1) >= steps) {
      return Optional.empty();
    }
    String config = mutant.config(specDir).checkingOnly(mutant.violates());
    Files.createDirectories(directory);
    Depth depth = new Depth();
    Outcome outcome = steps == ALL ? Tlc.check(ModelCheck.query(specDir, mutant, directory, config)).outcome()
        : Tlc.check(ModelCheck.variant(specDir, mutant, directory, config)
            .withTransitions(depth).withCancellation(() -> depth.checked >= steps),
            CheckResult::outcome);
    if (outcome instanceof Outcome.Passed || depth.checked >= steps) {
      holdsUpTo.merge(key, outcome instanceof Outcome.Passed ? ALL : depth.checked, Math::max);
      return Optional.empty();
    }
    // Ignore a violation beyond the depth limit. TLC keeps running briefly after it is cancelled, so whether it finds
    // such a violation depends on timing.
    boolean isBeyond = outcome instanceof Outcome.Violated found && found.counterexample().steps().size() - 1 > steps;
    return isBeyond ? Optional.empty() : Optional.of(outcome);
  }

  /** Tracks the depth of a single-worker breadth-first search. */
  private static final class Depth implements TransitionListener {
    /** TLC has checked all behaviours of up to this many steps; -1 until the first state is expanded. */
    private volatile int checked = -1;
    private long leftInLevel;
    private long inNextLevel;

    @Override
    public void onInitial(StateHandle state) {
      leftInLevel++;
    }

    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {
      inNextLevel += steps.stream().filter(Transition::isNew).count();
      leftInLevel--;
      checked = Math.max(checked, 0) + (leftInLevel == 0 ? 1 : 0);
      if (leftInLevel == 0) {
        leftInLevel = inNextLevel;
        inNextLevel = 0;
      }
    }
  }
}
