package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Transaction;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Model-checks with Lincheck that transactions of two threads are serializable under different interleavings. */
@Param(name = "key", gen = IntGen.class, conf = "0:1")
@Tag("slow")
public class MemoryStoreSchedulesTest {
  /** Immutable or transaction-local classes, inside which Lincheck need not switch threads. */
  private static final String[] NOT_SHARED = {
      "dev.rollcall.store.Bytes", "dev.rollcall.store.StoreLimits", "dev.rollcall.store.memory.KeySet",
      "dev.rollcall.store.memory.SortedEntries"};
  /** The methods of a transaction that take the store's mutex. In an ignored method, that wait would be a real one. */
  private static final Set<String> LOCKING = Set.of("tryCommit", "close");

  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);

  @Test
  void transactions_are_serializable() {
    new ModelCheckingOptions()
        .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(NOT_SHARED).allMethods().ignore())
        .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(MemoryTransaction.class.getName())
            .methods(name -> !LOCKING.contains(name)).ignore())
        .iterations(20).invocationsPerIteration(200).threads(2).actorsPerThread(2).actorsBefore(0).actorsAfter(1)
        .sequentialSpecification(SequentialStore.class).check(MemoryStoreSchedulesTest.class);
  }

  /** Reads one key and writes the other. */
  @Operation
  public long copy(@Param(name = "key") int from) {
    return committed(transaction -> {
      long value = number(transaction.get(key(from)));
      transaction.set(key(1 - from), Bytes.littleEndian(value + 1));
      return value;
    });
  }

  /** Increments a key atomically, without a read conflict. */
  @Operation
  public void add(@Param(name = "key") int to) {
    committed(transaction -> {
      transaction.add(key(to), 10);
      return null;
    });
  }

  @Operation
  public String all() {
    return committed(transaction -> {
      SortedMap<Integer, Long> all = new TreeMap<>();
      for (KeyValue entry : transaction.getRange(KeyRange.ALL)) {
        all.put((int) entry.key().get(0), number(entry.value()));
      }
      return all.toString();
    });
  }

  private <T> T committed(Function<Transaction, T> work) {
    while (true) {
      try (Transaction transaction = store.begin()) {
        T result = work.apply(transaction);
        if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
          return result;
        }
      }
    }
  }

  private static Bytes key(int number) {
    return Bytes.of((byte) number);
  }

  private static long number(Bytes value) {
    return value == null ? 0 : value.littleEndianLong();
  }

  /** The sequential specification: the same operations on a plain map. */
  public static final class SequentialStore {
    private final SortedMap<Integer, Long> all = new TreeMap<>();

    public long copy(int from) {
      long value = all.getOrDefault(from, 0L);
      all.put(1 - from, value + 1);
      return value;
    }

    public void add(int to) {
      all.merge(to, 10L, Long::sum);
    }

    public String all() {
      return all.toString();
    }
  }
}
