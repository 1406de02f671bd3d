package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Receipt;
import org.jspecify.annotations.Nullable;

/** The outcome of an action. Immutable. */
public sealed interface StepOutcome {
  /**
   * Returns the state of the process after the action. The state is unchanged if the action was refused. After an
   * unknown commit outcome, the state excludes any role or lease that the action would have given up.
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
   * Otherwise, after an unresolved election for example, a heartbeat could clear the primary record, and the process
   * would later conclude that it is primary.
   *
   * @param process the state to expose until the outcome is resolved, which is safe in either case
   * @param before the state before the action, which holds if the action did not take effect
   * @param ifApplied the state after the action, which holds if the action took effect
   * @param receipt a token that is in the store if the transaction took effect; null if the action is idempotent
   */
  record OutcomeUnknown(ProcessState process, ProcessState before, ProcessState ifApplied, @Nullable Receipt receipt)
      implements StepOutcome {

    /** Returns a copy in which a retry assumes that this process wrote the stored heartbeat, whatever its counter. */
    public OutcomeUnknown withAnyHeartbeat() {
      return new OutcomeUnknown(process, before.withAnyHeartbeat(), ifApplied, receipt);
    }
  }
}
