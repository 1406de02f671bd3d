package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ReplayedSystem;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Makes a class explorable through the annotations {@link SpecAction}, {@link SpecVariable} and {@link
 * SpecInvariant}. They can be on the class itself, on an adapter that holds it, or on an interface that only names
 * its methods, so that the implementation does not depend on them.
 *
 * <p>Each action is tried with all values of its parameters ({@link In}), and the class must refuse those that the
 * specification disables. With {@link SpecStore}, each step is also tried with injected store failures.
 *
 * <p>Each state is reached by replaying its steps on a new object ({@link ReplayedSystem}), which is closed afterwards
 * if it is {@link AutoCloseable}. With {@link SpecState}, states are copied instead: that is faster, and also checks
 * hidden state.
 *
 * <p>Each abstract method of an interface calls the class's method with the same signature, whatever its visibility.
 * Default methods can translate. The class need not implement the interface.
 */
public final class AnnotatedSystem {
  private AnnotatedSystem() {}

  /**
   * Returns a factory for an adapter, or for a class that has the annotations itself.
   *
   * @param adapter creates a new instance, always of the same class; called once immediately, and later by several
   *     threads
   * @throws BadAdapterException if the annotations are invalid; the message lists all errors
   */
  public static ExplorableSystem.Factory of(Supplier<?> adapter) {
    Object first = next(adapter);
    return explorable(first.getClass(), first, adapter);
  }

  /**
   * Returns a factory for a class without annotations, which an annotated interface describes. The class need not
   * implement the interface: each abstract method calls the method with the same name and parameters, whatever its
   * visibility. Default methods can translate between the two.
   *
   * @param spec the interface
   * @param driven creates a new instance, always of the same class; called once immediately, and later by several
   *     threads
   * @throws BadAdapterException if the annotations are invalid or do not match the class; the message lists all errors
   */
  public static ExplorableSystem.Factory of(Class<?> spec, Supplier<?> driven) {
    return explorable(spec, next(driven), driven);
  }

  private static ExplorableSystem.Factory explorable(Class<?> spec, Object first, Supplier<?> supplier) {
    if (AdapterSpec.declaresState(spec)) {
      return new Factory(spec, first, supplier, false);
    }
    try (OwnedResources sample = new OwnedResources(true)) {
      Factory factory = new Factory(spec, sample.add(first), supplier, true);
      if (factory.adapter.init().isPresent()) {
        sample.closeUninitialized();
      }
      return ReplayedSystem.factory(factory);
    }
  }

  /**
   * Like {@link #of(Supplier)}, but only for replaying traces. It closes no objects. Without {@link
   * SpecState}, a refused step is only checked for changes to the variables.
   */
  public static SystemUnderTest.Factory forReplay(Supplier<?> adapter) {
    Object first = next(adapter);
    return new Factory(first.getClass(), first, adapter, false);
  }

  /** As {@link #of(Class, Supplier)}, for replaying traces only. */
  public static SystemUnderTest.Factory forReplay(Class<?> spec, Supplier<?> driven) {
    return new Factory(spec, next(driven), driven, false);
  }

  private static Object next(Supplier<?> supplier) {
    Object next = supplier.get();
    if (next == null) {
      throw new BadAdapterException("the supplier returned null; it must return a new object each time");
    }
    return next;
  }

  private static final class Factory implements ExplorableSystem.Factory {
    private final AdapterSpec adapter;
    private final VariableMap.Names names;
    private final Set<String> unobserved;
    private final Class<?> type;
    private final Supplier<?> supplier;
    private final boolean closes;

    Factory(Class<?> spec, Object first, Supplier<?> supplier, boolean closes) {
      this.closes = closes;
      this.type = first.getClass();
      if (!spec.isInterface() && !spec.isInstance(first)) {
        throw new BadAdapterException(spec.getName() + " is neither an interface nor a superclass of "
            + type.getName() + "; make it an interface that names the methods of that class");
      }
      this.adapter = AdapterSpec.of(spec, first);
      this.names = new VariableMap.Names(List.copyOf(adapter.variables().keySet()));
      this.unobserved = AdapterSpec.unobserved(spec);
      this.supplier = supplier;
    }

    @Override
    public Set<String> variables() {
      return Set.copyOf(names.list());
    }

    @Override
    public Set<String> unobserved() {
      return unobserved;
    }

    @Override
    public ExplorableSystem start(TraceHeader header, TraceState first) {
      OwnedResources owned = new OwnedResources(closes);
      try {
        return start(header, first, owned);
      } catch (RuntimeException | Error e) {
        try (owned) {
          throw e;
        }
      }
    }

    private ExplorableSystem start(TraceHeader header, TraceState first, OwnedResources owned) {
      Object driven = owned.add(next(supplier));
      if (driven.getClass() != type) {
        throw new BadAdapterException("the supplier returned a " + type.getName() + " first and a "
            + driven.getClass().getName() + " now; it must return objects of one class");
      }
      Object started = adapter.init().map(init -> start(init, driven, header, first)).orElse(driven);
      return new AnnotatedInstance(adapter, names, owned.add(started), header, first, owned);
    }

    private static Object start(SpecMember<SpecInit> init, Object driven, TraceHeader header, TraceState first) {
      Object made = init.call().on(driven,
          init.parameters().stream().map(parameter -> argument(parameter, header, first)).toArray());
      if (init.type() == void.class) {
        return driven;
      } else if (made == null) {
        throw new BadAdapterException(
            init.where() + ": it returned null; it must return the object under test");
      }
      return made;
    }

    private static Object argument(AdapterParameter parameter, TraceHeader header, TraceState first) {
      Value value = first.vars().getOrDefault(parameter.name(), header.constants().get(parameter.name()));
      if (value == null) {
        throw new BadAdapterException(parameter.where() + ": " + parameter.name() + " is neither a variable "
            + new TreeSet<>(first.vars().keySet()) + " nor a constant " + new TreeSet<>(header.constants().keySet())
            + " of the model; name one of these with @SpecParam");
      }
      try {
        return parameter.conversion().apply(value);
      } catch (Unconvertible e) {
        throw new BadAdapterException(parameter.where() + ": for " + parameter.name() + " it expects " + e.getMessage()
            + ", found " + value.describe());
      }
    }

    @Override
    public Set<String> sets() {
      return adapter.sets();
    }

    @Override
    public Map<String, Set<String>> refusalReasons() {
      return adapter.refusalReasons();
    }

    @Override
    public List<String> notChecked() {
      List<String> environment = adapter.actions().values().stream()
          .filter(action -> action.annotation().environment()).map(SpecMember::name).toList();
      return environment.isEmpty() ? List.of()
          : List.of("refusals of the environment's actions: " + String.join(", ", environment));
    }
  }
}
