package dev.rollcall.conformance.trace;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** An immutable map of a state's variables, stored as an array. All states of a run share the name index. */
public final class VariableMap extends AbstractMap<String, Value> {

  /** An ordered list of variable names, with an index for lookups. Immutable. */
  public static final class Names {
    private final List<String> names;
    private final Map<String, Integer> index = new HashMap<>();

    /** @throws IllegalArgumentException if a name occurs twice */
    public Names(List<String> names) {
      this.names = List.copyOf(names);
      for (String name : names) {
        if (index.put(name, index.size()) != null) {
          throw new IllegalArgumentException("two variables are named " + name);
        }
      }
    }

    public List<String> list() {
      return names;
    }
  }

  private final Names names;
  private final Value[] values;

  /** @param values the values in the order of the names; the array is not copied, and must not be modified */
  public VariableMap(Names names, Value[] values) {
    if (values.length != names.names.size()) {
      throw new IllegalArgumentException(values.length + " values for the variables " + names.names);
    }
    this.names = names;
    this.values = values;
  }

  public Names names() {
    return names;
  }

  /** Returns the value of the variable at an index of {@link #names}. */
  public Value value(int index) {
    return values[index];
  }

  @Override
  public Value get(Object name) {
    Integer at = names.index.get(name);
    return at == null ? null : values[at];
  }

  @Override
  public boolean containsKey(Object name) {
    return names.index.containsKey(name);
  }

  @Override
  public int size() {
    return values.length;
  }

  @Override
  public boolean equals(Object other) {
    if (other instanceof VariableMap that && that.names == names) {
      for (int i = 0; i < values.length; i++) {
        if (values[i] != that.values[i] && !values[i].equals(that.values[i])) {
          return false;
        }
      }
      return true;
    }
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    int hash = 0;
    for (int i = 0; i < values.length; i++) {
      hash += names.names.get(i).hashCode() ^ values[i].hashCode();
    }
    return hash;
  }

  @Override
  public Set<Entry<String, Value>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return values.length;
      }

      @Override
      public Iterator<Entry<String, Value>> iterator() {
        return IntStream.range(0, values.length).mapToObj(at -> Map.entry(names.names.get(at), values[at])).iterator();
      }
    };
  }
}
