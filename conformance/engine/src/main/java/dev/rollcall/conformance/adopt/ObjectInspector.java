package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;

/**
 * Takes deep snapshots of an object graph by reflection, as {@link SpecState} describes. Snapshots are immutable, and
 * two are equal if and only if the graph has not changed. Not thread-safe.
 *
 * <p>Reflection finds the fields that a user would forget to list. Objects are never copied, which could create
 * unreachable states.
 */
final class ObjectInspector {
  /** Path segments for a map key, and for an element of an unordered collection. */
  private static final Object KEY = "key";
  private static final Object ELEMENT = "element";

  private final Set<Field> mayDiffer;
  private final Set<Class<?>> immutable;
  private final Object holder;
  private final Map<Class<?>, Shape> shapes = new HashMap<>();
  /** The objects on the path from the root to the current object. */
  private final List<Object> ancestors = new ArrayList<>();
  /** The path to the current object: the root's name, then one field, index or key per level. */
  private final List<Object> steps = new ArrayList<>();
  /** One error message per unreadable class. It describes the first instance found. */
  private final Map<Class<?>, String> uninspectable = new LinkedHashMap<>();
  /** The {@link MayDiffer} fields in effect here. The classes of the enclosing objects declare them. */
  private final List<Field> ignoredByAncestors = new ArrayList<>();
  private boolean omitsIgnored;
  private boolean lenient;
  private Aliasing aliasing;

  /**
   * @param mayDiffer the fields declared as {@link MayDiffer}
   * @param immutable the classes declared as immutable
   * @param holder the adapter that owns the inspected state, or null; references back to it are not followed
   */
  ObjectInspector(Set<Field> mayDiffer, Set<Class<?>> immutable, Object holder) {
    this.mayDiffer = mayDiffer;
    this.immutable = immutable;
    this.holder = holder;
  }

  /**
   * Returns a deep snapshot of an object.
   *
   * @param path the object's name in error messages
   * @throws BadAdapterException if any reachable object cannot be inspected; the message gives one example per class
   */
  Object snapshot(String path, Object object) {
    return snapshot(path, object, null);
  }

  /** Returns a deep snapshot. Also records which references are aliases, except in {@link MayDiffer} fields. */
  Object snapshot(String path, Object object, Aliasing references) {
    return inspectRoot(path, object, false, false, references);
  }

  /** Returns a deep snapshot that omits {@link MayDiffer} fields. */
  Object hidden(String path, Object object) {
    return inspectRoot(path, object, true, false, null);
  }

  /** Returns a deep snapshot of an object that must not change. Unreadable nested objects are assumed constant. */
  Object constant(String path, Object object) {
    return inspectRoot(path, object, false, true, null);
  }

  private Object inspectRoot(String path, Object object, boolean without, boolean trusting, Aliasing references) {
    aliasing = references;
    omitsIgnored = without;
    lenient = trusting;
    ancestors.clear();
    ignoredByAncestors.clear();
    uninspectable.clear();
    steps.clear();
    steps.add(path);
    Object seen = inspect(object);
    if (!uninspectable.isEmpty()) {
      throw new BadAdapterException("these objects cannot be inspected:\n  "
          + String.join("\n  ", uninspectable.values())
          + "\nIf no step depends on it, say so with @MayDiffer. If it never"
          + " changes, name its class in @SpecState(immutable = ...)");
    }
    return seen;
  }

  /** Formats a path for error messages, such as {@code lock.held[a]}. */
  static String path(List<Object> steps) {
    StringBuilder path = new StringBuilder().append(steps.get(0));
    steps.subList(1, steps.size()).forEach(
        step -> path.append(step instanceof Part ? step : "[" + step + "]"));
    return path.toString();
  }

  private Object inspect(Object step, Object object) {
    steps.set(steps.size() - 1, step);
    return inspect(object);
  }

