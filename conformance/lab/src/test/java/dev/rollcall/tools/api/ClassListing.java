package dev.rollcall.tools.api;

import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.conformance.tlc.StateHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the API of a public class, and the requirements on its subclasses. Inherited members are included, so moving a
 * member to a supertype is a compatible change.
 */
final class ClassListing {
  /** Interfaces that users call but never implement, so adding methods to them is compatible. */
  private static final Set<Class<?>> NEVER_IMPLEMENTED =
      Set.of(Actors.class, ClusterMember.class, ClusterMember.Builder.class, Fence.class, StateHandle.class);

  /** Modifiers omitted from signatures, because they do not affect callers or are listed separately. */
  private static final String MODIFIERS =
      "\\b(public|abstract|default|final|synchronized|strictfp|volatile|transient|sealed|non-sealed) ";

  private final Class<?> type;
  private final Listing listing;
  private final boolean extensible;

  private ClassListing(Class<?> type, Listing listing) {
    this.type = type;
    this.listing = listing;
    this.extensible = !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !NEVER_IMPLEMENTED.contains(type)
        && (type.isInterface() || Stream.of(type.getDeclaredConstructors()).anyMatch(ClassListing::isInherited));
  }

  static void add(Class<?> type, Listing listing) {
    new ClassListing(type, listing).add();
  }

  /** Adds a record's components as one feature, because a record pattern must match all of them, in order. */
  static void addComponents(Class<?> type, Listing listing) {
    if (type.isRecord()) {
      listing.offers(type.getName(),
          "exactly the components " + Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList());
    }
  }

  private void add() {
    offers(type.toGenericString().replaceAll(MODIFIERS + "|\\bstatic ", "").replace(type.getName(), "").strip());
    supertypes(type).filter(supertype -> Modifier.isPublic(erased(supertype).getModifiers()))
        .forEach(supertype -> offers("is a " + supertype.getTypeName()));
    Stream.of(type.getDeclaredConstructors()).filter(ClassListing::isInherited).forEach(this::add);
    ancestry(type).flatMap(ancestor -> Stream.of(ancestor.getDeclaredFields())).filter(this::isUsable)
        .forEach(this::add);
    ancestry(type).flatMap(ancestor -> Stream.of(ancestor.getDeclaredMethods()))
        .filter(method -> isUsable(method) && !method.isSynthetic() && !isOfObject(method)).forEach(this::add);
  }

  private void add(Constructor<?> constructor) {
    String signature = signature(constructor).replace("protected ", "").replace(type.getTypeName() + "(", "(");
    if (Modifier.isPublic(constructor.getModifiers()) && !Modifier.isAbstract(type.getModifiers())) {
      offers("new" + signature);
    }
    if (extensible) {
      offers("super" + signature);
    }
  }

  private void add(Field field) {
    offers(signature(field));
    if (Modifier.isStatic(field.getModifiers()) && !field.isEnumConstant()) {
      try {
        addValue(field.getName(), field.get(null));
      } catch (IllegalAccessException e) {
        throw new AssertionError(field + " is public, but cannot be read", e);
      }
    }
  }

  private void add(Method method) {
    String signature = signature(method);
    offers(signature);
    if (method.getDefaultValue() != null) {
      addValue(method.getName() + "()", method.getDefaultValue());
    } else if (extensible && Modifier.isAbstract(method.getModifiers()) && !isImplemented(method)) {
      listing.requires(type.getName(), "an implementation of " + signature);
    } else if (extensible && Modifier.isFinal(method.getModifiers())) {
      listing.requires(type.getName(), "no implementation of " + signature);
    }
  }

  private void addValue(String name, Object value) {
    addValue(listing, type.getName(), name, value);
  }

  /**
   * Adds a constant or default value to the API listing. A record gets one line per component, so that a new
   * component does not count as a changed value.
   */
  static void addValue(Listing listing, String subject, String name, Object value) {
    if (value instanceof Optional<?> optional && optional.isPresent()) {
      addValue(listing, subject, name, optional.get());
    } else if (value instanceof Record) {
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        try {
          component.getAccessor().setAccessible(true);
          addValue(listing, subject, name + "." + component.getName(), component.getAccessor().invoke(value));
        } catch (ReflectiveOperationException e) {
          throw new LinkageError(component + " cannot be read", e);
        }
      }
    } else if (value instanceof Object[] array) {
      listing.offers(subject, name + " = " + Arrays.toString(array));
    } else if (Stream.of(Number.class, Boolean.class, String.class, Duration.class, Enum.class, Optional.class,
        List.class, Class.class).anyMatch(readable -> readable.isInstance(value))) {
      listing.offers(subject, name + " = " + value);
    }
  }

  private void offers(String feature) {
    listing.offers(type.getName(), feature);
  }

  /** Returns a member's signature without its declaring class. */
  private static String signature(Member member) {
    String declared = member instanceof Executable code ? code.toGenericString() : ((Field) member).toGenericString();
    return declared.replaceAll(MODIFIERS, "")
        .replace(member.getDeclaringClass().getTypeName() + "." + member.getName(), member.getName());
  }

  private boolean isUsable(Member member) {
    Class<?> declaring = member.getDeclaringClass();
    if (declaring != type && declaring.isInterface() && member instanceof Method
        && Modifier.isStatic(member.getModifiers())) {
      return false; // Static methods of interfaces are not inherited.
    }
    return Modifier.isPublic(member.getModifiers()) || extensible && isInherited(member);
  }

  private static boolean isInherited(Member member) {
    return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
  }

  private static boolean isOfObject(Method method) {
    return Stream.of(Object.class.getDeclaredMethods()).anyMatch(own -> own.getName().equals(method.getName())
        && Arrays.equals(own.getParameterTypes(), method.getParameterTypes()));
  }

  /** Returns whether the type has or inherits an implementation of a supertype's abstract method. */
  private boolean isImplemented(Method method) {
    try {
      return !Modifier.isAbstract(type.getMethod(method.getName(), method.getParameterTypes()).getModifiers());
    } catch (NoSuchMethodException e) {
      return false; // getMethod does not find protected methods.
    }
  }

  /** Returns the type and its Rollcall supertypes. Members inherited from the JDK are not part of our API. */
  private static Stream<Class<?>> ancestry(Class<?> type) {
    return Stream.concat(Stream.of(type), supertypes(type).map(ClassListing::erased).filter(ClassListing::isOurs));
  }

  private static Stream<Type> supertypes(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(supertype -> supertype != Object.class)
        .flatMap(supertype -> Stream.concat(Stream.of(supertype),
            isOurs(erased(supertype)) ? supertypes(erased(supertype)) : Stream.empty()));
  }

  private static Class<?> erased(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("dev.rollcall.");
  }
}
