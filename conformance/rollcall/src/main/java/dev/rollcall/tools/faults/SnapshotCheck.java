package dev.rollcall.tools.faults;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.SharedStore;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Checks that a step ends alike on an outdated snapshot and on current data. Not thread-safe.
 *
 * <p>Each step first runs on a snapshot that lacks the latest write. Usually that write is irrelevant to the step, or
 * makes it retry on current data, so one execution covers both cases. Only a step that commits although it has read an
 * outdated value must be repeated on current data.
 */
public final class SnapshotCheck {
  static final String NAME = "OutdatedReadsAreHarmless";

  private final ExplorableSystem system;
  private final ProcessDriver driver;

  private record End(StepResult result, Map<String, Value> variables, Object hiddenState) {}

  public SnapshotCheck(ExplorableSystem system, ProcessDriver driver) {
    this.system = system;
    this.driver = driver;
  }

  /**
   * Runs a step of the system.
   *
   * @throws RuleViolation if the step ends differently on current data
   */
  public StepResult run(Supplier<StepResult> step) {
    if (driver.isUnderFault()) {
      return step.get();
    }
    SharedStore shared = driver.cluster().shared();
    Object before = system.snapshot();
    StepResult result = step.get();
    if (!shared.outdatedReads().isAnyCommitted()) {
      return result;
    }
    End onCurrent = endOf(before, () -> driver.through(shared.store(), false, step));
    // Run it on the outdated snapshot last, so that a report describes that execution.
    End onOutdated = endOf(before, step);
    if (!onOutdated.equals(onCurrent)) {
      throw new RuleViolation(NAME, "the step ends differently on an outdated snapshot (current -> outdated): "
          + String.join("; ", differences(onCurrent, onOutdated)));
    }
    return onOutdated.result;
  }

  private End endOf(Object before, Supplier<StepResult> step) {
    system.restore(before);
    StepResult result = step.get();
    return new End(result, system.project(), system.hiddenState());
  }

  private static List<String> differences(End one, End other) {
    if (!one.result.equals(other.result)) {
      return List.of(one.result + " -> " + other.result);
    }
    return one.variables.equals(other.variables) ? List.of(one.hiddenState + " -> " + other.hiddenState)
        : Difference.changes(one.variables, other.variables);
  }
}
