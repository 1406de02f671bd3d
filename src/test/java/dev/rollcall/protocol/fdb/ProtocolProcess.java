package dev.rollcall.protocol.fdb;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A test process that follows the protocol's rules for callers. It resolves an unknown commit outcome before any other
 * action. While a commit is in flight, its visible state is safe for either outcome. It reports to
 * {@link PrimaryIntervals} when it acts as primary. One thread drives it; any thread may read its state.
 */
final class ProtocolProcess {
  private static final Settlement SETTLEMENT = new Settlement();
  private static final Observer OBSERVER = new Observer();

  final NodeId id;
  final NodeContext context;
  private final Consumer<String> report;
  private volatile boolean isolated;
  private volatile ProcessState state = ProcessState.NEW;
  private ProtocolAction unsettled;
  private NodeId target;
  private StepOutcome.OutcomeUnknown unknown;
  private int unknowns;

  ProtocolProcess(
      String id, Store store, Keys keys, MembershipConfig config, LongSupplier clock, Consumer<String> report) {
    this(id, store, keys, config, clock, report, Journal.OFF);
  }

  ProtocolProcess(
      String id, Store store, Keys keys, MembershipConfig config, LongSupplier clock, Consumer<String> report,
      Journal journal) {
    this.id = NodeId.of(id);
    this.report = report;
    this.context = new NodeContext(this.id, "address-of-" + id, keys, store, clock,
        () -> Instant.ofEpochMilli(clock.getAsLong() / 1_000_000), peer -> !isolated, config,
        UUID::randomUUID, journal);
  }

  ProcessState state() {
    return state;
  }

  boolean isPrimary() {
    return state.isPrimary(context.reading());
  }

  Duration leaseLeft() {
    return Duration.ofNanos(state.lease().leftNanos(context.reading()));
  }

  /** Sets whether all peers appear unreachable to this process. */
  void isolated(boolean alone) {
    isolated = alone;
  }

  /** Returns the number of unknown commit outcomes so far. */
  int unknowns() {
    return unknowns;
  }

  /** Returns whether an unknown outcome must be resolved before the next action. */
  boolean hasToSettle() {
    return unsettled != null;
  }

  StepOutcome tries(ProtocolAction action, NodeId about) {
    if (unsettled != null) {
      throw new IllegalStateException(id + " has to settle " + unsettled.name() + " before " + action.name());
    }
    ProcessState before = state;
    publish(action.inFlight(before));
    return ended(action, about, action.perform(context, before, about));
  }

  StepOutcome settles() {
    return ended(unsettled, target, unsettled.settle(context, target, unknown, SETTLEMENT, cause -> {}));
  }

  /** Polls the heartbeats of other nodes or, before joining, of this node's previous incarnation. */
  void polls() {
    publish(OBSERVER.poll(context, state));
  }

  private StepOutcome ended(ProtocolAction action, NodeId about, StepOutcome outcome) {
    boolean known = !(outcome instanceof StepOutcome.OutcomeUnknown);
    unsettled = known ? null : action;
    target = known ? null : about;
    unknown = known ? null : (StepOutcome.OutcomeUnknown) outcome;
    unknowns += known ? 0 : 1;
    publish(outcome.process());
    return outcome;
  }

  /** Reports any join or change of the primary role, and then publishes the new state. */
  private void publish(ProcessState next) {
    ClockReading now = context.reading();
    if (next.isRunning() && next.incarnation() != state.incarnation()) {
      report.accept("joined " + id + " " + next.incarnation());
    }
    if (state.believesPrimary() && !next.believesPrimary()) {
      report.accept(PrimaryIntervals.ended(id, state, now.nanos()));
    } else if (next.isPrimary(now)) {
      report.accept(PrimaryIntervals.made(id, next, now.nanos()));
    }
    state = next;
  }
}
