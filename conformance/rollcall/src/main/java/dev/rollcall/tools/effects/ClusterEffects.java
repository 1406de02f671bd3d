package dev.rollcall.tools.effects;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.StoreEffects;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Lets exploration check and mutate the writes of a simulated cluster's steps. Not thread-safe. */
public final class ClusterEffects implements StoreEffects {
  private final ExplorableSystem system;
  private final ProcessDriver driver;
  private final SimulatedCluster cluster;
  private final StepWrites writes;
  private final EffectMutants mutants;
  private final Predicate<String> isOwn;
  private final Set<String> stored;

  /**
   * @param isOwn matches the actions of the system's own layer
   * @param stored the variables that this layer keeps in the store
   */
  public ClusterEffects(
      ExplorableSystem system, ProcessDriver driver, StepWrites writes, Predicate<String> isOwn, Set<String> stored) {
    this.system = system;
    this.driver = driver;
    this.cluster = driver.cluster();
    this.writes = writes;
    this.mutants = new EffectMutants(driver, writes);
    this.isOwn = isOwn;
    this.stored = stored;
  }

  @Override
  public boolean isOwn(String action) {
    return isOwn.test(action);
  }

  @Override
  public void restoreStep(ActionInstance step, Object after) {
    driver.forgetLastStep();
    MemorySnapshot before = cluster.stored();
    system.restore(after);
    writes.record(step.action(), before);
  }

  @Override
  public List<InvariantViolation> violatedByWrites() {
    return writes.violatedRules();
  }

  /** Returns no variables for an action of another layer, because that action may not write this layer's keys. */
  @Override
  public Set<String> storedVariables(String action) {
    return isOwn(action) ? stored : Set.of();
  }

  @Override
  public boolean isAnotherNodeAlive(ActionInstance step) {
    Optional<NodeId> own = cluster.nodeOf(step);
    return cluster.nodes().stream()
        .anyMatch(other -> !own.equals(Optional.of(other)) && cluster.registry().state(other).isAlive());
  }

  @Override
  public List<StoreEffects.Mutant> mutantsOf(ActionInstance step) {
    // A process that is cut off from the store runs no transaction, so there are no writes to mutate.
    return cluster.cut().contains(cluster.processOf(step.params())) ? List.of()
        : mutants.of(step.action(), writes.entries());
  }
}
