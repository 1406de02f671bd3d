package dev.rollcall.testkit;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a transaction of a {@link StoreLink}, or of its snapshot view. Reads and the commit cross the link;
 * writes are buffered, as in any client.
 */
final class LinkedTransaction implements InvocationHandler {
  private final ReadView target;
  private final StoreLink.Passage passage;
  private boolean writes;

  private LinkedTransaction(ReadView target, StoreLink.Passage passage) {
    this.target = target;
    this.passage = passage;
  }

  static <T extends ReadView> T of(Class<T> type, T target, StoreLink.Passage passage) {
    return type.cast(
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new LinkedTransaction(target, passage)));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "get", "getAll", "getRange", "prefetch", "watch" -> passage.reach();
      case "set", "clear", "clearRange", "add", "setVersionstampedKey", "addWriteConflict" -> writes = true;
      default -> {}
    }
    try {
      return switch (method.getName()) {
        case "equals" -> proxy == arguments[0];
        case "snapshot" -> of(ReadView.class, ((Transaction) target).snapshot(), passage);
        case "watch" -> passage.relay(((Transaction) target).watch((Bytes) arguments[0]));
        case "commit" -> InvocationHandler.invokeDefault(proxy, method, arguments);
        case "tryCommit" -> passage.commit((Transaction) target, writes);
        default -> method.invoke(target, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    } finally {
      if (method.getName().equals("tryCommit") || method.getName().equals("close")) {
        ((Transaction) target).close();
        passage.end();
      }
    }
  }
}
