package dev.rollcall.tools.membership;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A store that hands out other transactions than its own, for mutants.
 *
 * @param replace returns what stands for a transaction that has just begun
 */
record InterceptedStore(Store store, UnaryOperator<Transaction> replace) implements Store {
  /** Runs in place of one method of a transaction. */
  interface Interceptor {
    /** @param original makes the call that was intercepted */
    Object call(Object[] arguments, Supplier<Object> original);
  }

  /** Returns the transaction with the method of this name intercepted. */
  static Transaction intercepting(Transaction transaction, String name, Interceptor interceptor) {
    return (Transaction) Proxy.newProxyInstance(
        Transaction.class.getClassLoader(), new Class<?>[] {Transaction.class}, (proxy, method, arguments) -> {
          Supplier<Object> original = () -> {
            try {
              return method.invoke(transaction, arguments);
            } catch (InvocationTargetException | IllegalAccessException e) {
              throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
            }
          };
          return method.getName().equals(name) ? interceptor.call(arguments, original) : original.get();
        });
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
  public void close() {
    store.close();
  }
}
