package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.WrongMethodTypeException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the annotated members of an adapter, and binds them to the object under test. They may be declared by the
 * object's class, by its supertypes, or by a separate interface. An override inherits the annotation.
 *
 * <p>If the object does not implement the interface, each abstract method is bound to the object's method with the same
 * name and parameters, whatever its visibility. Default methods run on a proxy that delegates to the object.
 */
final class Source {
  private final Class<?> spec;
  private final Class<?> driven;
  private final AdapterErrors errors;
  /** The bound methods of the adapter interface; empty if the class under test implements it. */
  private final Map<Method, Call> ofInterface = new HashMap<>();

  /**
   * @param spec the annotated type
   * @param driven the class under test, which must extend {@code spec} unless that is an interface
   */
  Source(Class<?> spec, Class<?> driven, AdapterErrors errors) {
    this.spec = spec;
    this.driven = driven;
    this.errors = errors;
    if (!spec.isAssignableFrom(driven)) {
      lineage(spec).forEach(type -> Arrays.stream(type.getDeclaredMethods()).forEach(this::bind));
    }
  }

  Class<?> spec() {
    return spec;
  }

  Class<?> driven() {
    return driven;
  }

  /** Returns the methods with an annotation, those of subtypes first. */
  <A extends Annotation> Map<Method, A> methods(Class<A> annotation) {
    Map<List<Object>, Method> bySignature = new LinkedHashMap<>();
    for (Class<?> type : lineage(spec)) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.isAnnotationPresent(annotation) && !method.isBridge()) {
          bySignature.putIfAbsent(List.of(method.getName(), List.of(method.getParameterTypes())), method);
        }
      }
    }
    Map<Method, A> found = new LinkedHashMap<>();
    bySignature.values().forEach(method -> found.put(method, method.getAnnotation(annotation)));
    return found;
  }

  <A extends Annotation> Map<Field, A> fields(Class<A> annotation) {
    Map<Field, A> found = new LinkedHashMap<>();
    allFields(spec).stream().filter(field -> field.isAnnotationPresent(annotation))
        .forEach(field -> found.put(field, field.getAnnotation(annotation)));
    return found;
  }

  /** Returns the methods and fields with an annotation. */
  <A extends Annotation> Map<Member, A> members(Class<A> annotation) {
    Map<Member, A> found = new LinkedHashMap<>(methods(annotation));
    found.putAll(fields(annotation));
    return found;
  }

  /** Returns the call for a member. If the member is inaccessible, records an error and returns null. */
  Call call(Member member) {
    try {
      return member instanceof Field field ? Call.of(field)
          : spec.isAssignableFrom(driven) ? Call.of((Method) member) : ofInterface.get(member);
    } catch (Unconvertible e) {
      errors.add(member, e.getMessage());
      return null;
    }
  }

  private void bind(Method method) {
    try {
      if (Modifier.isAbstract(method.getModifiers())) {
        ofInterface.put(method, Call.of(namesake(method)));
      } else if (!method.isSynthetic()) {
        ofInterface.put(method, Modifier.isStatic(method.getModifiers()) ? Call.of(method) : ofDefault(method));
      }
    } catch (Unconvertible e) {
      errors.add(method, e.getMessage());
    }
  }

  private Method namesake(Method named) {
    Method method = lineage(driven).stream().flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .filter(m -> m.getName().equals(named.getName()) && !m.isBridge()
            && Arrays.equals(m.getParameterTypes(), named.getParameterTypes()))
        .findFirst().orElseThrow(() -> new Unconvertible(driven.getName() + " has no method of this name with these"
            + " parameters; match the class's method, or add a default body"));
    Class<?> promised = named.getReturnType();
    if (!promised.isAssignableFrom(method.getReturnType()) && !widens(method.getReturnType(), promised)) {
      throw new Unconvertible("it returns " + promised.getSimpleName() + " here, but " + method.getReturnType()
          .getSimpleName() + " in " + method.getDeclaringClass().getName() + "; the types must match");
    }
    return method;
  }

  /** Returns whether one type converts to the other by primitive widening, boxing or unboxing. */
  private static boolean widens(Class<?> from, Class<?> to) {
    try {
      return from != void.class && to != void.class && (from.isPrimitive() || to.isPrimitive())
          && MethodHandles.zero(from).asType(MethodType.methodType(to)) != null;
    } catch (WrongMethodTypeException e) {
      return false;
    }
  }

  private Call ofDefault(Method method) {
    Class<?> declaring = method.getDeclaringClass();
    MethodHandle body = Call.handle(method,
        () -> MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).unreflectSpecial(method, declaring));
    return new Call(body, method.getParameterCount(), this::asInterface);
  }

  private Object asInterface(Object object) {
    InvocationHandler handler = (proxy, method, arguments) -> {
      Object[] given = arguments == null ? Call.NO_ARGUMENTS : arguments;
      Call call = ofInterface.get(method);
      return call == null ? method.invoke(object, given) : call.on(object, given);
    };
    return Proxy.newProxyInstance(spec.getClassLoader(), new Class<?>[] {spec}, handler);
  }

  /** Returns the static and instance fields of a class and of its superclasses outside the JDK. */
  static List<Field> allFields(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> at = type; at != null && !isOfJdk(at); at = at.getSuperclass()) {
      fields.addAll(Arrays.asList(at.getDeclaredFields()));
    }
    return fields;
  }

  static List<Field> instanceFields(Class<?> type) {
    return allFields(type).stream().filter(field -> !Modifier.isStatic(field.getModifiers())).toList();
  }

  static boolean isOfJdk(Class<?> type) {
    return type.getName().matches("(java|javax|jdk|sun|com\\.sun)\\..*");
  }

  /** Returns a class, followed by all its superclasses and interfaces. */
  static Set<Class<?>> lineage(Class<?> type) {
    Set<Class<?>> all = new LinkedHashSet<>();
    for (Class<?> at = type; at != null; at = at.getSuperclass()) {
      all.add(at);
    }
    List.copyOf(all).forEach(at -> addInterfaces(at, all));
    return all;
  }

  private static void addInterfaces(Class<?> type, Set<Class<?>> all) {
    for (Class<?> implemented : type.getInterfaces()) {
      all.add(implemented);
      addInterfaces(implemented, all);
    }
  }
}
