package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck.Effort;

/**
 * How thoroughly a set of models is checked.
 *
 * @param effort how thoroughly TLC cross-checks the proofs
 * @param samples whether larger models get only a sample of the store failures
 * @param isExhaustive whether the run takes no shortcuts, and also tests the engine and the proofs
 * @param wider a set that includes this one, and whose cached results this one may reuse. After a spec edit, the spec
 *     mutants of that set are tested too, because otherwise only CI would find a surviving one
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
      // The quick models inject every failure, even redundant ones. That tests the logic that skips them elsewhere.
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
