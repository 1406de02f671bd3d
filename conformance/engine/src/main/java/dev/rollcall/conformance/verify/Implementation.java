package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Variant;
import java.util.List;
import java.util.Set;

/**
 * An implementation that is verified against the spec.
 *
 * @param factory starts the implementation
 * @param mutants deliberately faulty variants, all of which must be killed
 * @param otherStores additional stores on which a run can replay traces
 */
public record Implementation(
    ExplorableSystem.Factory factory, List<Mutant> mutants, List<OtherStore> otherStores) {

  /** Creates an implementation without additional stores. */
  public Implementation(ExplorableSystem.Factory factory, List<Mutant> mutants) {
    this(factory, mutants, List.of());
  }

  /**
   * A deliberately faulty variant of the implementation.
   *
   * @param replayable whether trace replay can kill the mutant; false if it differs only when the store fails
   */
  public record Mutant(Variant variant, boolean replayable) {
    /**
     * @param name the name in reports; by convention, a spec mutant with the same fault has the same name
     * @param factory starts the mutant
     * @param actions the actions that the mutation affects
     * @param checks the checks that may kill the mutant
     */
    public Mutant(String name, ExplorableSystem.Factory factory, Set<String> actions, Check... checks) {
      this(new Variant(name, factory, actions, Set.of(checks)), List.of(checks).contains(Check.TRANSITION));
    }

    public String name() {
      return variant.name();
    }
  }

  List<Variant> variants() {
    return mutants.stream().map(Mutant::variant).toList();
  }
}
