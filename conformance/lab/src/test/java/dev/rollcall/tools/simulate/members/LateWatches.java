package dev.rollcall.tools.simulate.members;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A store whose watches fire after a delay in virtual time, as those of a real store do. */
final class LateWatches extends ForwardingStore {
  private final Duration late;
  private final Supplier<VirtualTime> time;

  LateWatches(Store store, Duration late, Supplier<VirtualTime> time) {
    super(store);
    this.late = late;
    this.time = time;
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new ForwardingTransaction(transaction) {
      @Override
      public CompletableFuture<Void> watch(Bytes key) {
        return late(super.watch(key));
      }
    };
  }

  private CompletableFuture<Void> late(CompletableFuture<Void> inTime) {
    CompletableFuture<Void> delayed = new CompletableFuture<>();
    inTime.thenRun(() -> time.get().at(time.get().nowNanos() + late.toNanos(), () -> delayed.complete(null)));
    delayed.whenComplete((_, cancelled) -> inTime.cancel(false));
    return delayed;
  }
}
