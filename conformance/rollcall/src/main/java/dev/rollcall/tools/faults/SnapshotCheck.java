package dev.rollcall.tools.faults;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExplorableSystem.FaultedStep;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.Speculation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks that a step ends alike on an outdated snapshot and on current data. Not thread-safe.
 *
 * <p>Each step runs on current data. If it reads a value that the latest write has changed, it is repeated on a snapshot
 * that lacks this write. Any other step would read the same values there, and so needs no second execution.
 */
public final class SnapshotCheck {
  static final String NAME = "OutdatedReadsAreHarmless";

  private final ExplorableSystem system;
  private final ProcessDriver driver;

  /** The latest step that could read an outdated snapshot. */
  private Supplier<StepResult> latest;
  /** The state before that step; null if it had an injected failure, because its caller then has the state. */
  private Object beforeLatest;

  /** @param rest the state besides the variables */
  private record End(StepResult result, Map<String, Value> variables, Object rest) {}

  public SnapshotCheck(ExplorableSystem system, ProcessDriver driver) {
    this.system = system;
    this.driver = driver;
  }

  /**
   * Runs a step of the system.
   *
   * @param action the name of the step's action
   * @throws RuleViolation if the step ends differently on the outdated snapshot
   */
  public StepResult run(String action, Supplier<StepResult> step) {
    if (driver.isUnderFault()) {
      return step.get();
    }
    Speculation speculation = driver.speculation();
    speculation.reset();
    Object before = system.snapshot();
    StepResult result = step.get();
    if (!speculation.wouldDiffer()) {
      return result;
    }
    End onCurrent = endOf(result);
    system.restore(before);
    beforeLatest = before;
    latest = () -> speculation.granting(step);
    End onOutdated = endOf(latest.get());
    if (!onOutdated.equals(onCurrent)) {
      throw new RuleViolation(NAME, action + " ends differently on an outdated snapshot (current -> outdated): "
          + String.join("; ", differences(onCurrent, onOutdated)));
    }
    return onOutdated.result;
  }

  /** Runs a step with an injected failure, after which it may read an outdated snapshot. */
  public FaultedStep runFaulted(Supplier<FaultedStep> step) {
    beforeLatest = null;
    latest = () -> step.get().result();
    return step.get();
  }

  /**
   * Returns the keys whose outdated values made a difference to the latest step. It repeats the step without and with
   * them, so it is meant for the report of a failure.
   *
   * @param beforeFault the state before the step, if it had an injected failure. Without it, no key is ruled out
   */
  public List<String> harmfulReads(Optional<Object> beforeFault) {
    List<String> keys = driver.cluster().shared().outdatedReads().keys();
    Optional<Object> before = Optional.ofNullable(beforeLatest).or(() -> beforeFault);
    if (keys.isEmpty() || latest == null || before.isEmpty()) {
      return keys;
    }
    Object onCurrent = driver.speculation().declining(() -> repeatLatest(before.get()));
    return repeatLatest(before.get()).equals(onCurrent) ? List.of() : keys;
  }

  /** Returns all that a check can see of the step's end, as a value. */
  private Object repeatLatest(Object before) {
    system.restore(before);
    try {
      return List.of(endOf(latest.get()), system.violatedInvariants().stream().map(InvariantViolation::name).toList());
    } catch (RuntimeException | AssertionError e) {
      return e.toString();
    }
  }

  /** A refusal changes nothing, so it can be compared without the cost of a projection. */
  private End endOf(StepResult result) {
    return result instanceof StepResult.Refused ? new End(result, Map.of(), system.fingerprint())
        : new End(result, system.project(), system.hiddenState());
  }

  private static List<String> differences(End one, End other) {
    if (!one.result.equals(other.result)) {
      return List.of(describe(one.result) + " -> " + describe(other.result));
    }
    return one.variables.equals(other.variables) ? List.of(one.rest + " -> " + other.rest)
        : Difference.changes(one.variables, other.variables);
  }

  private static String describe(StepResult result) {
    return result instanceof StepResult.Refused refused ? "refused with " + refused.reason() : "performed";
  }
}
