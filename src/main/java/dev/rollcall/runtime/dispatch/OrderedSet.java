package dev.rollcall.runtime.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.rollcall.concurrent.Mutex;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A set in insertion order, which the member's loop can share with the application's threads. Thread-safe. */
public final class OrderedSet<T> {
  private final Mutex mutex = new Mutex();
  @GuardedBy("mutex")
  private final Set<T> elements = new LinkedHashSet<>();

  public void add(T element) {
    mutex.lock();
    try {
      elements.add(element);
    } finally {
      mutex.unlock();
    }
  }

  public void remove(T element) {
    mutex.lock();
    try {
      elements.remove(element);
    } finally {
      mutex.unlock();
    }
  }

  public boolean isEmpty() {
    mutex.lock();
    try {
      return elements.isEmpty();
    } finally {
      mutex.unlock();
    }
  }

  /** Returns a copy of the elements, oldest first. */
  public List<T> toList() {
    mutex.lock();
    try {
      return List.copyOf(elements);
    } finally {
      mutex.unlock();
    }
  }
}
