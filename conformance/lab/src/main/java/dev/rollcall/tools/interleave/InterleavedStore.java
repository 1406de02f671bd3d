package dev.rollcall.tools.interleave;

import dev.rollcall.NodeId;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;

/** A member's way to the store. Other things may happen before a transaction, and on both sides of a commit. */
final class InterleavedStore implements Store {
  private static final Set<String> WRITES =
      Set.of("set", "clear", "clearRange", "add", "setVersionstampedKey", "addWriteConflict");
  private static final List<String> COMMIT_FAULTS =
      List.of("conflicts", "has an unknown outcome, not applied", "has an unknown outcome, applied");

  private final Store store;
  private final Scheduler scheduler;
  private final NodeId node;

  InterleavedStore(Store store, Scheduler scheduler, NodeId node) {
    this.store = store;
    this.scheduler = scheduler;
    this.node = node;
  }

  @Override
  public Transaction begin() {
    if (scheduler.interleave(node, "transaction", List.of("finds the store unavailable")) == 0) {
      throw StoreUnavailableException.withoutStackTrace("the store is unavailable for " + node);
    }
    return (Transaction) Proxy.newProxyInstance(
        Transaction.class.getClassLoader(), new Class<?>[] {Transaction.class}, new Calls(store.begin()));
  }

  private CommitOutcome commit(Transaction transaction) {
    int fault = scheduler.interleave(node, "commit", COMMIT_FAULTS);
    if (fault == 0 || fault == 1) {
      transaction.close();
      return fault == 0 ? CommitOutcome.Conflict.INSTANCE : CommitOutcome.Unknown.INSTANCE;
    }
    CommitOutcome outcome = transaction.tryCommit();
    scheduler.interleave(node, "answer to a commit", List.of());
    return fault == 2 ? CommitOutcome.Unknown.INSTANCE : outcome;
  }

  @Override
  public void close() {}

  private final class Calls implements InvocationHandler {
    private final Transaction transaction;
    private boolean writes;

    Calls(Transaction transaction) {
      this.transaction = transaction;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.getName().equals("commit")) {
        return InvocationHandler.invokeDefault(proxy, method, arguments);
      } else if (writes && method.getName().equals("tryCommit")) {
        return commit(transaction);
      }
      writes |= WRITES.contains(method.getName());
      try {
        return method.invoke(transaction, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }
}
