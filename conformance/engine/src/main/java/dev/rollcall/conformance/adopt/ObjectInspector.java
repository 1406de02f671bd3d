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
  private final List<Object> within = new ArrayList<>();
  /** The path to the current object: the root's name, then one field, index or key per level. */
  private final List<Object> steps = new ArrayList<>();
  /** An error message for the first uninspectable object of each class. */
  private final Map<Class<?>, String> closed = new LinkedHashMap<>();
  /** The {@link MayDiffer} fields that the classes of the enclosing objects declare. */
  private final List<Field> declaredWithin = new ArrayList<>();
  private boolean leavesOut;
  private boolean lenient;
  private Sharing sharing;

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
   * @throws BadAdapterException if uninspectable objects are reachable; the message names one of each class
   */
  Object all(String path, Object object) {
    return all(path, object, null);
  }

  /** Returns a deep snapshot, and records the aliasing outside {@link MayDiffer} fields. */
  Object all(String path, Object object, Sharing noted) {
    return look(path, object, false, false, noted);
  }

  /** Returns a deep snapshot that omits {@link MayDiffer} fields. */
  Object hidden(String path, Object object) {
    return look(path, object, true, false, null);
  }

  /** Returns a deep snapshot of a supposedly constant object. Uninspectable parts are assumed not to change. */
  Object constant(String path, Object object) {
    return look(path, object, false, true, null);
  }

  private Object look(String path, Object object, boolean without, boolean trusting, Sharing noted) {
    sharing = noted;
    leavesOut = without;
    lenient = trusting;
    within.clear();
    declaredWithin.clear();
    closed.clear();
    steps.clear();
    steps.add(path);
    Object seen = see(object);
    if (!closed.isEmpty()) {
      throw new BadAdapterException("these objects cannot be inspected:\n  "
          + String.join("\n  ", closed.values()) + "\nIf no step depends on it, say so with @MayDiffer. If it never"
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

  private Object see(Object step, Object object) {
    steps.set(steps.size() - 1, step);
    return see(object);
  }

  private Object see(Object object) {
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
      // A test clock that is declared irrelevant or constant may tick, and be shared between copies.
      return new ObjectSnapshot.Opaque(object.getClass());
    }
    for (int i = within.size() - 1; i >= 0; i--) {
      if (within.get(i) == object) {
        return new ObjectSnapshot.Loop(within.size() - i);
      }
    }
    if (object == holder) {
      return new ObjectSnapshot.Loop(within.size() + 1);
    }
    if (sharing != null && !lenient) {
      sharing.met(object, shape.change, steps);
    }
    within.add(object);
    steps.add(null);
    Object seen =
        shape.contents != null && shape.names.isEmpty() ? contents(object, shape) : fields(object, shape);
    steps.remove(steps.size() - 1);
    within.remove(within.size() - 1);
    return seen;
  }

  private Object opaque(Class<?> type, String obstacle) {
    if (!lenient) {
      closed.computeIfAbsent(type, first -> path(steps) + " is a " + type.getName()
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
    int declaredOutside = declaredWithin.size();
    declaredWithin.addAll(shape.declared);
    for (Part part : shape.fields) {
      boolean differs = part.mayDiffer || declaredWithin.contains(part.field);
      lenient = outer || differs;
      values.add(differs && leavesOut ? ObjectSnapshot.LEFT_OUT : see(part, part.call.on(object)));
    }
    declaredWithin.subList(declaredOutside, declaredWithin.size()).clear();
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
      seen.add(see(seen.size(), element));
    }
    return seen;
  }

  private List<Object> elements(Collection<?> collection) {
    List<Object> seen = new ArrayList<>(collection.size());
    collection.forEach(element -> seen.add(see(ELEMENT, element)));
    return seen;
  }

  private Object entries(Map<?, ?> map) {
    Map<Object, Object> seen = new LinkedHashMap<>();
    List<Object> pairs = new ArrayList<>(map.size());
    map.forEach((key, value) -> {
      Object seenKey = see(KEY, key);
      Object seenValue = see(seenKey, value);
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
  enum Change {
    NEVER,
    /** An unmodifiable view, which rejects changes that its type otherwise allows. */
    REFUSED,
    POSSIBLE
  }

  private record Part(Field field, Call call, boolean mayDiffer) {
    @Override
    public String toString() {
      return "." + field.getName();
    }
  }

  /**
   * Describes how to inspect the instances of one class. Immutable.
   *
   * @param names labels for the contents, if any, and for each field; empty if there are only contents
   * @param contents extracts the contents of an array or JDK object; null for other classes
   * @param obstacle why the class cannot be inspected, with a suggested fix; null if it can
   * @param declared the {@link MayDiffer} fields that the class itself declares
   * @param extendsJdk whether the class extends a stateless abstract JDK class, such as {@code Clock}
   */
  private record Shape(
      List<String> names, List<Part> fields, Function<Object, Object> contents, Change change, String obstacle,
      Set<Field> declared, boolean extendsJdk) {

    /** The shape of immutable values, which are compared with {@code equals}. */
    static final Shape PLAIN = opaque(null);

    private static Shape opaque(String obstacle) {
      return new Shape(List.of(), List.of(), null, Change.NEVER, obstacle, Set.of(), false);
    }

    private static boolean isStateless(Class<?> ofJdk) {
      // Reflection hides the fields of ClassLoader.
      return Modifier.isAbstract(ofJdk.getModifiers()) && !ClassLoader.class.isAssignableFrom(ofJdk)
          && JdkClasses.obstacle(ofJdk).isEmpty()
          && Source.lineage(ofJdk).stream().flatMap(type -> Arrays.stream(type.getDeclaredFields()))
              .allMatch(field -> Modifier.isStatic(field.getModifiers()));
    }

    static Shape of(Class<?> type, Set<Field> ofAdapter, Set<Class<?>> immutable) {
      if (JdkClasses.isValue(type) || immutable.stream().anyMatch(declared -> declared.isAssignableFrom(type))) {
        return PLAIN;
      }
      Class<?> ofJdk = type;
      while (!ofJdk.isArray() && !Source.isOfJdk(ofJdk)) {
        ofJdk = ofJdk.getSuperclass();
      }
      boolean isBare = ofJdk == Object.class || ofJdk == Record.class;
      Function<Object, Object> contents = isBare ? null : JdkClasses.contents(ofJdk);
      boolean extendsJdk = !isBare && contents == null;
      if (extendsJdk && !isStateless(ofJdk)) {
        return opaque(JdkClasses.obstacle(type));
      }
      AdapterErrors errors = new AdapterErrors(type);
      Set<Field> declared = MayDifferFields.declaredBy(type, errors);
      errors.throwIfAny();
      Set<Field> mayDiffer = new HashSet<>(ofAdapter);
      mayDiffer.addAll(declared);
      List<Field> fields = Source.instanceFields(type);
      boolean changes =
          fields.stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers()) && !mayDiffer.contains(field));
      List<String> names = new ArrayList<>(contents == null || ofJdk == type ? List.of() : List.of("contents"));
      fields.forEach(field -> names.add(field.getName()));
      try {
        List<Part> parts = fields.stream()
            .map(field -> new Part(field, Call.of(field), mayDiffer.contains(field))).toList();
        return new Shape(List.copyOf(names), parts, contents,
            changes ? Change.POSSIBLE : contents == null ? Change.NEVER : JdkClasses.change(ofJdk), null, declared,
            extendsJdk);
      } catch (Unconvertible e) {
        return opaque(e.getMessage());
      }
    }
  }
}
