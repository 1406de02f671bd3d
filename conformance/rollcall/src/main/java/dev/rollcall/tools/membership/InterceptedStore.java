package dev.rollcall.tools.membership;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Decorates each transaction of a store, to observe or alter the steps that use it. */
record InterceptedStore(Store store, UnaryOperator<Transaction> replace) implements Store {
  /** Runs in place of each method of an object. */
  interface Interceptor {
    /** @param original makes the call that was intercepted */
    Object call(String method, Object[] arguments, Supplier<Object> original);
  }

  /** Returns an object whose calls go to the interceptor, which may pass them on to the target. */
  static <T> T proxy(Class<T> type, T target, Interceptor interceptor) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> interceptor.call(method.getName(), arguments, () -> {
          try {
            return method.invoke(target, arguments);
          } catch (InvocationTargetException | IllegalAccessException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
          }
        })));
  }

  @Override
  public Transaction begin() {
    return replace.apply(store.begin());
  }

  @Override
  public Transaction begin(Duration timeout) {
    return replace.apply(store.begin(timeout));
  }

  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return store.beginSpeculative(timeout).map(replace);
  }

  @Override
  public void close() {
    store.close();
  }
}
