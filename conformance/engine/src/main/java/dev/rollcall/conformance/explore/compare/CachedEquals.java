package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * A fast equality test for states. Both the spec and the system reuse most value objects between states. This class
 * therefore caches pairs of equal values by object identity. Not thread-safe.
 */
public final class CachedEquals implements BiPredicate<Map<String, Value>, Map<String, Value>> {
  private static final int MAX_CACHED = 100_000;

  private final IdentityHashMap<Value, Value> equal = new IdentityHashMap<>();
  private VariableMap.Names specNames;
  private VariableMap.Names systemNames;
  private boolean sameNames;

  @Override
  public boolean test(Map<String, Value> spec, Map<String, Value> system) {
    if (!(spec instanceof VariableMap expected && system instanceof VariableMap actual
        && haveSameNames(expected.names(), actual.names()))) {
      return spec.equals(system);
    }
    for (int i = 0; i < expected.size(); i++) {
      if (!isEqual(expected.value(i), actual.value(i))) {
        return false;
      }
    }
    return true;
  }

  /** Compares the variable names. The result is cached, because all states of a run share one list of names. */
  private boolean haveSameNames(VariableMap.Names expected, VariableMap.Names actual) {
    if (expected != specNames || actual != systemNames) {
      specNames = expected;
      systemNames = actual;
      sameNames = expected.list().equals(actual.list());
    }
    return sameNames;
  }

  private boolean isEqual(Value expected, Value actual) {
    if (expected == actual || equal.get(actual) == expected) {
      return true;
    }
    if (!expected.equals(actual)) {
      return false;
    }
    if (equal.size() > MAX_CACHED) {
      equal.clear();
    }
    equal.put(actual, expected);
    return true;
  }
}
