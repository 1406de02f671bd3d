package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import util.UniqueString;

/**
 * Converts between TLC's values and {@link Value}. Values that are equal in TLA+ become equal, whatever TLC's
 * representation: a function on {@code 1..n} is a sequence, and one on strings is a record. Thread-safe.
 *
 * <p>An instance also interns the values of a run (hash-consing), so that most comparisons succeed by identity. The
 * tables are cleared when full, which bounds memory for specs whose values rarely repeat.
 */
final class ValueConverter {
  private static final int MAX_CACHED = 500_000;
  private static final Map<Object, Value> ATOMS = new ConcurrentHashMap<>();

  private final Map<Value, Value> known = new ConcurrentHashMap<>();
  private final Map<Parts, Value> byParts = new ConcurrentHashMap<>();

  /** Returns every variable of a complete state, by name. */
  static VariableMap state(TLCState state, ActionTable actions) {
    Value[] values = new Value[actions.names().list().size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = actions.intern(state.lookup(actions.variable(i)));
    }
    return new VariableMap(actions.names(), values);
  }

  /** Returns every variable that has a value, by name, sorted. */
  static Map<String, Value> state(TLCState state) {
    Map<String, Value> variables = new TreeMap<>();
    for (var variable : state.getVars()) {
      IValue value = state.lookup(variable.getName());
      if (value != null) {
        variables.put(variable.getName().toString(), convert(value));
      }
    }
    return variables;
  }

  static Value convert(IValue value) {
    Value atom = atom(value);
    return atom == null ? Parts.of(value, ValueConverter::convert).value() : atom;
  }

  /** Converts a TLC value, and returns the canonical instance of the result. */
  Value intern(IValue value) {
    Value atom = atom(value);
    if (atom != null) {
      return atom;
    }
    Parts parts = Parts.of(value, this::intern);
    Value before = byParts.get(parts);
    if (before == null) {
      Value made = parts.value();
      before = known.getOrDefault(made, made);
      put(known, before, before);
      put(byParts, parts, before);
    }
    return before;
  }

  void clearCaches() {
    List.of(ATOMS, known, byParts).forEach(Map::clear);
  }

  private static <T> void put(Map<T, Value> map, T key, Value value) {
    if (map.size() > MAX_CACHED) {
      map.clear();
    }
    map.put(key, value);
  }

  /** Returns the canonical instance of a scalar value, or null for a compound value. */
  private static Value atom(IValue value) {
    return switch (value) {
      case IntValue number -> ATOMS.computeIfAbsent(number.val, key -> Value.of((long) number.val));
      case BoolValue bool -> Value.of(bool.val);
      case StringValue string -> text(string.val);
      case ModelValue model -> text(model.val);
      case null, default -> null;
    };
  }

  private static Value text(UniqueString text) {
    return ATOMS.computeIfAbsent(text, key -> Value.of(text.toString()));
  }

  private enum Form {
    SET, SEQUENCE, RECORD, FUNCTION
  }

  /**
   * The interning key of a compound value: its components, compared by identity. For a function, these are all its
   * arguments followed by all its results.
   */
  @SuppressWarnings("EnumOrdinal") // Used only in a hash that is never stored.
  private static final class Parts {
    private final Form form;
    private final Value[] values;
    private final int hash;

    private Parts(Form form, Value[] values) {
      this.form = form;
      this.values = values;
      this.hash = 31 * Arrays.hashCode(values) + form.ordinal();
    }

    static Parts of(IValue value, Function<IValue, Value> convert) {
      if (value instanceof SetEnumValue set) {
        set.normalize();
        Value[] elements = new Value[set.elems.size()];
        Arrays.setAll(elements, i -> convert.apply(set.elems.elementAt(i)));
        return new Parts(Form.SET, elements);
      } else if (value instanceof TupleValue tuple) {
        return new Parts(Form.SEQUENCE, all(convert, tuple.elems));
      } else if (value instanceof RecordValue record) {
        Value[] names = new Value[record.names.length];
        Arrays.setAll(names, i -> text(record.names[i]));
        return new Parts(Form.RECORD, joined(names, all(convert, record.values)));
      } else if (value instanceof FcnRcdValue function) {
        return ofFunction(function, convert);
      }
      // Enumerate values that TLC represents symbolically, such as 1..n, SUBSET S and [S -> T].
      tlc2.value.impl.Value defined = (tlc2.value.impl.Value) value;
      tlc2.value.impl.Value listed = defined.toSetEnum();
      listed = listed == null ? defined.toFcnRcd() : listed;
      if (listed == null) {
        throw new IllegalArgumentException("not a finite value: " + defined.getKindString() + " " + value);
      }
      return of(listed, convert);
    }

