package dev.rollcall.runtime.actors;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.protocol.schema.Availability.State;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.runtime.core.Goal;
import dev.rollcall.runtime.core.Lifecycle;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other members when this one takes no actors: while it leaves, and while it fails to start actors that start
 * elsewhere. A failing node offers to take one actor as a trial, with exponential backoff; any good start ends the
 * condition. A member that never had an actor, and leaves at once, writes nothing.
 *
 * <p>TLA+: none; see {@link Availability}.
 */
public final class AvailabilityTask extends MemberTask {
  /** The longest pause between trials, in leases. */
  static final int LONGEST_PAUSE = 16;

  /**
   * After how many leases an unused offer of a trial extends to running actors, at first and at most. Otherwise a
   * repaired node would never return to a cluster whose actors all run.
   */
  static final int FIRST_PATIENCE = 30;
  private static final int LONGEST_PATIENCE = 360;

  private final StartLog starts;
  private final FailedStarts failed;
  private boolean hadActors;
  /** Null unless the node is failing. */
  private volatile @Nullable Trials trials;
  /** What the store has; null if that is not known. */
  private @Nullable Availability written;
  private boolean hasTriedToWrite;

  /** When a failing node takes the next actor. */
  private final class Trials {
    final Deadline offer = clock.deadline();
    final Deadline overdue = clock.deadline();
    int pause = 1;
    int patience = FIRST_PATIENCE;

    Trials() {
      schedule();
    }

    void used() {
      if (offer.isDue()) {
        pause = Math.min(LONGEST_PAUSE, 2 * pause);
        patience = overdue.isDue() ? Math.min(LONGEST_PATIENCE, 2 * patience) : patience;
        schedule();
      }
    }

    private void schedule() {
      offer.in(member.config.leaseDuration().multipliedBy(pause));
      overdue.in(member.config.leaseDuration().multipliedBy((long) pause + patience));
    }

    State state() {
      return overdue.isDue() ? State.TRIAL_OVERDUE : offer.isDue() ? State.TRIAL : State.FAILING;
    }

    long left() {
      return offer.isAhead() ? offer.left() : overdue.isAhead() ? overdue.left() : Deadline.NEVER;
    }
  }

  public AvailabilityTask(MemberContext member, ActorContext context) {
    super(member);
    this.starts = context.starts;
    this.failed = new FailedStarts(member, context.directory);
  }

  @Override
  public Stream<Complaint> complaints() {
    return trials == null || !member.lifecycle().nodeState().isAlive() ? Stream.empty()
        : Stream.of(new Complaint(Code.HOST_FAILING,
            "this node fails to start actors that other nodes can start; "
                + "it receives only trial placements until a start succeeds"));
  }

  @Override
  protected long run() {
    if (member.node.hosting() == Hosting.NONE) {
      return Deadline.NEVER;
    }
    note(starts.take());
    if (!member.isActive() && !(member.lifecycle() instanceof Lifecycle.Leaving)) {
      return Deadline.NEVER;
    }
    long wait = failed.follow();
    if (failed.isNodeTheCause()) {
      failed.clear();
      trials = new Trials();
      log.warn("host failing {}; accepts no actors until a trial start succeeds", member.logId());
    }
    Trials failing = trials;
    // Before the state is read, so that no deadline passes unnoticed in between.
    wait = Math.min(wait, failing == null ? Deadline.NEVER : failing.left());
    long untilStalled = starts.untilStalled();
    hadActors |= untilStalled == 0;
    wait = untilStalled == 0 ? wait : Math.min(wait, untilStalled);
    State sound = untilStalled == 0 || failed.isFollowing() ? State.STARTING : State.OPEN;
    State state = member.goal() instanceof Goal.Leave ? State.LEAVING
        : failing != null ? failing.state() : failed.mayNodeBeTheCause() ? State.UNCERTAIN : sound;
    boolean matters = hadActors || hasTriedToWrite || (state == State.LEAVING && member.isActive());
    return matters ? Math.min(wait, publish(state)) : wait;
  }

  private void note(StartLog.News news) {
    hadActors |= news.hasStarted() || !news.failures().isEmpty();
    if (news.hasStarted()) {
      if (trials != null) {
        log.info("host recovered {}", member.logId());
      }
      trials = null;
      failed.clear();
    }
    Trials failing = trials;
    if (failing == null) {
      news.failures().forEach(failed::add);
    } else if (news.hasArrivals()) {
      // Not only when the start fails, which may take long.
      failing.used();
    }
  }

  /** Returns the nanoseconds until the next try. */
  private long publish(State state) {
    Availability now = new Availability(member.process().incarnation(), state, member.node.hosting() == Hosting.ANY);
    if (now.equals(written)) {
      return Deadline.NEVER;
    } else if (deadline.isAhead()) {
      return deadline.left();
    }
    written = null;
    hasTriedToWrite = true;
    try (Transaction transaction = member.node.begin()) {
      WritableRegistry registry = Registry.writable(transaction, member.node.keys());
      if (!registry.putAvailability(member.self, now) || transaction.tryCommit() instanceof CommitOutcome.Committed) {
        written = now;
        backoff.reset();
        return Deadline.NEVER;
      }
    }
    deadline.in(backoff.next());
    return deadline.left();
  }
}
