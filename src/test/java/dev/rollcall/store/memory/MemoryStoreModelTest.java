package dev.rollcall.store.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.SerialModel;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreOperation;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares the read results and conflicts of the memory store with reference models. */
class MemoryStoreModelTest {

  @Provide
  Arbitrary<List<List<StoreOperation>>> transactions() {
    Arbitrary<StoreOperation> steps = Arbitraries.randomValue(MemoryStoreModelTest::randomStep);
    return steps.list().ofMaxSize(8).list().ofMaxSize(8);
  }

  private static StoreOperation randomStep(Random random) {
    return random.nextBoolean()
        ? StoreOperation.randomRead(random)
        : StoreOperation.randomWrite(random, "v" + random.nextInt(1000));
  }

  @Property
  void serial_transactions_behave_like_a_sorted_map(@ForAll("transactions") List<List<StoreOperation>> transactions) {
    SerialModel model = new SerialModel();
    try (MemoryStore store = new MemoryStore()) {
      for (List<StoreOperation> steps : transactions) {
        // First run the same operations in a transaction that is aborted, which must not change the store.
        try (Transaction aborted = store.begin()) {
          steps.forEach(step -> step.applyTo(aborted));
        }
        try (Transaction transaction = store.begin()) {
          for (StoreOperation step : steps) {
            assertThat(step.call().apply(transaction)).as(step.name()).isEqualTo(step.call().apply(model));
          }
          StoreFixture.committed(transaction);
        }
        assertThat(store.snapshot()).containsExactlyElementsOf(model.getRange(KeyRange.ALL));
      }
    }
  }

  @Property
  void a_transaction_conflicts_exactly_if_another_wrote_a_key_that_it_read(
      @ForAll("transactions") List<List<StoreOperation>> interleaved, @ForAll Random random) {
    try (MemoryStore store = new MemoryStore(); Transaction seed = store.begin()) {
      SerialModel initial = new SerialModel();
      for (int i = 0; i < StoreOperation.KEYS; i += 2) {
        seed.set(StoreOperation.key(i), StoreOperation.key(i));
        initial.set(StoreOperation.key(i), StoreOperation.key(i));
      }
      StoreFixture.committed(seed);
      List<Transaction> open = new ArrayList<>();
      List<ConflictModel> models = new ArrayList<>();
      for (List<StoreOperation> steps : interleaved) {
        Transaction transaction = store.begin();
        ConflictModel model = new ConflictModel(initial);
        for (StoreOperation step : steps) {
          step.applyTo(transaction);
          step.applyTo(model);
        }
        open.add(transaction);
        models.add(model);
      }
      TreeSet<Bytes> written = new TreeSet<>();
      while (!open.isEmpty()) {
        int next = random.nextInt(open.size());
        ConflictModel model = models.remove(next);
        try (Transaction transaction = open.remove(next)) {
          if (model.conflictsWith(written)) {
            StoreFixture.conflicts(transaction);
          } else {
            StoreFixture.committed(transaction);
            written.addAll(model.written);
          }
        }
      }
    }
  }
}
