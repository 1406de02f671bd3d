package dev.rollcall.protocol;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Receipt;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an action with an unknown outcome was applied, and tries it again if it was not. In the end the
 * action was applied once, or the store has refused it in its current state. Stateless and thread-safe.
 *
 * <p>Late settlement is as safe as a pause of the process after the action. The process did nothing in between, its
 * lease counts from before the first attempt, and its view is one that the store had. If the process was superseded
 * meanwhile, its lease has expired and its next transaction is fenced.
 *
 * <p>TLA+: none; in the spec an action and its outcome are one step.
 */
public final class Settlement {
  /**
   * The node's receipt, or its heartbeat, is the receipt of the attempt. Another process of the node may have replaced
   * the receipt, but only after it superseded this process. Then it no longer matters whether the attempt was applied:
   * a new attempt is refused or starts from the beginning.
   */
  public static final BiPredicate<Attempt, Receipt> APPLIED =
      (attempt, receipt) -> attempt.registry().receipt(attempt.self()).filter(receipt::equals).isPresent()
          || attempt.registry().heartbeat(attempt.self()).map(Receipt::of).filter(receipt::equals).isPresent();

  private final BiPredicate<Attempt, Receipt> applied;

  public Settlement() {
    this(APPLIED);
  }

  /** @param applied whether the attempt with this receipt was applied */
  public Settlement(BiPredicate<Attempt, Receipt> applied) {
    this.applied = applied;
  }

  /**
   * Settles an outcome in one transaction.
   *
   * @param action the action that was tried, on the same target
   * @return the outcome now; still unknown if the store cannot be reached, or if the outcome of this transaction is
   *     also unknown
   */
  public StepOutcome settle(
      ProtocolAction action, NodeContext context, StepOutcome.OutcomeUnknown unknown, @Nullable NodeId target) {
    return action.settle(context, target, unknown, this);
  }

  boolean wasApplied(Attempt attempt, StepOutcome.OutcomeUnknown unknown) {
    Receipt receipt = unknown.receipt();
    return receipt != null && applied.test(attempt, receipt);
  }
}
