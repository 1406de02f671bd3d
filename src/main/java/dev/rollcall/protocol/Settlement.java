package dev.rollcall.protocol;

import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Receipt;
import java.util.function.BiPredicate;

/**
 * Decides whether an action with an unknown commit outcome was applied. {@link ProtocolAction#settle} retries it if
 * not, so the action is either applied exactly once or refused. Stateless and thread-safe.
 *
 * <p>A late resolution is safe, because it is equivalent to a process pause after the action. The process takes no step
 * in between, its lease starts before the first attempt, and its view is at worst stale. If the process was superseded
 * meanwhile, its lease has expired and its next transaction is fenced.
 *
 * <p>TLA+: none; in the spec an action and its outcome are one step.
 */
public final class Settlement {
  /**
   * Tests whether an attempt committed. Compares the attempt's receipt (a unique token) with the node's stored receipt
   * or heartbeat. Only a process that has superseded this one can overwrite the receipt. A wrong answer is then
   * harmless, because the retry is refused or starts from scratch.
   */
  public static final BiPredicate<Attempt, Receipt> APPLIED =
      (attempt, receipt) -> Kinds.RECEIPT.get(attempt.registry(), attempt.self()).filter(receipt::equals).isPresent()
          || attempt.registry().heartbeat(attempt.self()).map(Receipt::of).filter(receipt::equals).isPresent();

  private final BiPredicate<Attempt, Receipt> applied;

  public Settlement() {
    this(APPLIED);
  }

  /** @param applied tests whether an attempt committed, given its receipt (a unique token) */
  public Settlement(BiPredicate<Attempt, Receipt> applied) {
    this.applied = applied;
  }

  boolean wasApplied(Attempt attempt, StepOutcome.OutcomeUnknown unknown) {
    Receipt receipt = unknown.receipt();
    return receipt != null && applied.test(attempt, receipt);
  }
}
