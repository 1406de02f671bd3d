package dev.rollcall.conformance.explore;

import java.util.Set;

/**
 * A system that differs from the explored one in a few actions, on purpose. As long as both have done the same, they
 * are in the same state. So each step in which the variant differs is tried from a snapshot of the explored system, and
 * one exploration shows for many variants which checks notice them. Immutable.
 *
 * @param name the name for the report
 * @param factory starts the variant; its systems restore the snapshots of the explored one
 * @param actions the actions in which it may differ
 * @param checks the checks that may notice it
 * @param refusals if it differs only in steps that the explored system refuses for certain reasons, those; otherwise
 *     none
 */
public record Variant(String name, ExplorableSystem.Factory factory, Set<String> actions, Set<Check> checks,
    Set<String> refusals) {

  /** A variant that may differ in any step of its actions. */
  public Variant(String name, ExplorableSystem.Factory factory, Set<String> actions, Set<Check> checks) {
    this(name, factory, actions, checks, Set.of());
  }

  public Variant {
    actions = Set.copyOf(actions);
    checks = Set.copyOf(checks);
    refusals = Set.copyOf(refusals);
  }
}
