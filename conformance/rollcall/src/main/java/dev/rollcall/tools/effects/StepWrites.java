package dev.rollcall.tools.effects;

import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.List;

/** Records what the last step of a simulated cluster wrote to the store. Not thread-safe. */
public final class StepWrites {
  private final SimulatedCluster cluster;
  private final StoreDiff diff;
  private final JournalRule journalRule;
  /** The action of the last step, or null if no step has run since the last restore. */
  private String lastAction;
  private MemorySnapshot beforeLastStep;

  public StepWrites(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.diff = new StoreDiff(cluster.keys());
    this.journalRule = new JournalRule(diff);
  }

  /** Records the action of the step that just ran, and the store's contents before it. */
  public void record(String action, MemorySnapshot before) {
    lastAction = action;
    beforeLastStep = before;
  }

  public void clear() {
    lastAction = null;
  }

  public boolean isEmpty() {
    return lastAction == null || beforeLastStep == cluster.stored();
  }

  /** Returns the {@code StoreRules} that the writes violate. */
  public List<InvariantViolation> violatedRules() {
    return isEmpty() ? List.of() : StoreRules.violatedBy(cluster, lastAction, entries());
  }

  public JournalRule journalRule() {
    return journalRule;
  }

  StoreDiff diff() {
    return diff;
  }

  List<StoreDiff.Entry> entries() {
    return diff.between(beforeLastStep, cluster.stored());
  }
}
