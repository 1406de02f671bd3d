package dev.rollcall.tools.history;

import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the store for a {@link History}, without faults and without letting virtual time pass. Thread-safe. */
final class StoreReader {
  private static final long RETRY_NANOS = Duration.ofMillis(10).toNanos();

  private final Store store;
  private final Keys keys;
  private volatile Decoded decoded = new Decoded(MemorySnapshot.EMPTY, new ConcurrentHashMap<>());

  /** The placements read from one state of an embedded store, which most samples find unchanged. */
  private record Decoded(MemorySnapshot contents, Map<Name, PlacementRecord> placements) {}

  StoreReader(Store store, Keys keys) {
    this.store = store;
    this.keys = keys;
  }

  PlacementRecord placement(Name name) {
    if (!(store instanceof MemoryStore memory)) {
      return read(contents -> name.read(contents, keys));
    }
    MemorySnapshot contents = memory.snapshot();
    Decoded current = decoded;
    if (current.contents != contents) {
      current = new Decoded(contents, new ConcurrentHashMap<>());
      decoded = current;
    }
    return current.placements.computeIfAbsent(name, _ -> name.read(contents, keys));
  }

  /** Returns empty if a value is damaged. */
  <T> Optional<T> membership(Function<Registry, T> query) {
    return membership(query, cause -> {});
  }

  <T> Optional<T> membership(Function<Registry, T> query, Consumer<DamagedValueException> onDamage) {
    try {
      return Optional.of(read(contents -> query.apply(new Registry(contents, keys))));
    } catch (DamagedValueException e) {
      onDamage.accept(e);
      return Optional.empty();
    }
  }

  /** Waits for the store if necessary, also in a job that is interrupted. */
  <T> T read(Function<ReadView, T> query) {
    if (store instanceof MemoryStore memory) {
      return query.apply(memory.snapshot());
    }
    boolean isInterrupted = false;
    try {
      while (true) {
        isInterrupted |= Thread.interrupted();
        try (Transaction transaction = store.begin()) {
          return query.apply(transaction.snapshot());
        } catch (StoreUnavailableException e) {
          LockSupport.parkNanos(RETRY_NANOS);
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
