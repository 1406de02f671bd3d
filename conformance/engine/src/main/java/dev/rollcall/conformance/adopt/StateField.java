package dev.rollcall.conformance.adopt;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * A place that goes back to where it was: a field of the driven object, or the object itself. Immutable.
 *
 * @param name what messages call it
 * @param get reads the field; null for the object itself
 * @param set puts a value into it
 * @param copy makes a copy of a value, given the driven object and it; null where values never change
 * @param mayDiffer whether the field is declared to make no difference
 * @param hasPartsThatMayDiffer whether its type names fields to ignore, which {@code equals} would compare
 */
record StateField(String name, Call get, Call set, BinaryOperator<Object> copy, boolean mayDiffer,
    boolean hasPartsThatMayDiffer) {

  boolean isCopied() {
    return copy != null;
  }

  /** Returns whether it is the object itself. */
  boolean isWhole() {
    return get == null;
  }

  Object value(Object driven) {
    return isWhole() ? driven : get.on(driven);
  }

  /** Puts a value in its place, and returns the object that is driven from now on. */
  Object put(Object driven, Object value) {
    if (isWhole()) {
      return value;
    }
    set.on(driven, value);
    return driven;
  }

  /** Returns the driven object as a whole. */
  static Optional<StateField> ofWhole(SpecState annotation, Source source, AdapterErrors errors) {
    Class<?> driven = source.driven();
    if (annotation.copy().isEmpty()) {
      errors.add(source.spec().getSimpleName(), "@SpecState on a type needs the name of the method that copies the"
          + " object, such as @SpecState(copy = \"copy\")");
      return Optional.empty();
    }
    return copy(annotation.copy(), driven, source, driven.getSimpleName(), errors)
        .map(copy -> new StateField(driven.getSimpleName(), null, null, copy, false, false));
  }

  /** @param initial what the field holds at first */
  static Optional<StateField> ofField(Field field, SpecState annotation, Source source, Object initial,
      AdapterErrors errors) {
    boolean mayDiffer = field.isAnnotationPresent(MayDiffer.class);
    String where = AdapterErrors.name(field);
    if (annotation.copy().isEmpty()) {
      checkEquals(field, initial, errors);
      return Optional.of(new StateField(where, Call.of(field), Call.setting(field), null, mayDiffer,
          MayDifferFields.occurIn(field.getGenericType())));
    }
    return copy(annotation.copy(), field.getType(), source, where, errors)
        .map(copy -> new StateField(where, Call.of(field), Call.setting(field), copy, mayDiffer, false));
  }

  private static void checkEquals(Field field, Object initial, AdapterErrors errors) {
    boolean isOpen = field.getType().isInterface() || field.getType() == Object.class;
    Class<?> type = isOpen && initial != null ? initial.getClass() : field.getType();
    if (type.isPrimitive() || type.isInterface()) {
      return;
    }
    String name = type.getName();
    boolean changes = (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
        && name.startsWith("java.util.") && !name.startsWith("java.util.Immutable")
        && !name.startsWith("java.util.Collections$");
    if (changes) {
      errors.add(field, "it holds a " + type.getSimpleName() + ", which can change; name the method that copies it in"
          + " @SpecState(copy = \"...\"), or hold an immutable copy");
    } else if (type.isArray() || Arrays.stream(type.getMethods()).noneMatch(StateField::isEquals)) {
      errors.add(field, "it holds a " + type.getSimpleName() + ", which has no equals of its own; name the method that"
          + " copies it in @SpecState(copy = \"...\"), or give it equals if it never changes");
    }
  }

  private static boolean isEquals(Method method) {
    return method.getName().equals("equals") && Arrays.equals(method.getParameterTypes(), new Class<?>[] {Object.class})
        && method.getDeclaringClass() != Object.class;
  }

  private static Optional<BinaryOperator<Object>> copy(
      String name, Class<?> type, Source source, String where, AdapterErrors errors) {
    Optional<Method> own = find(name, type, type);
    if (own.isPresent()) {
      Call call = Call.of(own.get());
      return Optional.of((driven, original) -> call.on(original));
    }
    Optional<Method> ofAdapter = find(name, source.spec(), type, type);
    Optional<Call> call = ofAdapter.map(source::call);
    if (call.isEmpty()) {
      errors.add(where, "there is no method " + name + " to copy it with; write " + type.getSimpleName() + " " + name
          + "() in " + type.getSimpleName() + ", or " + type.getSimpleName() + " " + name + "(" + type.getSimpleName()
          + ") in " + source.spec().getSimpleName());
    }
    return call.map(c -> (driven, original) -> c.on(driven, original));
  }

  private static Optional<Method> find(String name, Class<?> in, Class<?> returned, Class<?>... parameters) {
    return Source.lineage(in).stream().flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .filter(method -> method.getName().equals(name) && Arrays.equals(method.getParameterTypes(), parameters))
        .filter(method -> !method.isBridge() && (method.getReturnType().isAssignableFrom(returned)
            || returned.isAssignableFrom(method.getReturnType())))
        .findFirst();
  }
}
