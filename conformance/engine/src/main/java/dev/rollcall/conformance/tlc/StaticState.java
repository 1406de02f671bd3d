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
 * A checkpoint of all that the static fields of some classes lead to: their objects, arrays, collections and counters.
 * Objects keep their identity, because constants refer to them. Other objects of the JDK, such as patterns and streams,
 * are not looked into.
 */
final class StaticState {
  private final ClassLoader loader;
  private final List<Saved> saved = new ArrayList<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> unread = new ArrayDeque<>();

  private interface Saved {
    void restore() throws IllegalAccessException;
  }

  /** @param classes initialized, and defined by this loader */
  StaticState(ClassLoader loader, List<Class<?>> classes) throws IllegalAccessException {
    this.loader = loader;
    for (Class<?> type : classes) {
      saveFields(type, null);
    }
    while (!unread.isEmpty()) {
      save(unread.remove());
    }
  }

  /** Puts everything back as it was. No thread may use the classes meanwhile. */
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

  /** @param owner null for the static fields */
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

  /** Only what has changed is written: the map may be unmodifiable. */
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
