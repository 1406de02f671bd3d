package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck.Effort;

/**
 * How thoroughly a set of models is checked.
 *
 * @param effort of the proofs' cross-checks
 * @param samples whether larger models get only a sample of the store failures
 * @param isExhaustive whether the run takes no shortcuts, and also tests the engine and the proofs
 * @param wider the set whose cached results also serve this one. Its spec mutants are tested after a spec edit,
 *     because a surviving one would otherwise be found only in CI
 */
public record SetPolicy(Effort effort, boolean samples, boolean isExhaustive, ModelSet wider) {
  /** The number of states up to which a model counts as small. */
  public static final int SMALL_MODEL = 1000;

  public static SetPolicy of(ModelSet set) {
    return switch (set) {
      case QUICK -> new SetPolicy(Effort.QUICK, true, false, ModelSet.STANDARD);
      case STANDARD -> new SetPolicy(Effort.STANDARD, false, false, set);
      case FULL, DEEP -> new SetPolicy(Effort.FULL, false, true, set);
    };
  }

  /** Returns whether the model is explored with injected failures or mutants. */
  public boolean hasFaultsOrMutants(Manifest.Model model) {
    return isExhaustive || model.faults() || model.mutants() || model.covering();
  }

  public ExploreOptions checksOf(Manifest.Model model) {
    if (isExhaustive) {
      // The quick models run every failure, which is a check on the classes of steps.
      return model.set() == ModelSet.QUICK ? ExploreOptions.ALL : ExploreOptions.ALL.skippingEqualWork();
    }
    boolean isSampled = samples && model.distinct() > SMALL_MODEL;
    ExploreOptions all = (isSampled ? ExploreOptions.ALL.sampling() : ExploreOptions.ALL).skippingEqualWork();
    ExploreOptions checks = model.faults() ? all : all.without(Check.UNKNOWN_OUTCOME, Check.TORN_STEP);
    if (samples || !model.covering()) {
      checks = checks.without(Check.LIVE_WALK);
    }
    return model.covering() ? checks : checks.without(Check.LATE_SETTLEMENT);
  }
}
