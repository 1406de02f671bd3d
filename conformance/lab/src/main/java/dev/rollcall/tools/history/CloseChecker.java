package dev.rollcall.tools.history;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.tools.history.Event.Fact;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Judges the calls of {@code close()} of one simulated process. It checks {@link Guarantee#EVERY_CALLER_LEAVES}, and
 * records each return to which {@link Guarantee#CLOSE_WAITS_FOR_OTHER_WORK} applies. Only an expiry of the
 * {@link CommittedLease} or a documented time limit excuses the member. Only one thread may run at a time.
 */
public final class CloseChecker {
  private final History history;
  private final NodeId node;
  private final CommittedLease lease;
  private final LongSupplier clock;
  private final Duration leaseDuration;
  private final Duration drainTimeout;
  private final Duration leaveTimeout;
  /** The first call, or null if there was none. */
  private Call first;
  private boolean isExcused;

  private record Call(long nanos, long expiries) {}

  /** @param clock the machine's monotonic clock */
  public CloseChecker(History history, Assembly member, CommittedLease lease, LongSupplier clock) {
    this.history = history;
    this.node = member.context().self();
    this.lease = lease;
    this.clock = clock;
    this.leaseDuration = member.context().config().leaseDuration();
    this.drainTimeout = member.settings().drainTimeout();
    this.leaveTimeout = member.leaveOnClose().orElse(drainTimeout.plus(leaseDuration.dividedBy(2)));
  }

  /**
   * Makes a call of {@code close}, and returns whether its leave may go on in the background.
   *
   * @param isTask whether the caller may be a callback, a job or a dependent stage
   */
  public boolean call(Optional<Application> application, boolean isTask, Runnable close) {
    Call call = new Call(clock.getAsLong(), lease.expiries());
    boolean leaves = !leaveTimeout.isZero() && lease.isValid();
    first = first == null ? call : first;
    isExcused |= !leaves || !lease.isUnbroken();
    application.ifPresent(Application::askedToClose);
    application.filter(_ -> leaves).ifPresent(Application::leavesOnClose);
    close.run();
    if (!isTask) {
      requireLeft("close() returns");
    }
    if (application.isPresent() && mustLeave() && isWithin(first, drainTimeout)
        && (!isTask || isWithin(call, leaseDuration))) {
      history.sample();
      application.get().happened(Fact.CLOSE_RETURNED_IN_TIME);
    }
    return leaves && isTask;
  }

  /** Reports that the member's event loop has ended. */
  public void stopped() {
    requireLeft("member stops");
  }

  /** Stops judging, because the process was killed. */
  public void excuse() {
    isExcused = true;
  }

  /** Reports a call of {@code join}. After {@code close}, it may undo the leave. */
  public void joins() {
    isExcused |= first != null;
  }

  private void requireLeft(String event) {
    if (mustLeave() && lease.isValid()) {
      NodeState stored = history.membership(lease::stateIn).orElse(NodeState.LEFT);
      history.require(!stored.isAlive(), Guarantee.EVERY_CALLER_LEAVES,
          () -> node + "'s " + event + " while the node is " + stored.specName()
              + ", although its lease is valid and the leave of close() has time left");
    }
  }

  private boolean mustLeave() {
    return first != null && !isExcused && lease.expiries() == first.expiries && isWithin(first, leaveTimeout);
  }

  private boolean isWithin(Call call, Duration limit) {
    return Duration.ofNanos(clock.getAsLong() - call.nanos).compareTo(limit) < 0;
  }
}
