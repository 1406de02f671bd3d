package dev.rollcall.conformance.trace;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Carries a step's {@link Nondeterminism} through the two supported signatures that have only a map of parameters: the
 * record {@link TraceState}, and an adapter's {@code perform}. As a map, it has only the parameters, so a copy drops
 * the rest. Use {@link Nondeterminism} itself everywhere else. Immutable.
 */
public final class NondeterministicParams extends AbstractMap<String, Value> {
  private final Map<String, Value> params;
  private final Nondeterminism nondeterminism;

  private NondeterministicParams(Map<String, Value> params, Nondeterminism nondeterminism) {
    this.params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
    this.nondeterminism = nondeterminism;
  }

  /** Returns a plain map if there are neither choices nor alternatives, and picks of another tool unchanged. */
  public static Map<String, Value> of(
      Map<String, Value> params, Map<String, Value> choices, List<Map<String, Value>> alternatives) {
    if (params instanceof Picks) {
      return params;
    } else if (choices.isEmpty() && alternatives.isEmpty()) {
      return params instanceof NondeterministicParams carrier ? carrier.params : params;
    }
    return new NondeterministicParams(params, new Nondeterminism(choices, alternatives));
  }

  public static Nondeterminism carriedBy(Map<String, Value> params) {
    return params instanceof NondeterministicParams carrier ? carrier.nondeterminism : Nondeterminism.NONE;
  }

  @Override
  public Set<Entry<String, Value>> entrySet() {
    return params.entrySet();
  }
}
