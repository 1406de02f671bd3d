package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExplorableSystem.FaultedStep;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Repeats an enabled step with each possible store failure injected, and checks the result. Not thread-safe. */
public final class FaultCheck {
  private final ExplorableSystem system;
  private final StepCheck check;
  private final Set<String> actWithoutStore;
  private final FaultCounts counts;

  public FaultCheck(ExplorableSystem system, StepCheck check, Set<String> actWithoutStore, FaultCounts counts) {
    this.system = system;
    this.check = check;
    this.actWithoutStore = actWithoutStore;
    this.counts = counts;
  }

  /** Performs a step with one injected fault. Returns null if the action does not use the store. */
  private FaultedStep perform(ActionInstance step, StoreFault fault, Object from, Map<String, Value> wanted) {
    system.restore(from);
    check.beginFaultIn(from);
    FaultedStep taken = system.performUnder(fault, step.action(), step.params(), wanted).orElse(null);
    if (taken != null && taken.struck()) {
      counts.count(step.action(), fault.kind());
    }
    return taken;
  }

  /**
   * Runs a step twice with an unknown commit outcome: once the commit is applied, and once it is not. After resolving
   * the outcome, each run must have the same variables and hidden state as a fault-free run.
   */
  public Optional<Mismatch> unknownOutcomes(ActionInstance step, Object from, Successors successors, Object hidden) {
    return unknownOutcome(step, StoreFault.UNKNOWN_COMMITTED, from, successors, hidden)
        .or(() -> unknownOutcome(step, StoreFault.UNKNOWN_NOT_COMMITTED, from, successors, hidden));
  }

  private Optional<Mismatch> unknownOutcome(
      ActionInstance step, StoreFault fault, Object from, Successors successors, Object hidden) {
    Map<String, Value> expected = successors.wanted().to().values();
    try {
      FaultedStep taken = perform(step, fault, from, expected);
      if (taken == null || !taken.struck()) {
        return Optional.empty();
      }
      if (taken.result() instanceof StepResult.Refused refused) {
        return different(Kind.NOT_ONE_EXECUTION, fault, expected, refused.reason());
      }
      Optional<Mismatch> elsewhere = check.compare(expected);
      if (elsewhere.isPresent()) {
        // Not necessarily a bug: a nondeterministic system may reach a different valid state than without the fault.
        return successors.choice(system, elsewhere).isPresent()
            ? Optional.empty()
            : different(Kind.NOT_ONE_EXECUTION, fault, expected, "");
      }
      Object actual = system.hiddenState();
      return actual.equals(hidden)
          ? Optional.empty()
          : different(Kind.NOT_ONE_EXECUTION, fault, expected, "")
              .map(mismatch -> mismatch.withNote(hiddenStates("fault-free", hidden, "resolved", actual)));
    } catch (RuntimeException | Error e) {
      return StepCheck.crashed(e).map(mismatch -> mismatch.withNote(describe(fault)));
    }
  }

  /** Injects a conflict, then an outage at each store call in turn. The step must leave no partial effect. */
  public Optional<Mismatch> storeFailures(
      ActionInstance step, Object from, Map<String, Value> before, Map<String, Value> wanted) {
    StoreFault fault = StoreFault.CONFLICT;
    try {
      FaultedStep taken = perform(step, fault, from, wanted);
      if (taken == null) {
        return Optional.empty();
      }
      if (taken.struck() && !isUnchanged(taken, from)) {
        return partialEffect(fault, from, before, taken);
      }
      Object afterFirstFailure = null;
      for (int call = 0;; call++) {
        fault = StoreFault.unavailableAt(call);
        taken = perform(step, fault, from, wanted);
        if (!taken.struck()) {
          return Optional.empty();
        }
        boolean isAtomic = afterFirstFailure != null ? afterFirstFailure.equals(system.snapshot())
            : isUnchanged(taken, from) || actWithoutStore.contains(step.action());
        if (!isAtomic) {
          return partialEffect(fault, from, before, taken);
        }
        afterFirstFailure = afterFirstFailure == null ? system.snapshot() : afterFirstFailure;
      }
    } catch (RuntimeException | Error e) {
      String describe = describe(fault);
      return StepCheck.crashed(e).map(mismatch -> mismatch.withNote(describe));
    }
  }

  private boolean isUnchanged(FaultedStep taken, Object from) {
    return taken.result() instanceof StepResult.Refused && from.equals(system.snapshot());
  }

  private Optional<Mismatch> partialEffect(StoreFault fault, Object from, Map<String, Value> vars, FaultedStep taken) {
    String reason = taken.result() instanceof StepResult.Refused refused ? refused.reason() : "";
    return Optional.of(new Mismatch(Kind.TORN, check.changed(from, vars, reason)).withNote(describe(fault)));
  }

  private Optional<Mismatch> different(Kind kind, StoreFault fault, Map<String, Value> vars, String reason) {
    return Optional.of(new Mismatch(kind, check.seen(vars, reason)).withNote(describe(fault)));
  }

  private static String describe(StoreFault fault) {
    return "Injected failure: " + fault + ".";
  }

  static String hiddenStates(String one, Object first, String other, Object second) {
    return "Hidden state of the implementation, outside the spec's variables:\n"
        + "  %s: %s\n  %s: %s".formatted(one, first, other, second);
  }
}
