package dev.rollcall.protocol;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Receipt;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an unknown commit outcome: checks whether the action was applied, and retries it if not. The action is
 * either applied exactly once or refused. Stateless and thread-safe.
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
      (attempt, receipt) -> attempt.registry().receipt(attempt.self()).filter(receipt::equals).isPresent()
          || attempt.registry().heartbeat(attempt.self()).map(Receipt::of).filter(receipt::equals).isPresent();

  private final BiPredicate<Attempt, Receipt> applied;

  public Settlement() {
    this(APPLIED);
  }

  /** @param applied tests whether an attempt committed, given its receipt (a unique token) */
  public Settlement(BiPredicate<Attempt, Receipt> applied) {
    this.applied = applied;
  }

  /**
   * Tries to resolve an unknown outcome in one transaction.
   *
   * @param action the action whose outcome is unknown
   * @return the outcome now; still unknown if the store cannot be reached, or if the outcome of this transaction is
   *     also unknown
   */
  public StepOutcome settle(
      ProtocolAction action, NodeContext context, StepOutcome.OutcomeUnknown unknown, @Nullable NodeId target) {
    return action.settle(context, target, unknown, this, cause -> {});
  }

  boolean wasApplied(Attempt attempt, StepOutcome.OutcomeUnknown unknown) {
    Receipt receipt = unknown.receipt();
    return receipt != null && applied.test(attempt, receipt);
  }
}
