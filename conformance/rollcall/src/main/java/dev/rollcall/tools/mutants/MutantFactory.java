package dev.rollcall.tools.mutants;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.store.Store;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.MembershipSystem;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Wraps another factory to create a mutant whose bug is outside the action classes, for example in its store access.
 * Thread-safe.
 */
public final class MutantFactory extends MembershipFactory {
  private final MembershipFactory original;
  private final Consumer<SharedStore> ofStore;
  private final Consumer<MembershipSystem> ofSystem;

  private MutantFactory(
      MembershipFactory original, Consumer<SharedStore> ofStore, Consumer<MembershipSystem> ofSystem) {
    super(original.protocol());
    this.original = original;
    this.ofStore = ofStore;
    this.ofSystem = ofSystem;
  }

  /** Returns a mutant whose processes access the store through the given wrapper. */
  public static ExplorableSystem.Factory withStoreWrapper(MembershipFactory original, UnaryOperator<Store> wrapper) {
    return new MutantFactory(original, shared -> shared.wrapConnections(wrapper), system -> {});
  }

  /** Returns a mutant whose processes keep their roles and leases until the action's commit is confirmed. */
  public static ExplorableSystem.Factory withoutInFlight(MembershipFactory original, String action) {
    return new MutantFactory(original, shared -> {}, system -> system.removeInFlight(action));
  }

  @Override
  public Set<String> variables() {
    return original.variables();
  }

  @Override
  public Optional<String> javaClassOf(String action) {
    return original.javaClassOf(action);
  }

  @Override
  public Function<SharedStore, ? extends MembershipSystem> starting(TraceHeader header, TraceState first) {
    return shared -> {
      ofStore.accept(shared);
      MembershipSystem system = original.starting(header, first).apply(shared);
      ofSystem.accept(system);
      return system;
    };
  }
}
