package dev.rollcall.conformance.explore.mutant;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.explore.compare.CachedEquals;
import dev.rollcall.conformance.explore.compare.FaultCheck;
import dev.rollcall.conformance.explore.compare.LateResolutionCheck;
import dev.rollcall.conformance.explore.compare.Successors;
import dev.rollcall.conformance.replay.ActionCoverage.RefusalCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the checks on a mutant, from snapshots of the original system, and records its kills. Not thread-safe. */
public final class VariantCheck {
  private final Variant variant;
  private final ExplorableSystem system;
  private final StepCheck check;
  private final FaultCheck faults;
  private final LateResolutionCheck late;
  private final VariantKills kills;
  private final ExploreOptions options;

  public VariantCheck(Variant variant, ExplorableSystem system, VariantKills kills, ExploreOptions options) {
    this.variant = variant;
    this.system = InstrumentedSystem.configured(system, options);
    this.check = new StepCheck(system, new CachedEquals());
    this.faults = new FaultCheck(system, check, variant.factory().actWithoutStore(), new FaultCounts());
    this.late = new LateResolutionCheck(system, check, new FaultCounts());
    this.kills = kills;
    this.options = options;
  }

  public Set<String> actions() {
    return variant.actions();
  }

  private boolean wants(Check what, ActionInstance step) {
    return options.has(what) && variant.checks().contains(what) && variant.actions().contains(step.action())
        && !(options.skipsEqualWork() ? kills.isKilled(variant) : kills.isKilled(variant, what));
  }

  /**
   * Runs an enabled step on the mutant. Compares the mutant's variables with the spec, and its internal state with the
   * original system's ({@code hidden}).
   */
  public void take(ActionInstance step, Object from, Successors successors, Object hidden) {
    if (wants(Check.TRANSITION, step) || wants(Check.HIDDEN_STATE, step)) {
      system.restore(from);
      Optional<Mismatch> mismatch = check.take(step.action(), step.params(), successors.wanted().to().values());
      if (mismatch.isPresent()) {
        if (successors.choice(system, mismatch).isEmpty()) {
          kills.add(variant, Check.TRANSITION, step);
        }
      } else if (options.has(Check.HIDDEN_STATE) && !system.hiddenState().equals(hidden)) {
        kills.add(variant, Check.HIDDEN_STATE, step);
      }
    }
  }

  /** Takes an enabled step with each store failure injected. */
  public void injectFailures(
      ActionInstance step, Object from, Map<String, Value> before, Successors successors, Object hidden) {
    if (wants(Check.UNKNOWN_OUTCOME, step) && faults.unknownOutcomes(step, from, successors, hidden).isPresent()) {
      kills.add(variant, Check.UNKNOWN_OUTCOME, step);
    }
    if (wants(Check.TORN_STEP, step)
        && faults.storeFailures(step, from, before, successors.wanted().to().values()).isPresent()) {
      kills.add(variant, Check.TORN_STEP, step);
    }
  }

  /**
   * Runs each enabled step on the mutant, and injects an unknown commit outcome. Another process takes a step before
   * the outcome is resolved.
   */
  public void resolveLate(Object from, List<ActionInstance> taken, List<ActionInstance> disabled) {
    late.begin(from, taken, disabled);
    for (int i = 0; i < taken.size(); i++) {
      if (wants(Check.LATE_SETTLEMENT, taken.get(i)) && late.check(i).isPresent()) {
        kills.add(variant, Check.LATE_SETTLEMENT, taken.get(i));
      }
    }
  }

  /**
   * Tries a disabled step on the mutant. {@code reason} is the original system's refusal reason, or null if unknown.
   */
  public void refuse(ActionInstance step, String reason, Object from, Map<String, Value> vars) {
    boolean mayDiffer = reason == null || variant.refusals().isEmpty() || variant.refusals().contains(reason);
    if (mayDiffer && wants(Check.REFUSAL, step)) {
      system.restore(from);
      if (check.refuse(step, from, vars, new RefusalCounts()).isPresent()) {
        kills.add(variant, Check.REFUSAL, step);
      }
    }
  }

  /** Records which checks killed each mutant, and the step of each check's first kill. Thread-safe. */
  public static final class VariantKills {
    private final List<Variant> variants;
    private final Map<String, Map<Check, String>> kills = new ConcurrentHashMap<>();

    public VariantKills(List<Variant> variants) {
      this.variants = List.copyOf(variants);
      variants.forEach(variant -> kills.put(variant.name(), new ConcurrentHashMap<>()));
    }

    public List<Variant> variants() {
      return variants;
    }

    /** Returns whether there is at least one mutant, and all are killed. */
    public boolean areAllKilled() {
      return !variants.isEmpty() && variants.stream().allMatch(this::isKilled);
    }

    boolean isKilled(Variant variant) {
      return !kills.get(variant.name()).isEmpty();
    }

    boolean isKilled(Variant variant, Check check) {
      return kills.get(variant.name()).containsKey(check);
    }

    void add(Variant variant, Check check, ActionInstance step) {
      kills.get(variant.name()).putIfAbsent(check, step.step());
    }

    /** Returns, for each mutant name and check, the first step at which the check killed the mutant. */
    public SortedMap<String, Map<Check, String>> all() {
      SortedMap<String, Map<Check, String>> all = new TreeMap<>();
      kills.forEach((name, checks) -> all.put(name, new TreeMap<>(checks)));
      return all;
    }
  }
}