    private static Parts ofFunction(FcnRcdValue function, Function<IValue, Value> convert) {
      tlc2.value.impl.Value[] domain = function.getDomainAsValues();
      if ((domain.length == 0 || domain[0] instanceof IntValue) && function.toTuple() instanceof TupleValue tuple) {
        return of(tuple, convert);
      }
      // The domain may be empty here: TLC does not convert a function on an interval such as 5..4 to a sequence.
      return new Parts(domain.length > 0 && domain[0] instanceof StringValue ? Form.RECORD : Form.FUNCTION,
          joined(all(convert, domain), all(convert, function.values)));
    }

    private static Value[] all(Function<IValue, Value> convert, tlc2.value.impl.Value[] values) {
      Value[] all = new Value[values.length];
      Arrays.setAll(all, i -> convert.apply(values[i]));
      return all;
    }

    private static Value[] joined(Value[] domain, Value[] results) {
      Value[] all = Arrays.copyOf(domain, 2 * domain.length);
      System.arraycopy(results, 0, all, domain.length, domain.length);
      return all;
    }

    Value value() {
      if (form == Form.SET) {
        return Value.setOf(List.of(values));
      } else if (form == Form.SEQUENCE) {
        return Value.seqOf(List.of(values));
      }
      Map<Value, Value> entries = new LinkedHashMap<>();
      for (int i = 0; i < values.length / 2; i++) {
        entries.put(values[i], values[values.length / 2 + i]);
      }
      return form == Form.FUNCTION ? Value.funOf(entries) : Value.recOf(entries.entrySet().stream()
          .collect(Collectors.toMap(entry -> ((Value.Str) entry.getKey()).value(), Map.Entry::getValue)));
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(Object other) {
      if (!(other instanceof Parts that) || hash != that.hash || form != that.form
          || values.length != that.values.length) {
        return false;
      }
      for (int i = 0; i < values.length; i++) {
        if (values[i] != that.values[i]) {
          return false;
        }
      }
      return true;
    }
  }

  /**
   * Converts a value to TLC's representation. A string becomes the model value of that name, if there is one.
   *
   * @throws IllegalArgumentException if TLC cannot represent the value
   */
  static tlc2.value.impl.Value build(Value value) {
    return switch (value) {
      case Value.Int number -> {
        if (number.value().bitLength() >= Integer.SIZE) {
          throw new IllegalArgumentException("TLC has no numbers as large as " + number);
        }
        yield IntValue.gen(number.value().intValue());
      }
      case Value.Bool bool -> bool.value() ? BoolValue.ValTrue : BoolValue.ValFalse;
      case Value.Str text -> string(text.value());
      case Value.Seq sequence -> new TupleValue(all(sequence.elements()));
      case Value.Set set -> new SetEnumValue(all(set.elements()), false).normalize();
      case Value.Rec record -> {
        List<String> names = List.copyOf(record.fields().keySet());
        yield function(names.stream().map(ValueConverter::string).toArray(tlc2.value.impl.Value[]::new),
            record.fields().values());
      }
      case Value.Fun function -> {
        Map<Value, Value> entries = function.entries();
        yield function(all(entries.keySet()), entries.values());
      }
      case Value.Unserializable _ -> throw new IllegalArgumentException("TLC has no value " + value);
    };
  }

  private static tlc2.value.impl.Value string(String text) {
    return Arrays.stream(ModelValue.mvs).filter(model -> model.val.toString().equals(text))
        .map(tlc2.value.impl.Value.class::cast).findFirst().orElseGet(() -> new StringValue(text));
  }

  private static tlc2.value.impl.Value function(tlc2.value.impl.Value[] domain, Collection<Value> results) {
    return new FcnRcdValue(domain, all(results), false).normalize();
  }

  private static tlc2.value.impl.Value[] all(Collection<Value> values) {
    return values.stream().map(ValueConverter::build).toArray(tlc2.value.impl.Value[]::new);
  }
}
