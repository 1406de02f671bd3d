package dev.rollcall.store;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the recorded histories of concurrent transactions are strictly serializable. */
public interface ConcurrencyContract extends StoreFixture {

  int THREADS = 8;
  int TRANSACTIONS = 300;

  /** Returns the number of transactions per thread. A very fast store needs a higher number to provoke races. */
  default int rounds() {
    return 100;
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  @SuppressWarnings("ThreadPriorityCheck") // Yielding only adds interleavings; correctness does not need it.
  @Tag("slow")
  default void transactions_of_many_threads_are_strictly_serializable(long seed) throws Exception {
    String repeat = Seeds.announce("transactionsOfManyThreads", seed);
    try (Store store = newStore()) {
      List<List<RecordedTransaction>> runs = inParallel(thread -> () -> {
        List<RecordedTransaction> attempts = new ArrayList<>();
        Random random = new Random(seed * 1_000 + thread);
        for (int i = 0; i < TRANSACTIONS; i++) {
          RecordedTransaction attempt =
              new RecordedTransaction("t" + thread + "." + i, store, random, System.nanoTime());
          for (int steps = 1 + random.nextInt(6); steps > 0; steps--) {
            attempt.step();
            // On few processors, transactions rarely interleave unless threads yield.
            Thread.yield();
          }
          attempt.commit();
          attempt.ended = System.nanoTime();
          attempts.add(attempt);
        }
        return attempts;
      });
      assertSerializable(runs.stream().flatMap(List::stream).toList(), repeat);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  default void interleaved_transactions_are_strictly_serializable(long seed) {
    String repeat = Seeds.announce("interleavedTransactions", seed);
    Random random = new Random(seed);
    try (Store store = newStore()) {
      List<RecordedTransaction> attempts = new ArrayList<>();
      List<RecordedTransaction> open = new ArrayList<>();
      for (long now = 0; now < 20_000; now++) {
        if (open.size() < 5) {
          open.add(new RecordedTransaction("t" + now, store, random, now));
        }
        RecordedTransaction attempt = open.get(random.nextInt(open.size()));
        attempt.step();
        if (random.nextInt(4) == 0) {
          attempt.commit();
          attempt.ended = now;
          open.remove(attempt);
          attempts.add(attempt);
        }
      }
      open.forEach(RecordedTransaction::abort);
      assertSerializable(attempts, repeat);
    }
  }

  private static void assertSerializable(List<RecordedTransaction> attempts, String repeat) {
    assertThat(new SerializabilityCheck(attempts).violation()).as(repeat).isNull();
    long conflicts = attempts.stream().filter(a -> a.outcome instanceof CommitOutcome.Conflict).count();
    assertThat(conflicts).as("the workload causes conflicts; %s", repeat).isPositive();
    assertThat(conflicts).as("conflicts; %s", repeat).isLessThan(attempts.size() * 9L / 10);
  }

  @Test
  default void concurrent_read_modify_write_increments_are_not_lost() throws Exception {
    try (Store store = newStore()) {
      inParallel(thread -> () -> {
        for (int done = 0; done < rounds();) {
          try (Transaction t = store.begin()) {
            Bytes old = t.get(A);
            t.set(A, Bytes.littleEndian(old == null ? 1 : old.littleEndianLong() + 1));
            done += t.tryCommit() instanceof CommitOutcome.Committed ? 1 : 0;
          }
        }
        return null;
      });
      assertThat(read(store, A).littleEndianLong()).isEqualTo((long) THREADS * rounds());
    }
  }

  @Test
  default void atomic_adds_from_many_threads_all_commit_on_the_first_attempt() throws Exception {
    try (Store store = newStore()) {
      inParallel(thread -> () -> {
        for (int i = 0; i < rounds(); i++) {
          commit(store, t -> t.add(A, thread));
        }
        return null;
      });
      assertThat(read(store, A).littleEndianLong()).isEqualTo((long) rounds() * THREADS * (THREADS - 1) / 2);
    }
  }

  @Test
  default void the_writes_of_a_commit_become_visible_atomically() throws Exception {
    try (Store store = newStore()) {
      inParallel(thread -> () -> {
        for (int i = 0; i < rounds(); i++) {
          Bytes value = Bytes.utf8(thread + "." + i);
          commit(store, t -> {
            t.set(A, value);
            t.set(B, value);
            t.set(C, value);
          });
          try (Transaction t = store.begin()) {
            assertThat(t.getRange(KeyRange.ALL)).extracting(KeyValue::value).containsOnly(t.get(A)).hasSize(3);
          }
        }
        return null;
      });
    }
  }

  /** Runs {@code work} on {@link #THREADS} threads that start together; rethrows what any of them throws. */
  private static <T> List<T> inParallel(IntFunction<Callable<T>> work) throws Exception {
    ExecutorService executor = Executors.newFixedThreadPool(THREADS);
    try {
      CyclicBarrier start = new CyclicBarrier(THREADS);
      List<Future<T>> futures = new ArrayList<>();
      for (int i = 0; i < THREADS; i++) {
        Callable<T> task = work.apply(i);
        futures.add(executor.submit(() -> {
          start.await();
          return task.call();
        }));
      }
      List<T> results = new ArrayList<>();
      for (Future<T> future : futures) {
        results.add(future.get());
      }
      return results;
    } finally {
      executor.shutdownNow();
    }
  }
}
