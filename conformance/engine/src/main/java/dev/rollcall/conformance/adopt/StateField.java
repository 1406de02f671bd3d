package dev.rollcall.conformance.adopt;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * A unit of state that is saved and restored: a field of the object under test, or the entire object. Immutable.
 *
 * @param name the name in error messages
 * @param get reads the field; null for the entire object
 * @param set assigns the field
 * @param copy takes the object under test and a value, and copies the value; null for immutable values
 * @param mayDiffer whether the field is annotated with {@link MayDiffer}
 * @param hasPartsThatMayDiffer whether its type has {@link MayDiffer} fields, which {@code equals} would compare
 */
record StateField(String name, MemberCall get, MemberCall set, BinaryOperator<Object> copy, boolean mayDiffer,
    boolean hasPartsThatMayDiffer) {

  boolean isCopied() {
    return copy != null;
  }

  /** Returns whether this is the entire object under test, rather than one of its fields. */
  boolean isEntireObject() {
    return get == null;
  }

  Object value(Object target) {
    return isEntireObject() ? target : get.on(target);
  }

  /**
   * Restores a saved value, and returns the object under test. If the entire object was saved, the saved value becomes
   * the object under test.
   */
  Object put(Object target, Object value) {
    if (isEntireObject()) {
      return value;
    }
    set.on(target, value);
    return target;
  }

  /** Handles {@link SpecState} on a type, where the entire object under test is saved and restored as one unit. */
  static Optional<StateField> ofEntireObject(SpecState annotation, AdapterMembers source, AdapterErrors errors) {
    Class<?> target = source.targetClass();
    if (annotation.copy().isEmpty()) {
      errors.add(source.spec().getSimpleName(), "@SpecState on a type needs the name of the method that copies the"
          + " object, such as @SpecState(copy = \"copy\")");
      return Optional.empty();
    }
    return copy(annotation.copy(), target, source, target.getSimpleName(), errors)
        .map(copy -> new StateField(target.getSimpleName(), null, null, copy, false, false));
  }

  /** @param initial the field's value in a new object */
  static Optional<StateField> ofField(Field field, SpecState annotation, AdapterMembers source, Object initial,
      AdapterErrors errors) {
    boolean mayDiffer = field.isAnnotationPresent(MayDiffer.class);
    String where = AdapterErrors.name(field);
    if (annotation.copy().isEmpty()) {
      checkEquals(field, initial, errors);
      return Optional.of(new StateField(where, MemberCall.of(field), MemberCall.setter(field), null, mayDiffer,
          MayDifferFields.occurIn(field.getGenericType())));
    }
    return copy(annotation.copy(), field.getType(), source, where, errors)
        .map(copy -> new StateField(where, MemberCall.of(field), MemberCall.setter(field), copy, mayDiffer, false));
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
      String name, Class<?> type, AdapterMembers source, String where, AdapterErrors errors) {
    Optional<Method> own = find(name, type, type);
    if (own.isPresent()) {
      MemberCall call = MemberCall.of(own.get());
      return Optional.of((target, original) -> call.on(original));
    }
    Optional<Method> ofAdapter = find(name, source.spec(), type, type);
    Optional<MemberCall> call = ofAdapter.map(source::call);
    if (call.isEmpty()) {
      errors.add(where, "there is no method " + name + " to copy it with; write " + type.getSimpleName() + " " + name
          + "() in " + type.getSimpleName() + ", or " + type.getSimpleName() + " " + name + "(" + type.getSimpleName()
          + ") in " + source.spec().getSimpleName());
    }
    return call.map(c -> (target, original) -> c.on(target, original));
  }

  private static Optional<Method> find(String name, Class<?> in, Class<?> returned, Class<?>... parameters) {
    return AdapterMembers.hierarchy(in).stream().flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .filter(method -> method.getName().equals(name) && Arrays.equals(method.getParameterTypes(), parameters))
        .filter(method -> !method.isBridge() && (method.getReturnType().isAssignableFrom(returned)
            || returned.isAssignableFrom(method.getReturnType())))
        .findFirst();
  }
}
