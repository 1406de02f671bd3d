package dev.rollcall.conformance.adopt;

import java.util.ArrayDeque;
import java.util.Deque;

/** The objects that were created for one system, to be closed with it. Not thread-safe. */
final class OwnedResources implements AutoCloseable {
  private final boolean closes;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  /** @param closes whether to close the registered objects; false if their copies may still use the same resources */
  OwnedResources(boolean closes) {
    this.closes = closes;
  }

  /** Registers an object for closing, and returns it. */
  Object add(Object object) {
    if (closes && object instanceof AutoCloseable closeable && open.stream().noneMatch(known -> known == closeable)) {
      open.push(closeable);
    }
    return object;
  }

  /** Closes objects whose {@link SpecInit} method never ran. Failures are ignored: there may be nothing to close. */
  void closeUninitialized() {
    closeAll();
  }

  @Override
  public void close() {
    BadAdapterException failure = closeAll();
    if (failure != null) {
      throw failure;
    }
  }

  /** Closes all objects in reverse order, and continues after a failure. Returns the failure, or null. */
  private BadAdapterException closeAll() {
    BadAdapterException failure = null;
    for (AutoCloseable object = open.poll(); object != null; object = open.poll()) {
      try {
        object.close();
      } catch (Exception e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        if (failure == null) {
          failure = new BadAdapterException(object.getClass().getName() + ".close() threw " + e
              + "; it must succeed in every state, because the engine closes each object that it is done with");
        }
        failure.addSuppressed(e);
      }
    }
    return failure;
  }
}
