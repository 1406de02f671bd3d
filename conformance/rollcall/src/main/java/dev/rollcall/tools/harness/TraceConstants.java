package dev.rollcall.tools.harness;

import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the constants of a model from a trace. Each error names the constant. Immutable. */
public record TraceConstants(Map<String, Value> values) {
  /** @param defaults used where the trace lacks a constant */
  public static TraceConstants of(TraceHeader header, Map<String, Value> defaults) {
    Map<String, Value> values = new HashMap<>(defaults);
    values.putAll(header.constants());
    return new TraceConstants(values);
  }

  /** Returns the elements of a set constant as sorted strings. */
  public List<String> names(String constant) {
    if (values.get(constant) instanceof Value.Set set) {
      return set.elements().stream().map(Value::toString).sorted().toList();
    }
    throw bad(constant, "a set");
  }

  public int positive(String constant) {
    if (values.get(constant) instanceof Value.Int number && number.value().bitLength() < Integer.SIZE
        && number.value().signum() > 0) {
      return number.value().intValue();
    }
    throw bad(constant, "a positive number");
  }

  /**
   * Returns the value of a constant that bounds the model, or {@link Long#MAX_VALUE} if the trace does not define it.
   */
  public long bound(String constant) {
    return values.get(constant) instanceof Value.Int number ? number.value().longValue() : Long.MAX_VALUE;
  }

  BadTraceConstantException bad(String constant, String expected) {
    return new BadTraceConstantException(
        constant, "expected " + expected + ", found " + describe(values.get(constant)));
  }

  private static String describe(Value found) {
    return found == null ? "nothing" : found.describe();
  }

  /** Returns the domain of a function-valued variable in the first state. */
  public static List<String> arguments(TraceState first, String variable) {
    if (first.vars().get(variable) instanceof Value.Fun function) {
      return function.entries().keySet().stream().map(Value::toString).toList();
    } else if (first.vars().get(variable) instanceof Value.Rec record) {
      return List.copyOf(record.fields().keySet());
    }
    throw new BadTraceConstantException(
        variable, "expected a function in the first state, found " + describe(first.vars().get(variable)));
  }
}
