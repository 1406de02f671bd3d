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
 * Normalizes (sorts) shared values before any worker runs. TLC sorts sets and functions lazily, in place and without a
 * lock, so concurrent workers can lose elements. TLC protects constants and states from this race, but not the
 * parameter values of split formulas. Not thread-safe.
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
    // TLC's Context has no iterator, so visit its names with a lookup that never matches.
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
      // Ignore an infinite or undefined value, because TLC never sorts one. TLC itself reports an error if the spec
      // needs the value's elements.
      return;
    }
  }
}
