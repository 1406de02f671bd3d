package dev.rollcall.tools.faults;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.Speculation;
import java.util.List;
import java.util.Map;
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
    End onOutdated = endOf(speculation.granting(step));
    if (!onOutdated.equals(onCurrent)) {
      throw new RuleViolation(NAME, action + " ends differently on an outdated snapshot (current -> outdated): "
          + String.join("; ", differences(onCurrent, onOutdated)));
    }
    return onOutdated.result;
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
