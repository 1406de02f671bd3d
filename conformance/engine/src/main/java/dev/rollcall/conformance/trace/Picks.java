package dev.rollcall.conformance.trace;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The nondeterministic choices that a tool such as Quint recorded for a step, by name. Unlike ordinary parameters, they
 * are not in declaration order, and may include values that the action does not take. Immutable.
 */
public final class Picks extends AbstractMap<String, Value> {
  private final Map<String, Value> values;

  public Picks(Map<String, Value> values) {
    this.values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  @Override
  public Set<Entry<String, Value>> entrySet() {
    return values.entrySet();
  }
}
