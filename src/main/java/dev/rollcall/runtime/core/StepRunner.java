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
 * Runs the protocol steps of one process, one at a time. The caller decides whether to retry a refused step. An unknown
 * commit outcome is resolved before the next step. Until then, the process claims only the lease and role that it has
 * whether or not the step committed.
 *
 * <p>Not thread-safe, except for {@link #published} and {@link #complaint}.
 */
public final class StepRunner {
  private static final long IDLE = Long.MIN_VALUE;

  private final NodeContext context;
  private final Protocol protocol;
  private final MemberMetrics metrics;
  private final Backoff backoff;
  private final Deadline settleAt;
  private ProcessState process = ProcessState.NEW;
  private volatile ProcessState published = ProcessState.NEW;
  private volatile @Nullable Pending pending;
  /** The health issue caused by the latest protocol step or store read; null if the store answered. */
  private volatile @Nullable Complaint storeIssue;
  /** The monotonic time at which the current store access began, or {@link #IDLE}. */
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

  /** Returns a process state that other threads can rely on, whether or not the running protocol step commits. */
  public ProcessState published() {
    return published;
  }

  /**
   * Returns the latest lease of the process, or the lease from before the current step if that step's commit outcome is
   * unknown. The result never overstates how long the process may act.
   */
  public Lease lease() {
    Pending unsettled = pending;
    return unsettled == null ? process.lease() : unsettled.unknown.before().lease();
  }

  public boolean isSettled() {
    return pending == null;
  }

  public boolean isStoreReachable() {
    return storeIssue == null;
  }

  /** Returns a health issue if the store is unavailable or a call has exceeded the step timeout. Thread-safe. */
  public Optional<Complaint> complaint() {
    long since = workingSince;
    Duration taken = since == IDLE ? Duration.ZERO : Duration.ofNanos(context.clock().getAsLong() - since);
    return taken.compareTo(context.config().stepTimeout()) > 0
        ? Optional
            .of(new Complaint(Code.STORE_UNREACHABLE, "the store has not answered for " + taken.toMillis() + " ms"))
        : Optional.ofNullable(storeIssue);
  }

  /** Records the start of work that may block on the store. */
  void workBegins() {
    workingSince = context.clock().getAsLong();
  }

  void workEnds() {
    workingSince = IDLE;
  }

  /** Records whether the store answered a read outside any step. */
  public void storeAnswered(boolean is) {
    storeIssue = is ? null : new Complaint(Code.STORE_UNREACHABLE, "the store did not answer");
  }

  /** Applies the result of a failure detector poll to the local process state, without running a protocol step. */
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
    published = action.inFlight(process);
    long began = context.clock().getAsLong();
    conclude(action, target, then, attempt(action, () -> action.perform(context, process, target, open)), began);
  }

  /**
   * Runs a protocol step. If the step throws, its outcome is unknown, so the process keeps only the lease and role that
   * it has whether or not the step committed. This does not apply to errors for damaged or unsupported data, which are
   * thrown before any write.
   */
  private StepOutcome attempt(ProtocolAction action, Supplier<StepOutcome> tried) {
    workBegins();
    try {
      return tried.get();
    } catch (DamagedValueException | UnsupportedFormatException e) {
      storeAnswered(true);
      if (e instanceof DamagedValueException damaged
          && damaged.key().equals(context.keys().heartbeat(context.self()))) {
        // A repair of the damaged heartbeat key will change its counter, so accept any counter next time.
        expectAnyHeartbeat();
      }
      published = process;
      throw e;
    } catch (Throwable e) {
      process = published;
      expectAnyHeartbeat();
      storeIssue = new Complaint(Code.STEP_FAILED, action.name() + " ended with " + e);
      throw e;
    } finally {
      // Restart the timer that detects hung store calls, because the calling task may access the store again.
      workBegins();
    }
  }

  /** Makes the process accept the next stored heartbeat of its node as its own, even if the counter is unexpected. */
  private void expectAnyHeartbeat() {
    process = process.withAnyHeartbeat();
    Pending unsettled = pending;
    if (unsettled != null) {
      pending = new Pending(
          unsettled.action, unsettled.target, unsettled.unknown.withAnyHeartbeat(), unsettled.then);
    }
  }

  /** Tries to resolve an unknown outcome if a retry is due, and returns the nanoseconds until the next call. */
  public long settle() {
    Pending unsettled = pending;
    if (unsettled != null && settleAt.isDue()) {
      // Schedule the retry first, in case this attempt to resolve the unknown commit outcome throws.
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
    published = process;
    if (outcome instanceof StepOutcome.OutcomeUnknown unknown) {
      storeAnswered(false);
      pending = new Pending(action, target, unknown, then);
      settleAt.in(backoff.next());
      return;
    }
    backoff.reset();
    if (outcome instanceof StepOutcome.Refused refused) {
      storeAnswered(!indicatesOutage(refused.reason()));
    } else if (!action.actsWithoutStore()) {
      storeAnswered(true);
    }
    then.accept(outcome);
  }

  private static boolean indicatesOutage(Refusal reason) {
    return reason == Refusal.STORE_UNAVAILABLE || reason == Refusal.LEASE_STILL_LIVE;
  }

  private static String result(StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Refused refused) {
      return result(refused.reason());
    }
    return outcome instanceof StepOutcome.Performed ? "performed" : "unknown";
  }

  /** Returns the metrics label of a refusal. */
  public static String result(Refusal reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
