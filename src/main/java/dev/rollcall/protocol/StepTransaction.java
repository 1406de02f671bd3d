package dev.rollcall.protocol;

import dev.rollcall.DamagedValueException;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs steps in a transaction, and commits it. Steps that will probably write first try the store's latest known
 * version, which saves a round trip. Only a commit shows that their reads were current. So any other end of that try,
 * such as a refusal, is discarded, and the steps are repeated on a fresh version. Stateless.
 *
 * <p>TLA+: none; a step takes effect at its commit, whichever version it read.
 */
public final class StepTransaction {
  /** What steps have done in a transaction. */
  public enum Work {
    /** There is nothing to commit. */
    NONE,
    READS,
    WRITES
  }

  private StepTransaction() {}

  /**
   * Runs the steps in a transaction on a fresh version, and closes it.
   *
   * @throws StoreUnavailableException if the store cannot be reached; nothing was applied
   */
  public static CommitOutcome run(Transaction fresh, Function<Transaction, Work> steps) {
    try (fresh) {
      return steps.apply(fresh) == Work.NONE ? CommitOutcome.Committed.READ_ONLY : fresh.tryCommit();
    }
  }

  /**
   * Runs the steps on the latest known version, and if they do not commit there, on a fresh one.
   *
   * @param beganNanos the process's monotonic clock before this call
   * @throws StoreUnavailableException if the store cannot be reached; nothing was applied
   */
  public static CommitOutcome speculate(NodeContext context, long beganNanos, Function<Transaction, Work> steps) {
    Duration timeout = context.config().stepTimeout();
    Optional<Transaction> speculative = context.store().beginSpeculative(timeout);
    if (speculative.isPresent()) {
      try (Transaction transaction = speculative.get()) {
        if (steps.apply(transaction) == Work.WRITES) {
          CommitOutcome outcome = transaction.tryCommit();
          if (!(outcome instanceof CommitOutcome.Conflict)) {
            return outcome;
          }
        }
      } catch (DamagedValueException | UnsupportedFormatException e) {
        // The data may have been repaired since.
      } catch (StoreUnavailableException e) {
        // A version that is too old fails quickly. After a timeout, a second one would delay the next heartbeat.
        if (context.clock().getAsLong() - beganNanos > timeout.toNanos() / 2) {
          throw e;
        }
      }
    }
    return run(context.begin(), steps);
  }
}
