package dev.rollcall.runtime.membership;

import dev.rollcall.Complaint;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.runtime.core.Lifecycle;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.detect.SelfCheck;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.view.ViewSync;
import java.time.Duration;
import java.util.List;

/**
 * Renews the lease with heartbeats, and retries with exponential backoff while the store is unavailable. The first
 * successful heartbeat also resumes the other tasks. TLA+: {@code SendHeartbeat}.
 */
public final class HeartbeatTask extends MemberTask {
  private final SelfCheck selfCheck;
  private final ViewSync viewSync;
  private final Runnable onRenewal;
  private boolean hasSent;
  private boolean isProbingStore;
  private boolean failed;
  private boolean hadLease;
  private long lastNanos;

  /** @param onRenewal called after each successful heartbeat */
  public HeartbeatTask(MemberContext member, ViewSync viewSync, Runnable onRenewal, SelfCheck selfCheck) {
    super(member, "the heartbeat", member.clock.backoff());
    this.selfCheck = selfCheck;
    this.viewSync = viewSync;
    this.onRenewal = onRenewal;
  }

  @Override
  public boolean waitsForHeartbeat() {
    return false;
  }

  @Override
  protected boolean findsOutages() {
    return true;
  }

  @Override
  protected long run() {
    if (!member.process().isRunning() || member.isExpelled()) {
      deadline.off();
      hasSent = false;
      isProbingStore = false;
      hadLease = false;
      return Deadline.NEVER;
    }
    if (!deadline.isSet()) {
      // The first lease runs from the start of the join, so a slow join uses up some of the lease.
      Duration age =
          member.config.leaseDuration().minusNanos(member.process().lease().leftNanos(member.node.reading()));
      deadline.in(clock.upTo(settings.heartbeatInterval()).minus(age));
    }
    boolean hasLease = member.hasLease();
    if (hadLease && !hasLease) {
      // Renew at once: the machine may have been suspended while the monotonic clock stood still.
      deadline.now();
    }
    hadLease = hasLease;
    if ((member.steps.takeDoubt() || !member.steps.isStoreReachable()) && !isProbingStore) {
      // Send one soon. It shows whether a failed read was an outage, and resumes the tasks that an outage suspends.
      isProbingStore = true;
      failed = true;
      deadline.in(Duration.ofNanos(Math.min(deadline.left(), backoff.next().toNanos())));
    }
    if (deadline.isDue()) {
      long began = clock.now();
      boolean wasPrimary = member.process().believesPrimary();
      member.take(SendHeartbeat.class, outcome -> {
        if (wasPrimary && !member.process().believesPrimary()) {
          viewSync.steppedDown();
        }
        ended(began, outcome);
      });
    }
    return deadline.left();
  }

  /** Returns whether a heartbeat is due. Also returns true after a join, until the first heartbeat is scheduled. */
  public boolean isDue() {
    return deadline.isDue() || (!deadline.isSet() && member.process().isRunning() && !member.isExpelled());
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    // Only heartbeats end these issues, and a node that has left sends none.
    if (member.lifecycle().nodeState() != NodeState.LEFT) {
      found.addAll(selfCheck.complaints());
    }
  }

  private void ended(long began, StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Performed) {
      Duration took = clock.since(began);
      selfCheck.beat(hasSent ? Duration.ofNanos(began - lastNanos) : Duration.ZERO, took);
      hasSent = true;
      isProbingStore = false;
      lastNanos = began;
      backoff.reset();
      Duration interval = settings.heartbeatInterval();
      deadline.at(began, failed ? clock.upTo(interval) : interval);
      failed = false;
      member.unthrottled.heartbeatSucceeded();
      onRenewal.run();
    } else if (outcome.isRefused(Refusal.NOT_IN_THIS_STATE)) {
      member.changeLifecycle(Lifecycle::expelled);
    } else {
      failed = true;
      deadline.in(backoff.next());
    }
  }
}
