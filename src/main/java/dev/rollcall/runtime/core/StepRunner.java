package dev.rollcall.runtime.core;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MemberMetrics;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.Backoff;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps of one process, one at a time. It does not repeat a refused step; the caller decides that. After an
 * unknown outcome it settles the step before it takes another one. Until then the process claims only what holds in
 * both cases.
 *
 * <p>Not thread-safe, except for {@link #shown} and {@link #complaint}.
 */
public final class StepRunner {
  private static final long IDLE = Long.MIN_VALUE;

  private final NodeContext context;
  private final Protocol protocol;
  private final MemberMetrics metrics;
  private final Backoff backoff;
  private final Deadline settleAt;
  private ProcessState process = ProcessState.NEW;
  private volatile ProcessState shown = ProcessState.NEW;
  private volatile @Nullable Pending pending;
  /** The problem with the latest step, or with a later read; null if the store answered. */
  private volatile @Nullable Complaint trouble;
  /** When the work under way began, by the monotonic clock; {@link #IDLE} if there is none. */
  private volatile long workingSince = IDLE;

  private record Pending(
      ProtocolAction action, @Nullable NodeId target, StepOutcome.OutcomeUnknown unknown, Consumer<StepOutcome> then) {}

  StepRunner(NodeContext context, Protocol protocol, MemberMetrics metrics, Backoff backoff) {
    this.context = context;
    this.protocol = protocol;
    this.metrics = metrics;
    this.backoff = backoff;
    this.settleAt = new Deadline(context.clock());
  }

  ProcessState process() {
    return process;
  }

  /** Returns the state that other threads may use; it never claims more than holds. */
  public ProcessState shown() {
    return shown;
  }

  /**
   * Returns the latest lease of the process. While the outcome of a step is unknown, this is the lease from before the
   * step. It is never longer than the lease under which the process may act.
   */
  public Lease lease() {
    Pending unsettled = pending;
    return unsettled == null ? process.lease() : unsettled.unknown.before().lease();
  }

  public boolean isSettled() {
    return pending == null;
  }

  public boolean isStoreReachable() {
    return trouble == null;
  }

  /**
   * Returns why the store cannot be reached; empty if it can. A call of the store that does not return counts as well,
   * once it has taken longer than a step may. Thread-safe.
   */
  public Optional<Complaint> complaint() {
    long since = workingSince;
    Duration taken = since == IDLE ? Duration.ZERO : Duration.ofNanos(context.clock().getAsLong() - since);
    return taken.compareTo(context.config().stepTimeout()) > 0
        ? Optional
            .of(new Complaint(Code.STORE_UNREACHABLE, "the store has not answered for " + taken.toMillis() + " ms"))
        : Optional.ofNullable(trouble);
  }

  /** Records that work begins that may wait for the store. */
  void workBegins() {
    workingSince = context.clock().getAsLong();
  }

  void workEnds() {
    workingSince = IDLE;
  }

  /** Records whether the store answered a read outside any step. */
  public void storeAnswered(boolean is) {
    trouble = is ? null : new Complaint(Code.STORE_UNREACHABLE, "the store did not answer");
  }

  /** Changes the state of the process without a step, after its failure detector polled. */
  public void observe(UnaryOperator<ProcessState> change) {
    process = change.apply(process);
  }

  /**
   * @param target the node that the step is about; null if it has none
   * @param open the transaction of the step, see {@link ProtocolAction#perform}; null to begin one
   * @param then called with the outcome once it is known, now or later
   */
  void take(Class<? extends ProtocolAction> type, @Nullable NodeId target,
      @Nullable Transaction open, Consumer<StepOutcome> then) {
    ProtocolAction action = protocol.action(type);
    Pending unsettled = pending;
    if (unsettled != null) {
      throw new IllegalStateException(action.name() + " must wait until " + unsettled.action.name() + " is settled");
    }
    shown = action.inFlight(process);
    long began = context.clock().getAsLong();
    conclude(action, target, then, attempt(action, () -> action.perform(context, process, target, open)), began);
  }

  /**
   * If the step throws, it is not known whether it was applied, except for an exception of a read before any write. The
   * process then claims only what holds in both cases.
   */
  private StepOutcome attempt(ProtocolAction action, Supplier<StepOutcome> tried) {
    workBegins();
    try {
      return tried.get();
    } catch (DamagedValueException | UnsupportedFormatException e) {
      storeAnswered(true);
      if (e instanceof DamagedValueException damaged
          && damaged.key().equals(context.keys().heartbeat(context.self()))) {
        // Its repair gives the heartbeat a new counter.
        expectAnyHeartbeat();
      }
      shown = process;
      throw e;
    } catch (Throwable e) {
      process = shown;
      expectAnyHeartbeat();
      trouble = new Complaint(Code.STEP_FAILED, action.name() + " ended with " + e);
      throw e;
    } finally {
      // The task that took the step may read more.
      workBegins();
    }
  }

  /** Takes the next heartbeat that is found in the store for the process's own, whatever its counter. */
  private void expectAnyHeartbeat() {
    process = process.withAnyHeartbeat();
    Pending unsettled = pending;
    if (unsettled != null) {
      pending = new Pending(
          unsettled.action, unsettled.target, unsettled.unknown.withAnyHeartbeat(), unsettled.then);
    }
  }

  /**
   * Settles the step with an unknown outcome, if it is time to try.
   *
   * @return after how many nanoseconds to call again
   */
  public long settle() {
    Pending unsettled = pending;
    if (unsettled != null && settleAt.isDue()) {
      // Set first, in case the settlement throws.
      settleAt.in(context.config().stepTimeout());
      long began = context.clock().getAsLong();
      StepOutcome outcome = attempt(unsettled.action,
          () -> protocol.settlement().settle(unsettled.action, context, unsettled.unknown, unsettled.target));
      pending = null;
      conclude(unsettled.action, unsettled.target, unsettled.then, outcome, began);
    }
    return isSettled() ? 0 : settleAt.left();
  }

  private void conclude(
      ProtocolAction action, @Nullable NodeId target, Consumer<StepOutcome> then, StepOutcome outcome, long began) {
    metrics.step(action.name(), result(outcome), Duration.ofNanos(context.clock().getAsLong() - began));
    process = outcome.process();
    shown = process;
    if (outcome instanceof StepOutcome.OutcomeUnknown unknown) {
      storeAnswered(false);
      pending = new Pending(action, target, unknown, then);
      settleAt.in(backoff.next());
      return;
    }
    backoff.reset();
    if (outcome instanceof StepOutcome.Refused refused) {
      storeAnswered(!isOutOfReach(refused.reason()));
    } else if (!action.actsWithoutStore()) {
      storeAnswered(true);
    }
    then.accept(outcome);
  }

  private static boolean isOutOfReach(Refusal reason) {
    return reason == Refusal.STORE_UNAVAILABLE || reason == Refusal.LEASE_STILL_LIVE;
  }

  private static String result(StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Refused refused) {
      return result(refused.reason());
    }
    return outcome instanceof StepOutcome.Performed ? "performed" : "unknown";
  }

  /** Returns what metrics call this refusal. */
  public static String result(Refusal reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
