package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The sets that parameters range over in one run. Immutable.
 *
 * @param own the adapter's {@link SpecDomain} values by name, which take precedence over constants
 * @param constants the constants of the model by name
 */
record Domains(Map<String, Value> own, Map<String, Value> constants) {

  /**
   * One combination of parameter values.
   *
   * @param arguments the values converted to Java; never modified
   */
  record Choice(List<Value> values, Object[] arguments) {}

  /**
   * Returns the Cartesian product of the domains, with the last parameter varying fastest.
   *
   * @throws BadTraceConstantException if a domain is unknown, or is not a set
   */
  List<Choice> choices(List<AdapterParameter> parameters) {
    List<List<Value>> rows = List.of(List.of());
    for (AdapterParameter parameter : parameters) {
      List<List<Value>> longer = new ArrayList<>();
      for (List<Value> row : rows) {
        for (Value value : values(parameter)) {
          List<Value> next = new ArrayList<>(row);
          next.add(value);
          longer.add(next);
        }
      }
      rows = longer;
    }
    return rows.stream().map(row -> new Choice(row, arguments(parameters, row))).toList();
  }

  private static Object[] arguments(List<AdapterParameter> parameters, List<Value> values) {
    Object[] arguments = new Object[values.size()];
    for (int i = 0; i < arguments.length; i++) {
      AdapterParameter parameter = parameters.get(i);
      try {
        arguments[i] = parameter.conversion().apply(values.get(i));
      } catch (Unconvertible e) {
        throw new BadTraceConstantException(parameter.domain(),
            parameter.where() + " takes its elements for " + parameter.name() + " and expects " + e.getMessage()
                + ", found " + values.get(i).describe());
      }
    }
    return arguments;
  }

  private List<Value> values(AdapterParameter parameter) {
    if (parameter.domain().isEmpty()) {
      return parameter.values();
    }
    Value domain = own.getOrDefault(parameter.domain(), constants.get(parameter.domain()));
    if (domain instanceof Value.Set set) {
      return set.elements();
    } else if (domain instanceof Value.Seq seq) {
      return seq.elements();
    }
    throw new BadTraceConstantException(parameter.domain(), parameter.where() + " has a parameter that ranges over it, "
        + (domain != null ? "but it is " + domain.describe() + ", not a set"
            : "but it is neither a @SpecDomain " + new TreeSet<>(own.keySet())
                + " nor a finite set of the model, which has " + new TreeSet<>(constants.keySet())));
  }
}
