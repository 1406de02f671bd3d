package dev.rollcall.conformance.explore;

import java.util.Set;

/**
 * A mutant that differs from the explored system in a few actions. The two behave identically until a mutated step. The
 * mutant can therefore start its steps from the original's snapshots, and one exploration can test many mutants.
 * Immutable.
 *
 * @param name the name in reports
 * @param factory starts the mutant, which must accept the snapshots of the original
 * @param actions the actions in which the mutant may differ
 * @param checks the checks that may kill it
 * @param refusals if not empty, the mutant differs only in steps that the original refuses for one of these reasons
 */
public record Variant(String name, ExplorableSystem.Factory factory, Set<String> actions, Set<Check> checks,
    Set<String> refusals) {

  /** Creates a mutant that may differ from the original system in any step of the given actions. */
  public Variant(String name, ExplorableSystem.Factory factory, Set<String> actions, Set<Check> checks) {
    this(name, factory, actions, checks, Set.of());
  }

  public Variant {
    actions = Set.copyOf(actions);
    checks = Set.copyOf(checks);
    refusals = Set.copyOf(refusals);
  }
}
