package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import java.util.List;
import java.util.function.Supplier;

/**
 * An action that the liveness specification assumes members to take if it stays enabled. Immutable.
 *
 * @param premises limit the assumption to the states in which all of them hold
 * @param condition names the fairness condition, and the place at which it lists the action
 */
public record FairStep(ProtocolAction action, List<Premise> premises, String condition) {
  public FairStep {
    premises = List.copyOf(premises);
  }

  /** The conjuncts that a fairness condition may have beside an action. They are not among the action's guards. */
  public enum Premise {
    IS_RUNNING("running[p]"),
    TARGET_LACKS_VOTES("~Doomed(t)");

    private final String formula;

    Premise(String formula) {
      this.formula = formula;
    }

    /** Returns the TLA+ formula, in which {@code p} is the action's process and {@code t} is its target. */
    String formula() {
      return formula;
    }

    boolean holds(ProcessState process, NodeId target, Supplier<Electorate> stored) {
      return switch (this) {
        case IS_RUNNING -> process.isRunning();
        case TARGET_LACKS_VOTES -> !stored.get().isDoomed(target);
      };
    }
  }
}
