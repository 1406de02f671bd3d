package dev.rollcall.runtime.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * A scoped value that says what a thread is doing. The subtasks of a {@code StructuredTaskScope} inherit every scoped
 * value, but they do not see this one, because they run on other threads. Thread-safe.
 */
final class ThreadScope<T> {
  private record Binding<T>(Thread thread, T value) {}

  private final ScopedValue<Binding<T>> binding = ScopedValue.newInstance();

  void run(T value, Runnable task) {
    ScopedValue.where(binding, new Binding<>(Thread.currentThread(), value)).run(task);
  }

  /** Returns the value of the calling thread's innermost {@link #run}, or null outside of any. */
  @Nullable
  T get() {
    return binding.isBound() && binding.get().thread == Thread.currentThread() ? binding.get().value : null;
  }
}