  private Object inspect(Object object) {
    if (object == null) {
      return null;
    }
    Shape shape = shapes.get(object.getClass());
    if (shape == null) {
      shape = Shape.of(object.getClass(), mayDiffer, immutable);
      shapes.put(object.getClass(), shape);
    }
    if (shape == Shape.PLAIN) {
      return object;
    } else if (shape.obstacle != null) {
      return opaque(object.getClass(), shape.obstacle);
    } else if (lenient && shape.extendsJdk) {
      // Compare only the class. A field that is declared irrelevant or constant may hold an object such as a test
      // clock, which changes and is shared between copies.
      return new ObjectSnapshot.Opaque(object.getClass());
    }
    for (int i = ancestors.size() - 1; i >= 0; i--) {
      if (ancestors.get(i) == object) {
        return new ObjectSnapshot.Loop(ancestors.size() - i);
      }
    }
    if (object == holder) {
      return new ObjectSnapshot.Loop(ancestors.size() + 1);
    }
    if (aliasing != null && !lenient) {
      aliasing.addReference(object, shape.mutability, steps);
    }
    ancestors.add(object);
    steps.add(null);
    Object seen =
        shape.contents != null && shape.names.isEmpty() ? contents(object, shape) : fields(object, shape);
    steps.removeLast();
    ancestors.removeLast();
    return seen;
  }

  private Object opaque(Class<?> type, String obstacle) {
    if (!lenient) {
      uninspectable.computeIfAbsent(type, first -> path(steps) + " is a " + type.getName()
          + (obstacle.isEmpty() ? "" : ": " + obstacle));
    }
    return new ObjectSnapshot.Opaque(type);
  }

  private Object fields(Object object, Shape shape) {
    List<Object> values = new ArrayList<>(shape.names.size());
    if (shape.contents != null) {
      values.add(contents(object, shape));
    }
    boolean outer = lenient;
    int declaredOutside = ignoredByAncestors.size();
    ignoredByAncestors.addAll(shape.declared);
    for (Part part : shape.fields) {
      boolean differs = part.mayDiffer || ignoredByAncestors.contains(part.field);
      lenient = outer || differs;
      values.add(differs && omitsIgnored ? ObjectSnapshot.LEFT_OUT : inspect(part, part.call.on(object)));
    }
    ignoredByAncestors.subList(declaredOutside, ignoredByAncestors.size()).clear();
    lenient = outer;
    return new ObjectSnapshot(object.getClass(), shape.names, values.toArray());
  }

  private Object contents(Object object, Shape shape) {
    Object contents = shape.contents.apply(object);
    if (contents instanceof Map<?, ?> map) {
      return entries(map);
    } else if (contents instanceof Collection<?> collection) {
      return hasOrder(collection) ? list(collection.toArray()) : bag(elements(collection));
    }
    return contents instanceof Object[] parts ? list(parts) : contents;
  }

  /** Returns whether the order of a collection's elements is part of its state. */
  private static boolean hasOrder(Collection<?> collection) {
    return !(collection instanceof Set && !(collection instanceof LinkedHashSet)
        || collection instanceof PriorityQueue || collection instanceof PriorityBlockingQueue);
  }

  private List<Object> list(Object[] elements) {
    List<Object> seen = new ArrayList<>(elements.length);
    for (Object element : elements) {
      seen.add(inspect(seen.size(), element));
    }
    return seen;
  }

  private List<Object> elements(Collection<?> collection) {
    List<Object> seen = new ArrayList<>(collection.size());
    collection.forEach(element -> seen.add(inspect(ELEMENT, element)));
    return seen;
  }

  private Object entries(Map<?, ?> map) {
    Map<Object, Object> seen = new LinkedHashMap<>();
    List<Object> pairs = new ArrayList<>(map.size());
    map.forEach((key, value) -> {
      Object seenKey = inspect(KEY, key);
      Object seenValue = inspect(seenKey, value);
      seen.put(seenKey, seenValue);
      pairs.add(Arrays.asList(seenKey, seenValue));
    });
    if (map instanceof LinkedHashMap) {
      return pairs;
    }
    return seen.size() == pairs.size() ? seen : bag(pairs);
  }

