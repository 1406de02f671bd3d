package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.trace.Value;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts between Java values and TLA+ values. A conversion is built once per type, and throws {@link Unconvertible}
 * for a value that it cannot convert. Stateless.
 */
final class TypeConversion {
  private static final Map<Class<?>, Class<?>> BOXES = Map.of(
      int.class, Integer.class, long.class, Long.class, short.class, Short.class, byte.class, Byte.class,
      boolean.class, Boolean.class);

  private TypeConversion() {}

  /** A type or value cannot be converted. The caller adds the affected member to the message. */
  static final class Unconvertible extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unconvertible(String message) {
      super(message);
    }
  }

  /**
   * Returns the conversion from a Java type to TLA+ values.
   *
   * @param none the TLA+ value for null and an empty Optional; null to reject them
   * @param like a sample value from the specification, or null; selects among representations that are equal in TLA+
   *     but print differently
   * @throws Unconvertible if the type is unsupported
   */
  static Function<Object, Value> toValue(Type type, Value none, Value like) {
    Function<Object, Value> present = presentToValue(type, raw(type), none, like);
    return java -> {
      if (java != null) {
        return present.apply(java);
      } else if (none != null) {
        return none;
      }
      throw new Unconvertible("it is null; declare its value in the spec, such as @SpecVariable(none = \"None\")");
    };
  }

  private static Function<Object, Value> presentToValue(Type type, Class<?> raw, Value none, Value like) {
    if (Value.class.isAssignableFrom(raw)) {
      return java -> (Value) java;
    } else if (raw == String.class) {
      return java -> Value.of((String) java);
    } else if (raw == Boolean.class) {
      return java -> Value.of((boolean) java);
    } else if (raw == BigInteger.class) {
      return java -> Value.of((BigInteger) java);
    } else if (Number.class.isAssignableFrom(raw) && BOXES.containsValue(raw)) {
      return java -> Value.of(((Number) java).longValue());
    } else if (Enum.class.isAssignableFrom(raw)) {
      return java -> Value.of(((Enum<?>) java).name());
    } else if (raw == Optional.class) {
      Function<Object, Value> inner = toValue(argument(type, 0), none, like);
      return java -> inner.apply(((Optional<?>) java).orElse(null));
    } else if (isJdkSubtype(Set.class, raw)) {
      Function<Object, Value> element = toValue(argument(type, 0), none, anyElement(like));
      return java -> Value.setOf(all((Set<?>) java, element));
    } else if (isJdkSubtype(List.class, raw)) {
      Function<Object, Value> element = toValue(argument(type, 0), none, anyElement(like));
      return java -> Value.seqOf(all((List<?>) java, element));
    } else if (isJdkSubtype(Map.class, raw)) {
      Function<Object, Value> key = toValue(argument(type, 0), none, null);
      Function<Object, Value> value = toValue(argument(type, 1), none, anyElement(like));
      return java -> {
        Map<Value, Value> entries = new HashMap<>();
        ((Map<?, ?>) java).forEach((k, v) -> entries.put(part("key", k, key, k), part("value of", k, value, v)));
        return function(entries, like);
      };
    } else if (raw.isRecord()) {
      return recordToValue(raw, none, like);
    }
    throw unknown(type);
  }

  private static List<Value> all(Iterable<?> elements, Function<Object, Value> element) {
    List<Value> values = new ArrayList<>();
    elements.forEach(java -> values.add(part("element", values.size() + 1, element, java)));
    return values;
  }

  /** Converts an element, key or field, and adds its position to any error message. */
  private static Value part(String kind, Object which, Function<Object, Value> conversion, Object java) {
    try {
      return conversion.apply(java);
    } catch (Unconvertible e) {
      throw new Unconvertible(kind + " " + which + ": " + e.getMessage());
    }
  }

  private static Function<Object, Value> recordToValue(Class<?> raw, Value none, Value like) {
    Map<String, Function<Object, Value>> fields = new LinkedHashMap<>();
    components(raw).forEach((name, component) -> {
      MemberCall accessor = MemberCall.of(component.getAccessor());
      Value field = like instanceof Value.Rec rec ? rec.fields().get(name) : null;
      Function<Object, Value> conversion = toValue(component.getGenericType(), none, field);
      fields.put(name, java -> part("field", name, conversion, accessor.on(java)));
    });
    return java -> {
      Map<String, Value> values = new HashMap<>();
      fields.forEach((name, field) -> values.put(name, field.apply(java)));
      return Value.recOf(values);
    };
  }

  /**
   * Builds a TLA+ function in the spec's notation. String keys yield a record, unless the sample value {@code like} is
   * a function over model values. The keys {@code 1..n} yield a sequence.
   */
  static Value function(Map<Value, Value> entries, Value like) {
    if (!(like instanceof Value.Fun) && entries.keySet().stream().allMatch(Value.Str.class::isInstance)) {
      Map<String, Value> fields = new HashMap<>();
      entries.forEach((key, value) -> fields.put(((Value.Str) key).value(), value));
      return Value.recOf(fields);
    }
    List<Value> elements = new ArrayList<>();
    for (Value next = entries.get(Value.of(1)); next != null; next = entries.get(Value.of(elements.size() + 1))) {
      elements.add(next);
    }
    return elements.size() == entries.size() && !elements.isEmpty() ? Value.seqOf(elements) : Value.funOf(entries);
  }

  /** Returns any element of a composite value, or null if it has none. */
  static Value anyElement(Value like) {
    return like == null ? null : like.parts().stream().findFirst().orElse(null);
  }

  /**
   * Returns the conversion from TLA+ values to a Java parameter type. On a mismatch, the conversion throws an
   * {@link Unconvertible} that names the expected type. Collections are passed as unmodifiable views, so that
   * {@link Aliasing} can detect whether an object stored the argument itself or an immutable copy.
   *
   * @throws Unconvertible if the type is unsupported
   */
  static Function<Value, Object> fromValue(Type type) {
    Class<?> raw = raw(type);
    if (Value.class.isAssignableFrom(raw)) {
      return value -> raw.isInstance(value) ? value : expected("a " + raw.getSimpleName());
    } else if (raw == String.class) {
      return value -> value instanceof Value.Str string ? string.value() : expected("a string");
    } else if (raw == Boolean.class) {
      return value -> value instanceof Value.Bool bool ? (Object) bool.value() : expected("TRUE or FALSE");
    } else if (raw == Integer.class) {
      return value -> fits(value, 31) ? (Object) integer(value).intValue() : expected("an int");
    } else if (raw == Long.class) {
      return value -> fits(value, 63) ? (Object) integer(value).longValue() : expected("a long");
    } else if (raw == BigInteger.class) {
      return value -> value instanceof Value.Int ? integer(value) : expected("an integer");
    } else if (Enum.class.isAssignableFrom(raw)) {
      return enumFromValue(raw);
    } else if (raw == List.class) {
      Function<Value, Object> element = fromValue(argument(type, 0));
      return value -> value instanceof Value.Seq seq
          ? Collections.unmodifiableList(seq.elements().stream().map(element).toList()) : expected("a sequence");
    } else if (raw == Set.class) {
      Function<Value, Object> element = fromValue(argument(type, 0));
      return value -> value instanceof Value.Set set
          ? Collections.unmodifiableSet(set.elements().stream().map(element).collect(Collectors.toSet()))
          : expected("a set");
    } else if (raw.isRecord()) {
      return recordFromValue(raw);
    }
    throw unknown(type);
  }

  private static Function<Value, Object> enumFromValue(Class<?> raw) {
    Map<String, Object> constants = new LinkedHashMap<>();
    Arrays.stream(raw.getEnumConstants()).forEach(constant -> constants.put(((Enum<?>) constant).name(), constant));
    return value -> {
      Object constant = value instanceof Value.Str name ? constants.get(name.value()) : null;
      return constant != null ? constant : expected("one of " + constants.keySet());
    };
  }

  private static Function<Value, Object> recordFromValue(Class<?> raw) {
    Map<String, RecordComponent> components = components(raw);
    Map<String, Function<Value, Object>> conversions = new LinkedHashMap<>();
    components.forEach((name, component) -> conversions.put(name, fromValue(component.getGenericType())));
    MemberCall constructor = constructor(raw, components);
    return value -> {
      if (!(value instanceof Value.Rec rec && rec.fields().keySet().equals(components.keySet()))) {
        return expected("a record with the fields " + components.keySet());
      }
      return constructor.on(null, conversions.entrySet().stream()
          .map(field -> field.getValue().apply(rec.fields().get(field.getKey()))).toArray());
    };
  }

  private static MemberCall constructor(Class<?> raw, Map<String, RecordComponent> components) {
    try {
      Constructor<?> constructor = raw.getDeclaredConstructor(
          components.values().stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
      return MemberCall.ofStatic(
          MemberCall.handle(constructor, () -> MethodHandles.lookup().unreflectConstructor(constructor)),
          components.size());
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("every record has this constructor", e);
    }
  }

  private static boolean fits(Value value, int bits) {
    return value instanceof Value.Int number && number.value().bitLength() <= bits;
  }

  private static BigInteger integer(Value value) {
    return ((Value.Int) value).value();
  }

  private static Object expected(String what) {
    throw new Unconvertible(what);
  }

  /** Returns the raw class of a type, or the wrapper class of a primitive type. */
  static Class<?> raw(Type type) {
    return switch (type) {
      case Class<?> c -> BOXES.getOrDefault(c, c);
      case ParameterizedType parameterized -> raw(parameterized.getRawType());
      case WildcardType wildcard -> raw(wildcard.getUpperBounds()[0]);
      default -> throw unknown(type);
    };
  }

  private static Type argument(Type type, int index) {
    if (type instanceof ParameterizedType parameterized) {
      return parameterized.getActualTypeArguments()[index];
    } else if (type instanceof WildcardType wildcard) {
      return argument(wildcard.getUpperBounds()[0], index);
    }
    throw new Unconvertible("the type " + type.getTypeName() + " is raw; give it type arguments");
  }

  /** Returns whether a class is a JDK subtype of {@code kind}. Such subtypes keep its type parameters. */
  private static boolean isJdkSubtype(Class<?> kind, Class<?> raw) {
    return kind.isAssignableFrom(raw) && raw.getName().startsWith("java.util.");
  }

  private static Map<String, RecordComponent> components(Class<?> record) {
    Map<String, RecordComponent> components = new LinkedHashMap<>();
    Pattern self = Pattern.compile(Pattern.quote(record.getName()) + "(?![\\w$])");
    for (RecordComponent component : record.getRecordComponents()) {
      if (self.matcher(component.getGenericType().getTypeName()).find()) {
        throw new Unconvertible("the record " + record.getSimpleName() + " is recursive; make it a Value");
      }
      components.put(component.getName(), component);
    }
    return components;
  }

  private static Unconvertible unknown(Type type) {
    return new Unconvertible("the type " + type.getTypeName() + " has no counterpart in TLA+; use a String, an enum, "
        + "an integer, a boolean, a Set, List, Map, Optional or record of such, or make it a Value");
  }
}
