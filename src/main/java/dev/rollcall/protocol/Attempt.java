package dev.rollcall.protocol;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Receipt;
import dev.rollcall.protocol.schema.WritableRegistry;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One try of one action: the data that its guards may read and its effect may change. Not thread-safe; lives as long as
 * its transaction, or as a speculative one and its repetition.
 */
public class Attempt {
  private final NodeContext context;
  private final ProcessState process;
  final @Nullable NodeId target;
  private final ClockReading now;
  private @Nullable WritableRegistry registry;
  /** Why the action was refused; null if it was not. */
  @Nullable
  Refusal refusal;
  /** The state of the process if the transaction is committed. */
  ProcessState after;
  /** The receipt that the store then has; null if the action needs none. */
  @Nullable
  Receipt receipt;

  /**
   * Reads the clocks before the transaction begins, because a lease must never last longer than others assume.
   *
   * @param target the node that the action is about; null if it has none
   */
  protected Attempt(NodeContext context, ProcessState process, @Nullable NodeId target) {
    this.context = context;
    this.process = process;
    this.target = target;
    this.after = process;
    this.now = context.reading();
  }

  /** Uses the registry of this transaction for all reads and writes. */
  protected final void read(WritableRegistry ofTransaction) {
    registry = ofTransaction;
  }

  public final NodeContext context() {
    return context;
  }

  public final NodeId self() {
    return context.self();
  }

  public final ProcessState process() {
    return process;
  }

  /** Returns the target of the action. Only for actions that have one. */
  public final NodeId target() {
    return Objects.requireNonNull(target, "this action has no target");
  }

  public final WritableRegistry registry() {
    return Objects.requireNonNull(registry, "the transaction has not begun");
  }

  protected boolean hasWrites() {
    return registry().hasWrites();
  }

  protected List<Change> changes() {
    return registry().changes();
  }

  /** Returns the process's clocks, read before the transaction began. */
  public final ClockReading now() {
    return now;
  }

  /**
   * Returns whether the node's record belongs to this process: it has the process's incarnation, and no clone of the
   * process has sent a heartbeat since. TLA+: {@code Owns}.
   */
  final boolean ownsRecord() {
    return hasIncarnation() && process.mayHaveSent(registry().heartbeat(self()));
  }

  final boolean hasIncarnation() {
    NodeRecord record = registry().record(self());
    return record != null && process.isRunning() && record.incarnation() == process.incarnation();
  }

  final Electorate electorate() {
    return registry().electorate(context.config().votes());
  }

  /** TLA+: {@code HasQuorum}. */
  final boolean hasQuorum() {
    return electorate().isQuorum(self(), context.reachability()::reaches);
  }

  /** TLA+: {@code MayStay}. */
  final boolean mayStay() {
    return electorate().mayStay(self(), context.reachability()::reaches);
  }

  /** Clears the primary in the store, and returns the process without the primary role. */
  final ProcessState resign() {
    registry().putPrimary(registry().primary().vacated());
    return process.outOfOffice();
  }

  /** Returns a lease that counts from before this transaction. */
  final Lease newLease() {
    return Lease.from(now, context.config().leaseDuration());
  }

  /**
   * Raises the node's heartbeat counter, which voids suspicions of the old heartbeat. Also removes these suspicions,
   * unless the lease is live: then there are none. TLA+: {@code Renew}.
   *
   * @return the process with its new lease
   */
  final ProcessState renewHeartbeat() {
    Heartbeat next = registry().heartbeat(self())
        .filter(h -> h.incarnation() == process.incarnation())
        .map(Heartbeat::next)
        .orElseGet(() -> new Heartbeat(process.incarnation(), 1));
    registry().putHeartbeat(self(), next);
    if (!process.lease().isLive(now)) {
      registry().clearSuspicions(self());
    }
    return process.renewed(next, newLease());
  }
}
