package dev.rollcall.tools.history;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/** Surrounds each call of an interface, so that a new callback is covered without an edit. */
@FunctionalInterface
public interface Interceptor {
  /** @param proceed calls the target */
  Object around(String method, Supplier<Object> proceed);

  static <T> T wrap(Class<T> type, T target, Interceptor interceptor) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> method.getDeclaringClass() == Object.class ? invoke(method, target, arguments)
            : interceptor.around(method.getName(), () -> invoke(method, target, arguments))));
  }

  private static Object invoke(Method method, Object target, Object[] arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException | InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
    }
  }
}
