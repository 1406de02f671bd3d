package dev.rollcall.store.forwarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction.Operation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls every method of the store interfaces by reflection, so that a new default method cannot go unforwarded. */
class ForwardingTest {
  /** The hook invocations and the calls that reached a delegate, in order. */
  private final List<Object> events = new ArrayList<>();
  private Object delegateResult;
  private final RecordingTransaction transaction = new RecordingTransaction(stub(Transaction.class));
  private final Store store = new ForwardingStore(stub(Store.class)) {
    @Override
    protected void beforeBegin() {
      events.add("beforeBegin");
    }

    @Override
    protected Transaction wrap(Transaction begun) {
      return new RecordingTransaction(begun);
    }
  };

  private final class RecordingTransaction extends ForwardingTransaction {
    RecordingTransaction(Transaction delegate) {
      super(delegate);
    }

    @Override
    protected void before(Operation operation) {
      events.add(operation);
    }
  }

  static Method[] storeMethods() {
    return Store.class.getMethods();
  }

  static Method[] transactionMethods() {
    return Transaction.class.getMethods();
  }

  static Method[] readMethods() {
    return ReadView.class.getMethods();
  }

  @ParameterizedTest
  @MethodSource("storeMethods")
  void a_forwarding_store_forwards_every_method_and_calls_its_subclass_hooks_for_each_new_transaction(Method method)
      throws Exception {
    Object[] arguments = arguments(method);
    Object result = method.invoke(store, arguments);
    switch (method.getName()) {
      case "close" -> assertThat(events).containsExactly(call(Store.class, "close"));
      case "run", "call" -> assertThat(events).containsExactly("beforeBegin", call(Store.class, "begin"),
          Operation.COMMIT, call(Transaction.class, "tryCommit"), call(Transaction.class, "close"));
      default -> {
        assertThat(events).containsExactly("beforeBegin", call(Store.class, method.getName(), arguments));
        Object begun = result instanceof Optional<?> speculative ? speculative.orElseThrow() : result;
        assertThat(begun).isInstanceOf(RecordingTransaction.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("transactionMethods")
  void a_forwarding_transaction_calls_its_subclass_hook_and_then_the_delegate_for_every_operation(Method method)
      throws Exception {
    assertForwarded(Transaction.class, transaction, method);
  }

  @ParameterizedTest
  @MethodSource("readMethods")
  void a_forwarding_transaction_calls_its_subclass_hook_and_then_the_delegate_for_every_snapshot_read(Method method)
      throws Exception {
    ReadView snapshot = transaction.snapshot();
    events.clear();
    assertForwarded(ReadView.class, snapshot, method);
  }

  @Test
  void a_forwarding_transaction_does_not_forward_a_write_if_its_subclass_hook_throws() {
    ForwardingTransaction failing = new ForwardingTransaction(transaction) {
      @Override
      protected void before(Operation operation) {
        throw new IllegalStateException("injected");
      }
    };
    assertThatIllegalStateException().isThrownBy(() -> failing.clear(Bytes.EMPTY));
    assertThat(events).isEmpty();
    assertThat(failing.hasWrites()).isFalse();
  }

  private void assertForwarded(Class<?> type, Object wrapper, Method method) throws Exception {
    Object[] arguments = arguments(method);
    Object result = method.invoke(wrapper, arguments);
    String name = method.getName().equals("commit") ? "tryCommit" : method.getName();
    List<Object> expected = new ArrayList<>(operations(name));
    expected.add(name.equals("getRange") && arguments.length == 1
        ? call(type, name, arguments[0], ReadView.UNLIMITED, false) : call(type, name, arguments));
    assertThat(events).isEqualTo(expected);
    assertThat(transaction.hasWrites()).isEqualTo(expected.contains(Operation.WRITE));
    if (method.getReturnType() != void.class && !name.equals("snapshot")) {
      assertThat(result).isSameAs(delegateResult);
    }
  }

  private static List<Operation> operations(String method) {
    return switch (method) {
      case "snapshot", "obeyThrottling", "close" -> List.of();
      case "get", "getAll", "getRange" -> List.of(Operation.READ);
      case "prefetch" -> List.of(Operation.PREFETCH);
      case "addReadConflict" -> List.of(Operation.READ_CONFLICT);
      case "watch" -> List.of(Operation.WATCH);
      case "tryCommit" -> List.of(Operation.COMMIT);
      default -> List.of(Operation.WRITE);
    };
  }

  private static List<Object> call(Class<?> receiver, String method, Object... arguments) {
    return List.of(receiver, method, arguments == null ? List.of() : Arrays.asList(arguments));
  }

  private <T> T stub(Class<T> type) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
      events.add(call(type, method.getName(), arguments));
      delegateResult = sample(method.getReturnType(), -1);
      return delegateResult;
    }));
  }

  private Object[] arguments(Method method) {
    Object[] arguments = new Object[method.getParameterCount()];
    Arrays.setAll(arguments, i -> sample(method.getParameterTypes()[i], i));
    return arguments;
  }

  /**
   * Returns a sample argument of the type. Byte strings depend on the parameter's position, so that swapped arguments
   * are detected.
   */
  private Object sample(Class<?> type, int position) {
    return switch (type.getSimpleName()) {
      case "void" -> null;
      case "int" -> 3;
      case "long" -> 4L;
      case "boolean" -> true;
      case "Bytes" -> Bytes.bigEndian(position);
      case "List" -> List.of(Bytes.EMPTY);
      case "KeyRange" -> KeyRange.single(Bytes.EMPTY);
      case "Duration" -> Duration.ofSeconds(7);
      case "Consumer" -> (Consumer<Object>) _ -> {};
      case "Function" -> Function.identity();
      case "CompletableFuture" -> new CompletableFuture<Void>();
      case "CommitOutcome" -> CommitOutcome.Committed.READ_ONLY;
      case "Optional" -> Optional.of(stub(Transaction.class));
      default -> stub(type);
    };
  }
}
