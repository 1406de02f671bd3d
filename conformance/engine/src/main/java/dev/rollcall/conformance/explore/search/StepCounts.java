package dev.rollcall.conformance.explore.search;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ChoiceCounts;
import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.explore.compare.GuardCoverage;
import dev.rollcall.conformance.explore.compare.HiddenStateCheck;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.tlc.CheckResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The counters of one worker, or the sum over all workers. Not thread-safe. */
public final class StepCounts {
  final ActionCoverage coverage = new ActionCoverage();
  final FaultCounts faults = new FaultCounts();
  final ChoiceCounts choices = new ChoiceCounts();
  final GuardCoverage guards = new GuardCoverage();
  /** The number of steps whose target violates a CONSTRAINT. */
  long excluded;
  /** The number of states that were rebuilt by replay. */
  long reachedAgain;
  EffectCoverage effects = EffectCoverage.NONE;

  /** Builds the result of an exploration that observed every variable. */
  public Exploration result(CheckResult tlc, Optional<Divergence> divergence,
      SortedMap<String, Map<Check, String>> kills, Walked walked, Frontier frontier, Optional<HiddenStateCheck> audit,
      Optional<GraphDigest> digest) {
    return new Exploration(tlc, divergence, coverage, faults, kills, choices, walked, frontier.reached(), excluded,
        reachedAgain, audit.map(HiddenStateCheck::states).orElse(0L),
        audit.map(HiddenStateCheck::hiddenStates).orElse(0), digest, effects, List.of(), guards.untried());
  }

  public ChoiceCounts choices() {
    return choices;
  }

  public GuardCoverage guards() {
    return guards;
  }

  public long excluded() {
    return excluded;
  }

  public void add(StepCounts other) {
    coverage.add(other.coverage);
    faults.add(other.faults);
    choices.add(other.choices);
    guards.add(other.guards);
    excluded += other.excluded;
    reachedAgain += other.reachedAgain;
    effects = effects.plus(other.effects);
  }
}