  /** Returns the snapshots as a multiset, because distinct elements can have equal snapshots. */
  private static Object bag(List<Object> elements) {
    Set<Object> distinct = new HashSet<>(elements);
    if (distinct.size() == elements.size()) {
      return distinct;
    }
    Map<Object, Integer> counts = new HashMap<>();
    elements.forEach(element -> counts.merge(element, 1, Integer::sum));
    return counts;
  }

  /** The shallow mutability of an object, ignoring its {@link MayDiffer} fields. */
  enum Mutability {
    IMMUTABLE,
    /** A read-only view of a collection or map. */
    UNMODIFIABLE,
    MUTABLE
  }

  private record Part(Field field, MemberCall call, boolean mayDiffer) {
    @Override
    public String toString() {
      return "." + field.getName();
    }
  }

  /**
   * Describes how to inspect the instances of one class. Immutable.
   *
   * @param names the field names, plus a label for any contents; empty if the class has contents but no fields
   * @param contents extracts the contents of an array or JDK object; null for other classes
   * @param obstacle why the class cannot be inspected, with a suggested fix; null for an inspectable class
   * @param declared the {@link MayDiffer} fields that the class itself declares
   * @param extendsJdk whether the class extends a stateless abstract JDK class, such as {@code Clock}
   */
  private record Shape(
      List<String> names, List<Part> fields, Function<Object, Object> contents, Mutability mutability, String obstacle,
      Set<Field> declared, boolean extendsJdk) {

    /** Describes a class of immutable values, which are compared with {@code equals} instead of field by field. */
    static final Shape PLAIN = opaque(null);

    private static Shape opaque(String obstacle) {
      return new Shape(List.of(), List.of(), null, Mutability.IMMUTABLE, obstacle, Set.of(), false);
    }

    private static boolean isStateless(Class<?> jdkClass) {
      // ClassLoader only appears to be stateless, because reflection hides its fields.
      return Modifier.isAbstract(jdkClass.getModifiers()) && !ClassLoader.class.isAssignableFrom(jdkClass)
          && JdkClasses.obstacle(jdkClass).isEmpty()
          && AdapterMembers.hierarchy(jdkClass).stream().flatMap(type -> Arrays.stream(type.getDeclaredFields()))
              .allMatch(field -> Modifier.isStatic(field.getModifiers()));
    }

    static Shape of(Class<?> type, Set<Field> ofAdapter, Set<Class<?>> immutable) {
      if (JdkClasses.isValue(type) || immutable.stream().anyMatch(declared -> declared.isAssignableFrom(type))) {
        return PLAIN;
      }
      Class<?> jdkClass = type;
      while (!jdkClass.isArray() && !AdapterMembers.isJdkClass(jdkClass)) {
        jdkClass = jdkClass.getSuperclass();
      }
      boolean isBare = jdkClass == Object.class || jdkClass == Record.class;
      Function<Object, Object> contents = isBare ? null : JdkClasses.contents(jdkClass);
      boolean extendsJdk = !isBare && contents == null;
      if (extendsJdk && !isStateless(jdkClass)) {
        return opaque(JdkClasses.obstacle(type));
      }
      AdapterErrors errors = new AdapterErrors(type);
      Set<Field> declared = MayDifferFields.declaredBy(type, errors);
      errors.throwIfAny();
      Set<Field> mayDiffer = new HashSet<>(ofAdapter);
      mayDiffer.addAll(declared);
      List<Field> fields = AdapterMembers.instanceFields(type);
      boolean changes =
          fields.stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers()) && !mayDiffer.contains(field));
      List<String> names = new ArrayList<>(contents == null || jdkClass == type ? List.of() : List.of("contents"));
      fields.forEach(field -> names.add(field.getName()));
      try {
        List<Part> parts = fields.stream()
            .map(field -> new Part(field, MemberCall.of(field), mayDiffer.contains(field))).toList();
        return new Shape(List.copyOf(names), parts, contents,
            changes ? Mutability.MUTABLE : contents == null ? Mutability.IMMUTABLE : JdkClasses.mutability(jdkClass),
            null, declared, extendsJdk);
      } catch (Unconvertible e) {
        return opaque(e.getMessage());
      }
    }
  }
}
