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
final class AdapterMembers {
  private final Class<?> spec;
  private final Class<?> targetClass;
  private final AdapterErrors errors;
  /** The bound methods of the adapter interface; empty if the class under test implements it. */
  private final Map<Method, MemberCall> interfaceCalls = new HashMap<>();

  /**
   * @param spec the annotated type
   * @param targetClass the class under test, which must extend {@code spec} unless that is an interface
   */
  AdapterMembers(Class<?> spec, Class<?> targetClass, AdapterErrors errors) {
    this.spec = spec;
    this.targetClass = targetClass;
    this.errors = errors;
    if (!spec.isAssignableFrom(targetClass)) {
      hierarchy(spec).forEach(type -> Arrays.stream(type.getDeclaredMethods()).forEach(this::bind));
    }
  }

  Class<?> spec() {
    return spec;
  }

  Class<?> targetClass() {
    return targetClass;
  }

  /** Returns the methods with an annotation, those of subtypes first. */
  <A extends Annotation> Map<Method, A> methods(Class<A> annotation) {
    Map<List<Object>, Method> bySignature = new LinkedHashMap<>();
    for (Class<?> type : hierarchy(spec)) {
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

  <A extends Annotation> Map<Member, A> members(Class<A> annotation) {
    Map<Member, A> found = new LinkedHashMap<>(methods(annotation));
    found.putAll(fields(annotation));
    return found;
  }

  /** Returns an invoker for a field or method. If the member is inaccessible, records an error and returns null. */
  MemberCall call(Member member) {
    try {
      return member instanceof Field field ? MemberCall.of(field)
          : spec.isAssignableFrom(targetClass) ? MemberCall.of((Method) member) : interfaceCalls.get(member);
    } catch (Unconvertible e) {
      errors.add(member, e.getMessage());
      return null;
    }
  }

  private void bind(Method method) {
    try {
      if (Modifier.isAbstract(method.getModifiers())) {
        interfaceCalls.put(method, MemberCall.of(matchingMethod(method)));
      } else if (!method.isSynthetic()) {
        interfaceCalls.put(method,
            Modifier.isStatic(method.getModifiers()) ? MemberCall.of(method) : ofDefault(method));
      }
    } catch (Unconvertible e) {
      errors.add(method, e.getMessage());
    }
  }

  private Method matchingMethod(Method named) {
    Method method = hierarchy(targetClass).stream().flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .filter(m -> m.getName().equals(named.getName()) && !m.isBridge()
            && Arrays.equals(m.getParameterTypes(), named.getParameterTypes()))
        .findFirst()
        .orElseThrow(() -> new Unconvertible(targetClass.getName() + " has no method of this name with these"
            + " parameters; match the class's method, or add a default body"));
    Class<?> declaredType = named.getReturnType();
    if (!declaredType.isAssignableFrom(method.getReturnType()) && !widens(method.getReturnType(), declaredType)) {
      throw new Unconvertible("it returns " + declaredType.getSimpleName() + " here, but " + method.getReturnType()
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

  private MemberCall ofDefault(Method method) {
    Class<?> declaring = method.getDeclaringClass();
    MethodHandle body = MemberCall.handle(method,
        () -> MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).unreflectSpecial(method, declaring));
    return new MemberCall(body, method.getParameterCount(), this::asInterface);
  }

  private Object asInterface(Object object) {
    InvocationHandler handler = (proxy, method, arguments) -> {
      Object[] given = arguments == null ? MemberCall.NO_ARGUMENTS : arguments;
      MemberCall call = interfaceCalls.get(method);
      return call == null ? method.invoke(object, given) : call.on(object, given);
    };
    return Proxy.newProxyInstance(spec.getClassLoader(), new Class<?>[] {spec}, handler);
  }

  /** Returns the static and instance fields of a class and of its superclasses outside the JDK. */
  static List<Field> allFields(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> at = type; at != null && !isJdkClass(at); at = at.getSuperclass()) {
      fields.addAll(Arrays.asList(at.getDeclaredFields()));
    }
    return fields;
  }

  static List<Field> instanceFields(Class<?> type) {
    return allFields(type).stream().filter(field -> !Modifier.isStatic(field.getModifiers())).toList();
  }

  static boolean isJdkClass(Class<?> type) {
    return type.getName().matches("(java|javax|jdk|sun|com\\.sun)\\..*");
  }

  /** Returns a class, followed by all its superclasses and interfaces. */
  static Set<Class<?>> hierarchy(Class<?> type) {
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
