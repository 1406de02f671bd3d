package dev.rollcall.tools.simulate.upgrade;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Converts objects between two builds of Rollcall that have the same class names in different class loaders. Records,
 * enums and exceptions are copied by name. Interfaces are wrapped in a proxy that translates each call. Thread-safe.
 */
final class BuildBridge {
  static final String ROOT = "dev.rollcall.";

  private final ClassLoader target;
  private final Map<String, UnaryOperator<Object>> special;
  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();
  private final Map<Call, Optional<Method>> methods = new ConcurrentHashMap<>();
  private BuildBridge back;

  /** @param special custom converters, keyed by the target's class name relative to the root package */
  BuildBridge(ClassLoader target, Map<String, UnaryOperator<Object>> special) {
    this.target = target;
    this.special = special;
  }

  /** Creates the bridge that converts objects in the opposite direction, from the target build to the source build. */
  BuildBridge back(ClassLoader source, Map<String, UnaryOperator<Object>> special) {
    back = new BuildBridge(source, special);
    back.back = this;
    return back;
  }

  /** Returns whether each build loads its own copy of the class, so that instances must be converted. */
  static boolean isTranslated(String name) {
    return name.startsWith(ROOT) && !name.startsWith(ROOT + "store.");
  }

  private record Call(Class<?> of, Method method) {}

  private record Result(Object original, Object translated) {}

  /** How to copy a record between builds: the target's constructor, and the source's accessor for each argument. */
  private record Shape(Constructor<?> constructor, Type[] types, List<Method> accessors) {}

  /** Converts the value to the target build's class with this name, relative to the root package. */
  Object named(String name, Object value) {
    return unchecked(() -> to(target.loadClass(ROOT + name), value));
  }

  /** Wraps the object in a proxy that implements an interface of the target build. */
  <T> T as(Class<T> type, Object object) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Calls(object)));
  }

  private Object to(Type wanted, Object value) {
    Class<?> type = wanted instanceof ParameterizedType generic ? (Class<?>) generic.getRawType()
        : wanted instanceof Class<?> plain ? plain : Object.class;
    Type[] of = wanted instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
    if (isTranslated(type.getName())) {
      return toOther(type, value);
    } else if (of.length == 0 || value == null) {
      return value;
    } else if (value instanceof Optional<?> optional) {
      return optional.map(element -> to(of[0], element));
    } else if (value instanceof CompletableFuture<?> future) {
      return future.thenApply(element -> to(of[0], element));
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> sorted = new TreeMap<>();
      map.forEach((key, element) -> sorted.put(to(of[0], key), to(of[1], element)));
      return sorted;
    } else if (value instanceof Collection<?> elements) {
      List<Object> translated = elements.stream().map(element -> to(of[0], element)).toList();
      return value instanceof SortedSet ? new TreeSet<>(translated)
          : value instanceof Set ? new LinkedHashSet<>(translated) : translated;
    }
    return value;
  }

  private Object toOther(Class<?> type, Object value) {
    UnaryOperator<Object> given = special.get(type.getName().substring(ROOT.length()));
    if (given != null) {
      return given.apply(value);
    } else if (value == null) {
      return null;
    } else if (type.isInterface()) {
      return as(type, value);
    } else if (type.isEnum()) {
      return unchecked(() -> type.getField(((Enum<?>) value).name()).get(null));
    } else if (type.isRecord()) {
      return unchecked(() -> copy(shapes.computeIfAbsent(type, wanted -> shape(wanted, value.getClass())), value));
    }
    throw new IllegalArgumentException("no converter for " + type.getName());
  }

  private static Shape shape(Class<?> type, Class<?> from) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] raw = new Class<?>[components.length];
    Type[] types = new Type[components.length];
    List<Method> accessors = new ArrayList<>();
    for (int i = 0; i < components.length; i++) {
      raw[i] = components[i].getType();
      types[i] = components[i].getGenericType();
      accessors.add(Objects.requireNonNull(method(from, components[i].getName(), 0),
          () -> "the builds' components of " + type.getName() + " differ; give PreviousBuild a converter for it"));
    }
    return unchecked(() -> new Shape(type.getDeclaredConstructor(raw), types, accessors));
  }

  private Object copy(Shape shape, Object value) throws ReflectiveOperationException {
    Object[] arguments = new Object[shape.types.length];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = to(shape.types[i], shape.accessors.get(i).invoke(value));
    }
    return shape.constructor.newInstance(arguments);
  }

  /** Returns the public method with the given name and parameter count, or null if there is none. */
  static Method method(Class<?> type, String name, int parameters) {
    for (Method method : type.getMethods()) {
      if (method.getName().equals(name) && method.getParameterCount() == parameters && !method.isBridge()) {
        method.setAccessible(true);
        return method;
      }
    }
    return null;
  }

  static <T> T unchecked(Callable<T> call) {
    try {
      return call.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Forwards the target build's calls to an object of the source build. */
  private final class Calls implements InvocationHandler {
    private final Object object;
    /** Caches each method's latest translated result, because most calls return an unchanged object. */
    private final Map<Method, Result> latest = new ConcurrentHashMap<>();

    Calls(Object object) {
      this.object = object;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      Optional<Method> found = methods.computeIfAbsent(new Call(object.getClass(), method), call -> Optional.ofNullable(
          method(call.of, method.getName(), method.getParameterCount())));
      if (found.isEmpty()) {
        return InvocationHandler.invokeDefault(proxy, method, arguments);
      }
      Method own = found.get();
      Type[] types = own.getGenericParameterTypes();
      Object[] translated = new Object[types.length];
      for (int i = 0; i < types.length; i++) {
        translated[i] = back.to(types[i], arguments[i]);
      }
      try {
        Object result = own.invoke(object, translated);
        if (result == null || !isTranslated(method.getReturnType().getName())) {
          return to(method.getGenericReturnType(), result);
        }
        Result known = latest.get(method);
        if (known == null || known.original != result) {
          known = new Result(result, toOther(method.getReturnType(), result));
          latest.put(method, known);
        }
        return known.translated;
      } catch (InvocationTargetException e) {
        throw translate(e.getCause());
      }
    }

    private Throwable translate(Throwable failure) {
      String name = failure.getClass().getName();
      if (!isTranslated(name)) {
        return failure;
      }
      return unchecked(() -> (Throwable) target.loadClass(name).getConstructor(String.class)
          .newInstance(failure.getMessage()));
    }
  }
}
