package dev.rollcall.conformance.tlc.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.util.Context;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.Value;

/**
 * Normalizes the values that all workers share, before any worker runs. TLC sorts a set or a function in place, without
 * a lock, when it first needs the order; two workers that do so at once lose elements. TLC guards against that for
 * constants and states, but not for the parameters that it binds when it splits a formula. Not thread-safe.
 */
final class SharedValues {
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Normalizes (sorts) the parameter values of these actions and of all properties. */
  void normalize(List<Action> actions, ITool tool) {
    Stream<Action> properties = Stream.of(tool.getInvariants(), tool.getImpliedActions(), tool.getImpliedTemporals(),
        tool.getTemporals()).filter(Objects::nonNull).flatMap(Arrays::stream);
    Stream.concat(actions.stream(), properties).forEach(formula -> normalize(formula.con));
  }

  void normalize(Context context) {
    List<SymbolNode> names = new ArrayList<>();
    // Context has no iterator, but a search that never matches visits every name.
    context.lookupName(name -> !names.add(name));
    for (SymbolNode name : names) {
      if (name != null && context.lookup(name) instanceof Value value && seen.add(value)) {
        if (value instanceof LazyValue lazy) {
          normalize(lazy.con);
        } else {
          normalize(value);
        }
      }
    }
  }

  private static void normalize(Value value) {
    // A set such as SUBSET S may be too large to enumerate. Normalizing its operands is enough for thread safety,
    // because TLC holds a lock when it enumerates such a set.
    boolean isSafeUnexpanded =
        value instanceof Enumerable && !(value instanceof SetEnumValue || value instanceof SetPredValue);
    try {
      value.deepNormalize();
      if (!isSafeUnexpanded) {
        // Fingerprinting forces the evaluation of all lazy parts of the value.
        value.fingerPrint(0);
      }
    } catch (RuntimeException e) {
      // Ignore an infinite or undefined value: TLC never sorts it, and reports the error if the spec needs its
      // elements.
      return;
    }
  }
}
