package dev.rollcall.conformance.explore;

import java.util.Set;

/**
 * A mutant of the explored system that differs in a few actions. Both are in the same state until their first differing
 * step, so a variant's steps start from the original's snapshots, and one exploration tests many variants. Immutable.
 *
 * @param name the name in reports
 * @param factory starts the variant, which must accept the snapshots of the original
 * @param actions the actions in which it may differ
 * @param checks the checks that may kill it
 * @param refusals if it differs only where the original refuses a step for certain reasons, those reasons; else empty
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
