package dev.rollcall.conformance.adopt;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the fields that {@link MayDiffer} names. */
final class MayDifferFields {
  private MayDifferFields() {}

  /** Returns the fields that a class and its supertypes declare as {@link MayDiffer}. */
  static Set<Field> declaredBy(Class<?> owner, AdapterErrors errors) {
    Set<Field> fields = new HashSet<>();
    for (Class<?> type : AdapterMembers.hierarchy(owner)) {
      for (MayDiffer declared : type.getAnnotationsByType(MayDiffer.class)) {
        find(type, declared, errors).ifPresent(fields::add);
      }
      if (!AdapterMembers.isJdkClass(type)) {
        Arrays.stream(type.getDeclaredFields()).filter(field -> field.isAnnotationPresent(MayDiffer.class))
            .forEach(fields::add);
      }
    }
    return fields;
  }

  private static Optional<Field> find(Class<?> on, MayDiffer declared, AdapterErrors errors) {
    Class<?> of = declared.of() == void.class ? on : declared.of();
    Optional<Field> found = Arrays.stream(of.getDeclaredFields())
        .filter(field -> field.getName().equals(declared.field())).findFirst();
    if (found.isEmpty()) {
      errors.add(on.getSimpleName(), "@MayDiffer names the field \"" + declared.field() + "\" of " + of.getName()
          + ", which has no such field; it has "
          + Arrays.stream(of.getDeclaredFields()).map(Field::getName).sorted().toList());
    }
    return found;
  }

  /** Returns whether a type uses {@link MayDiffer}. Searches its type arguments and record components recursively. */
  static boolean occurIn(Type type) {
    return occurIn(type, new HashSet<>());
  }

  private static boolean occurIn(Type type, Set<Type> seen) {
    if (!seen.add(type)) {
      return false;
    } else if (type instanceof ParameterizedType generic) {
      return occurIn(generic.getRawType(), seen)
          || Arrays.stream(generic.getActualTypeArguments()).anyMatch(argument -> occurIn(argument, seen));
    } else if (type instanceof WildcardType wildcard) {
      return occurIn(wildcard.getUpperBounds()[0], seen);
    }
    return type instanceof Class<?> plain && (!declaredBy(plain, new AdapterErrors(plain)).isEmpty()
        || (plain.isRecord() && Arrays.stream(plain.getRecordComponents())
            .anyMatch(component -> occurIn(component.getGenericType(), seen))));
  }
}
