package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Receipt;
import org.jspecify.annotations.Nullable;

/** The outcome of an action. Immutable. */
public sealed interface StepOutcome {
  /**
   * Returns the process state after the action. A refused action leaves the state unchanged. If the action gives up a
   * role or lease, it does so even when the commit outcome is unknown.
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
   * The transaction may or may not have committed. {@link ProtocolAction#settle} must resolve the outcome before any
   * other step.
   * For example, a heartbeat after an unresolved election could clear the primary record. Resolving the election
   * afterwards would wrongly make the process act as primary.
   *
   * @param process the state to expose until the outcome is resolved; safe for either outcome
   * @param before the state to adopt if the action did not commit
   * @param ifApplied the state to adopt if the action committed
   * @param receipt a token that is in the store if the action committed; null if the action is idempotent
   */
  record OutcomeUnknown(ProcessState process, ProcessState before, ProcessState ifApplied, @Nullable Receipt receipt)
      implements StepOutcome {

    /** Returns a copy whose retry skips clone detection: it accepts any stored heartbeat counter. */
    public OutcomeUnknown withAnyHeartbeat() {
      return new OutcomeUnknown(process, before.withAnyHeartbeat(), ifApplied, receipt);
    }
  }
}
