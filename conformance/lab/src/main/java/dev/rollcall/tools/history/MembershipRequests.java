package dev.rollcall.tools.history;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.tools.history.Event.NodeSample;
import dev.rollcall.tools.history.Event.Source;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Records one process's calls of {@code join}, {@code leave} and the primary's {@code resign} in a {@link History}. It
 * samples the store before each call and when its future succeeds. A process needs no {@link Application} for this.
 * Thread-safe, if joins and leaves are not called concurrently.
 */
public final class MembershipRequests {
  private final History history;
  private final Source source;
  private final LongSupplier incarnation;
  private final BooleanSupplier hasLease;
  private final AtomicInteger joins = new AtomicInteger();
  private final AtomicInteger cancelledLeaves = new AtomicInteger();
  private volatile Predicate<Throwable> isOfStore = failure -> false;

  /**
   * @param isExact whether the process is simulated, so that the suppliers do not ask the member
   * @param incarnation supplies {@link NodeSample#ownIncarnation}
   * @param hasLease supplies {@link NodeSample#hasLease}
   */
  public MembershipRequests(
      History history, NodeId node, boolean isExact, LongSupplier incarnation, BooleanSupplier hasLease) {
    this.history = history;
    // Each event is complete in itself, so it need not say which process of the node it is from.
    this.source = new Source(node, 0, isExact);
    this.incarnation = incarnation;
    this.hasLease = hasLease;
  }

  /** Allows a join to be abandoned with what the store has thrown outside its contract. */
  public void storeMayThrow(Predicate<Throwable> isItsFailure) {
    isOfStore = isItsFailure;
  }

  public CompletableFuture<MembershipView> join(Supplier<CompletableFuture<MembershipView>> call) {
    joins.incrementAndGet();
    int cancelledBefore = cancelledLeaves.get();
    return record("join()", call, isOfStore.or(IllegalStateException.class::isInstance),
        (view, before, after) -> new Event.JoinSucceeded(source, view, cancelledLeaves.get() > cancelledBefore, before,
            after));
  }

  public CompletableFuture<Void> leave(Supplier<CompletableFuture<Void>> call) {
    int joinsBefore = joins.get();
    return record("leave()", call, CancellationException.class::isInstance,
        (_, before, after) -> new Event.LeaveSucceeded(source, joins.get() > joinsBefore, before, after));
  }

  /** Allows a pending join to succeed in the view that the node has not left. */
  public void leaveCancelled() {
    cancelledLeaves.incrementAndGet();
  }

  public CompletableFuture<Void> resign(Supplier<CompletableFuture<Void>> call) {
    return record("resign()", call, CancellationException.class::isInstance,
        (_, before, after) -> new Event.ResignSucceeded(source, before, after));
  }

  private interface Success<T> {
    Event of(T result, NodeSample before, NodeSample after);
  }

  private <T> CompletableFuture<T> record(
      String method, Supplier<CompletableFuture<T>> call, Predicate<Throwable> isAllowed, Success<T> success) {
    Optional<NodeSample> before = sample();
    CompletableFuture<T> future = call.get();
    future.whenComplete((result, failure) -> {
      if (failure == null) {
        before.flatMap(first -> sample().map(last -> success.of(result, first, last))).ifPresent(history::record);
      } else {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        history.require(isAllowed.test(cause), Guarantee.FUTURES_TELL_THE_TRUTH,
            () -> source + "'s " + method + " fails with the undocumented " + cause);
      }
    });
    return future;
  }

  /** Returns empty if a value is damaged. */
  private Optional<NodeSample> sample() {
    // Read the store last, so that it includes the commit that has granted this lease.
    long own = incarnation.getAsLong();
    boolean isLeased = hasLease.getAsBoolean();
    return history.membership(registry -> {
      NodeRecord record = registry.record(source.node());
      PrimaryRecord primary = registry.primary();
      return new NodeSample(registry.viewNumber(), record == null ? NodeState.LEFT : record.state(),
          record == null ? 0 : record.incarnation(), primary.isHeldBy(source.node()) ? primary.term() : 0, own,
          isLeased);
    });
  }
}
