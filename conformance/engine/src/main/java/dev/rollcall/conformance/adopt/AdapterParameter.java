package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import dev.rollcall.conformance.trace.Value;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * A parameter of an annotated method. Immutable.
 *
 * @param where the method's name in error messages
 * @param name the parameter's name in the specification
 * @param domain the set that {@link In} names, or an empty string
 * @param values all values of an enum or boolean parameter without a domain; otherwise empty
 * @param conversion converts a TLA+ value to the Java argument
 * @param hint whether this is a {@link Wanted} parameter, in which case {@code name} is a variable
 */
record AdapterParameter(
    String where, String name, String domain, List<Value> values, Function<Value, Object> conversion, boolean hint) {

  /**
   * Returns the parameters of a method.
   *
   * @param needsDomain whether each parameter must have a domain
   */
  static List<AdapterParameter> of(Method method, boolean needsDomain, AdapterErrors errors) {
    List<AdapterParameter> all = new ArrayList<>();
    java.lang.reflect.Parameter[] declared = method.getParameters();
    for (int i = 0; i < declared.length; i++) {
      try {
        AdapterParameter parameter = of(method, declared[i], i + 1, errors);
        all.add(parameter);
        if (needsDomain && !parameter.hint && parameter.domain.isEmpty() && parameter.values.isEmpty()) {
          errors.add(method,
              "parameter " + parameter.name + " has no domain; put @In(\"Name\") before it, naming"
                  + " a set of the spec, such as a CONSTANT, or a @SpecDomain");
        }
      } catch (Unconvertible e) {
        errors.add(method, "parameter " + (i + 1) + ": " + e.getMessage());
      }
    }
    return all;
  }

  private static AdapterParameter of(
      Method method, java.lang.reflect.Parameter declared, int place, AdapterErrors errors) {
    String where = AdapterErrors.name(method);
    Type type = declared.getParameterizedType();
    Wanted wanted = declared.getAnnotation(Wanted.class);
    if (wanted != null) {
      return new AdapterParameter(where, wanted.value(), "", List.of(), hint(type), true);
    }
    SpecParam named = declared.getAnnotation(SpecParam.class);
    if (named == null && !declared.isNamePresent()) {
      errors.add(method, "parameter " + place + " has no name, as the class is compiled without -parameters; put"
          + " @SpecParam(\"name\") before it, or compile with -parameters");
    }
    In domain = declared.getAnnotation(In.class);
    return new AdapterParameter(where, named == null ? declared.getName() : named.value(),
        domain == null ? "" : domain.value(), domain == null ? valuesOf(declared.getType()) : List.of(),
        TypeConversion.fromValue(type), false);
  }

  /** Returns the TLA+ to Java conversion for a {@link Wanted} parameter. A missing value becomes null, 0 or false. */
  private static Function<Value, Object> hint(Type type) {
    Function<Value, Object> conversion = TypeConversion.fromValue(type);
    Object nothing =
        type == boolean.class ? (Object) false : type == long.class ? (Object) 0L : type == int.class ? 0 : null;
    return value -> value == null ? nothing : conversion.apply(value);
  }

  private static List<Value> valuesOf(Class<?> type) {
    if (type == boolean.class || type == Boolean.class) {
      return List.of(Value.of(false), Value.of(true));
    }
    return type.isEnum()
        ? Arrays.stream(type.getEnumConstants()).map(constant -> Value.of(((Enum<?>) constant).name())).toList()
        : List.of();
  }
}
