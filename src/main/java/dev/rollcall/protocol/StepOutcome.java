package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Receipt;
import org.jspecify.annotations.Nullable;

/** The outcome of an action. Immutable. */
public sealed interface StepOutcome {
  /**
   * Returns the state of the process after the action. The state is unchanged if the action was refused. After an
   * unknown outcome it lacks every role or lease that the action may have ended.
   */
  ProcessState process();

  /** Returns whether the action was refused for the given reason. */
  default boolean isRefused(Refusal reason) {
    return this instanceof Refused refused && refused.reason() == reason;
  }

  /** The action took effect. */
  record Performed(ProcessState process) implements StepOutcome {}

  /** The action changed nothing. */
  record Refused(Refusal reason, ProcessState process) implements StepOutcome {}

  /**
   * The transaction may or may not have committed. {@link Settlement} must resolve the outcome before any other step.
   * Otherwise a heartbeat, for example, could resign a primary role that the process then believes it has won.
   *
   * @param process the state to expose until then, which is safe in either case
   * @param before the state before the action, which holds if the action did not take effect
   * @param ifApplied the state after the action, which holds if the action took effect
   * @param receipt the receipt of the transaction, which is in the store if it took effect; null if the action is
   *     idempotent
   */
  record OutcomeUnknown(ProcessState process, ProcessState before, ProcessState ifApplied, @Nullable Receipt receipt)
      implements StepOutcome {

    /** Returns a copy whose retry accepts any stored heartbeat counter as the process's own. */
    public OutcomeUnknown withAnyHeartbeat() {
      return new OutcomeUnknown(process, before.withAnyHeartbeat(), ifApplied, receipt);
    }
  }
}
