package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Receipt;
import org.jspecify.annotations.Nullable;

/** The outcome of an action. Immutable. */
public sealed interface StepOutcome {
  /**
   * Returns the state of the process after the action. The state is unchanged if the action was refused. After an
   * unknown outcome it lacks every claim that the action may have ended.
   */
  ProcessState process();

  /** Returns whether the action changed nothing, for this reason. */
  default boolean isRefused(Refusal reason) {
    return this instanceof Refused refused && refused.reason() == reason;
  }

  /** The action took effect. */
  record Performed(ProcessState process) implements StepOutcome {}

  /** The action changed nothing. */
  record Refused(Refusal reason, ProcessState process) implements StepOutcome {}

  /**
   * The store does not know whether the transaction took effect. The process must assume neither, and {@link
   * Settlement} must find out before any other step. For example, a heartbeat sent before could resign a primary role
   * that the settlement then finds held.
   *
   * @param process the state to show until then; it claims only what holds in both cases
   * @param before the state before the action, which holds if the action did not take effect
   * @param ifApplied the state after the action, which holds if the action took effect
   * @param receipt the receipt of the transaction, which is in the store if it took effect; null if the action is
   *     repeatable
   */
  record OutcomeUnknown(ProcessState process, ProcessState before, ProcessState ifApplied, @Nullable Receipt receipt)
      implements StepOutcome {

    /** Returns the same outcome for a process that takes any heartbeat in the store for its own. */
    public OutcomeUnknown withAnyHeartbeat() {
      return new OutcomeUnknown(process, before.withAnyHeartbeat(), ifApplied, receipt);
    }
  }
}
