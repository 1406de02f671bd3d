package dev.rollcall.conformance.tlc;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A checkpoint of the objects, arrays, collections and counters reachable from the static fields of some classes.
 * Objects are restored in place, because final fields refer to them. Other JDK objects, such as patterns and streams,
 * are not traversed.
 */
final class StaticState {
  private final ClassLoader loader;
  private final List<Saved> saved = new ArrayList<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> unread = new ArrayDeque<>();

  private interface Saved {
    void restore() throws IllegalAccessException;
  }

  /** Takes a checkpoint of the classes, which the loader must have defined and initialized. */
  StaticState(ClassLoader loader, List<Class<?>> classes) throws IllegalAccessException {
    this.loader = loader;
    for (Class<?> type : classes) {
      saveFields(type, null);
    }
    while (!unread.isEmpty()) {
      save(unread.remove());
    }
  }

  /** Restores the checkpoint. No other thread may use the classes during this call. */
  void restore() throws IllegalAccessException {
    for (Saved part : saved) {
      part.restore();
    }
  }

  private void save(Object object) throws IllegalAccessException {
    if (object.getClass().isArray()) {
      saveArray(object);
    } else if (object instanceof Map<?, ?> map) {
      saveEntries(map);
    } else if (object instanceof Collection<?> collection) {
      saveElements(collection);
    } else if (object instanceof AtomicInteger counter) {
      int count = counter.get();
      saved.add(() -> counter.set(count));
    }
    for (Class<?> type = object.getClass(); type.getClassLoader() == loader; type = type.getSuperclass()) {
      saveFields(type, object);
    }
  }

  /** Saves the instance fields of {@code owner}, or the static fields if {@code owner} is null. */
  private void saveFields(Class<?> type, Object owner) throws IllegalAccessException {
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers()) == (owner == null)) {
        field.setAccessible(true);
        Object value = field.get(owner);
        if (!Modifier.isFinal(field.getModifiers())) {
          saved.add(() -> field.set(owner, value));
        }
        follow(value);
      }
    }
  }

  private void saveArray(Object array) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    saved.add(() -> System.arraycopy(copy, 0, array, 0, length));
    if (array instanceof Object[] elements) {
      for (Object element : elements) {
        follow(element);
      }
    }
  }

  /** Snapshots a map. Restoring writes to the map only if it has changed, because it may be unmodifiable. */
  private <K, V> void saveEntries(Map<K, V> map) {
    Map<K, V> copy = new LinkedHashMap<>(map);
    saved.add(() -> {
      if (!copy.equals(map)) {
        map.clear();
        map.putAll(copy);
      }
    });
    copy.keySet().forEach(this::follow);
    copy.values().forEach(this::follow);
  }

  private <T> void saveElements(Collection<T> collection) {
    List<T> copy = new ArrayList<>(collection);
    saved.add(() -> {
      if (!copy.equals(new ArrayList<>(collection))) {
        collection.clear();
        collection.addAll(copy);
      }
    });
    copy.forEach(this::follow);
  }

  private void follow(Object value) {
    if (value != null && seen.add(value)) {
      unread.add(value);
    }
  }
}
