package dev.rollcall.tools.simulate;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Gives each worker a write that has passed its fence, and commits it when the actor's next worker opens. */
final class LateWrites {
  private static final long RENEWAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final Fleet fleet;
  private final Map<ActorId, Fence> fences = new HashMap<>();
  private final Map<ActorId, Transaction> checked = new HashMap<>();
  private long renewalNanos;

  LateWrites(Fleet fleet) {
    this.fleet = fleet;
    // The store would reject an old transaction anyway, so check again for as long as the fence passes.
    fleet.afterEachRun(() -> {
      if (fleet.time().nowNanos() >= renewalNanos) {
        renewalNanos = fleet.time().nowNanos() + RENEWAL_NANOS;
        fences.forEach(this::check);
      }
    });
  }

  /** Returns whether the former worker's latest checked write conflicts, and its fence passes no more. */
  boolean opened(ActorId actor, Fence fence) {
    Optional.ofNullable(fences.put(actor, fence)).ifPresent(former -> check(actor, former));
    try (Transaction late = checked.remove(actor)) {
      return late == null || !(late.tryCommit() instanceof CommitOutcome.Committed);
    }
  }

  private void check(ActorId actor, Fence fence) {
    Transaction transaction = fleet.store().begin();
    transaction.addWriteConflict(Bytes.utf8("late-write"));
    try {
      fence.check(transaction);
      Optional.ofNullable(checked.put(actor, transaction)).ifPresent(Transaction::close);
    } catch (StaleFenceException | DamagedValueException e) {
      transaction.close();
    }
  }
}
