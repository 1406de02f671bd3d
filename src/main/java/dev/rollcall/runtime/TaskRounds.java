package dev.rollcall.runtime;

import dev.rollcall.protocol.Lease;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.membership.HeartbeatTask;
import dev.rollcall.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Runs a member's tasks, one round at a time. A read of unreadable keys can block the member's thread until it times
 * out. So a failed read ends the round, and the tasks whose reads fail run after the others, in turns. The other tasks
 * therefore wait for one such read at most, and a due heartbeat for one transaction. Not thread-safe.
 */
final class TaskRounds {
  private final MemberContext member;
  private final List<MemberTask> tasks;
  private final HeartbeatTask heartbeat;
  private final HealthReport health;
  /** Resolves the unknown outcome of a step before any other task runs. */
  private final MemberTask settlement;
  /**
   * Until then, the failing tasks also wait for work that the others want to continue at once, such as the steps of a
   * failover. It is as long after the latest failed run as that run took.
   */
  private final Deadline othersFirst;

  /** @param tasks in execution order, including the heartbeat */
  TaskRounds(MemberContext member, List<MemberTask> tasks, HeartbeatTask heartbeat, HealthReport health) {
    this.member = member;
    this.tasks = tasks;
    this.heartbeat = heartbeat;
    this.health = health;
    this.othersFirst = member.clock.deadline();
    this.settlement = new MemberTask(member) {
      @Override
      protected long run() {
        return member.steps.settle();
      }
    };
  }

  /** Runs one round, and returns the nanoseconds until the next, or {@link Deadline#NEVER}. */
  long run() {
    publish();
    long began = member.owner.nanos();
    long wait = member.dispatcher.run(member.hasLease());
    for (MemberTask task : inOrder()) {
      if (!member.steps.isSettled()) {
        wait = Math.min(wait, runTask(settlement));
        // A resolved heartbeat may have renewed the lease, and the next task may wait for the store.
        wait = publish() ? 0 : wait;
      }
      if (!member.steps.isSettled() || (task.isFailing() && wait == 0 && othersFirst.isAhead())) {
        break;
      }
      boolean runs = member.steps.isStoreReachable() || !task.waitsForHeartbeat();
      if (runs) {
        wait = Math.min(wait, runTask(task));
      }
      wait = publish() ? 0 : wait;
      health.publishIfStateChanged();
      if (runs && task.hasFailedInRun()) {
        return 0;
      }
    }
    // Subtract the time spent running the tasks, because each task's delay is relative to when that task ran.
    return wait == Deadline.NEVER ? wait : Math.max(0, wait - Math.max(0, member.owner.nanos() - began));
  }

  private List<MemberTask> inOrder() {
    if (tasks.stream().noneMatch(MemberTask::isFailing)) {
      return tasks;
    }
    long now = member.owner.nanos();
    List<MemberTask> ordered = new ArrayList<>(tasks);
    ordered.sort(Comparator.comparingLong(task -> task.isFailing() ? task.failedNanos() - now : Long.MIN_VALUE));
    return ordered;
  }

  private long runTask(MemberTask task) {
    long began = member.owner.nanos();
    long wait = task == heartbeat || task == settlement ? task.runGuarded()
        : member.heartbeatFirst.during(task, this::heartbeatIfDue);
    long took = member.owner.nanos() - began;
    // The store may be throttling read versions, or be so far away that only two round trips fit into the timeout.
    if (took > member.config.stepTimeout().toNanos() / 3 * 2) {
      member.unthrottled.wasSlow();
    }
    if (task.hasFailedInRun()) {
      othersFirst.in(Duration.ofNanos(took));
    }
    return wait;
  }

  private boolean heartbeatIfDue() {
    Lease before = member.steps.lease();
    if (heartbeat.isDue() && member.steps.isSettled()) {
      heartbeat.runWithinOther();
      publish();
      // A poll should follow each heartbeat. The polling task may already have had its turn, so run the driver again.
      member.wake.run();
      if (!member.steps.isStoreReachable() || !member.steps.isSettled()) {
        throw StoreUnavailableException.withoutStackTrace("the heartbeat of " + member.self + " has failed");
      }
    }
    return member.hasLease() && !member.steps.lease().equals(before);
  }

  /** Publishes the lease. If an outage has ended, also resets all retries, and returns true. */
  private boolean publish() {
    member.owner.publish(member.process().incarnation(), member.steps.lease(), member.wantsMembership());
    member.dispatcher.primaryTerm.follow(member.process());
    if (!member.steps.takeEndOfOutage()) {
      return false;
    }
    tasks.forEach(MemberTask::outageEnded);
    member.owner.change(member.retries::outageEnded);
    return true;
  }
}
