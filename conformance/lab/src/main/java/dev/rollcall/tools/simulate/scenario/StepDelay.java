package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.conflicts.WriteTracker;
import dev.rollcall.tools.history.CommittedLease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps one step of a member, the subject, under way while its lease expires. Not thread-safe.
 *
 * <p>A member decides by itself when to take a step. So from its first attempt on, the step and the subject's
 * heartbeats get conflicts, until the lease is about to expire. The next attempt is delayed. Meanwhile the other
 * members can commit only their heartbeats and their votes against the subject, so none of them takes the step instead.
 */
final class StepDelay {
  /** Longer than the pause between two attempts, but short enough for a held commit not to time out. */
  static final Duration LAST_PART_OF_LEASE = Duration.ofMillis(1250);
  private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final GuardedAction<?> action;
  private final Kind kind;
  private final ScriptedMember subject;
  private final Keys keys;
  private final CompletableFuture<Void> release = new CompletableFuture<>();
  private Phase phase = Phase.AWAITS_STEP;

  /** What happens to the step's commit. */
  enum Kind {
    HELD("is held"),
    REPLY_HELD("is applied, but its reply is held"),
    UNKNOWN_APPLIED("is applied with an unknown outcome"),
    UNKNOWN_NOT_APPLIED("is lost with an unknown outcome");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private enum Phase { AWAITS_STEP, LEASE_AGES, DELAYED }

  StepDelay(GuardedAction<?> action, Kind kind, ScriptedMember subject, List<ScriptedMember> others) {
    this.action = action;
    this.kind = kind;
    this.subject = subject;
    this.keys = subject.run().fleet().keys();
    subject.machine().storeFaults().intercept(OfSubject::new);
    for (ScriptedMember other : others) {
      other.machine().storeFaults().intercept(transaction -> new OfOther(transaction, other));
    }
  }

  private void withholdHeartbeats() {
    if (phase == Phase.AWAITS_STEP) {
      phase = Phase.LEASE_AGES;
      subject.run().log("* the heartbeats of " + subject + " and its " + action.name() + " get conflicts");
    }
  }

  /** Lets the subject's lease age, and returns when it is about to expire. For a step that the script causes. */
  void awaitEndOfLease() {
    withholdHeartbeats();
    subject.run().await(new Condition("the lease of " + subject + " is about to expire", this::isLeaseEnding),
        Script.LEASE);
  }

  /** Returns whether the subject's lease is about to expire. That includes a process that has yet to join. */
  private boolean isLeaseEnding() {
    CommittedLease lease = subject.process().lease();
    return lease.incarnation() == 0 || (lease.isValid() && !lease.isValidAfter(LAST_PART_OF_LEASE));
  }

  boolean hasBegun() {
    return phase == Phase.DELAYED;
  }

  /** Lets the held commit or reply go on, or lets the subject resolve its outcome. The others stay restricted. */
  void end() {
    subject.heal();
    release.complete(null);
  }

  private boolean touches(WriteTracker.Write write, KeyRange range) {
    return range.contains(write.range().begin());
  }

  private KeyRange heartbeatOf(ScriptedMember member) {
    return KeyRange.single(keys.heartbeat(member.node()));
  }

  private final class OfSubject extends WriteTracker {
    private boolean isOfAction;
    private boolean isHeartbeat;

    OfSubject(Transaction transaction) {
      super(transaction);
    }

    /** An action that writes nothing is recognized by a read. Polls make only snapshot reads, and are skipped. */
    @Override
    protected Bytes get(ReadView view, Bytes key) {
      isOfAction = isOfAction || (view == delegate && isInEffectOfAction());
      return super.get(view, key);
    }

    private boolean isInEffectOfAction() {
      return WALKER.walk(frames -> frames
          .anyMatch(frame -> frame.getDeclaringClass().isInstance(action) && frame.getMethodName().equals("effect")));
    }

    @Override
    protected void onWrite(Write write) {
      isOfAction = isOfAction || isInEffectOfAction();
      isHeartbeat |= touches(write, heartbeatOf(subject));
    }

    @Override
    public CommitOutcome tryCommit() {
      boolean isAwaited = isOfAction && !hasBegun();
      if (isAwaited && isLeaseEnding()) {
        return delayCommit();
      } else if (isAwaited && hasWrites()) {
        withholdHeartbeats();
        return CommitOutcome.Conflict.INSTANCE;
      }
      return isHeartbeat && phase != Phase.AWAITS_STEP ? CommitOutcome.Conflict.INSTANCE : super.tryCommit();
    }

    private CommitOutcome delayCommit() {
      boolean isAppliedFirst = kind == Kind.REPLY_HELD || kind == Kind.UNKNOWN_APPLIED;
      CommitOutcome outcome = isAppliedFirst ? super.tryCommit() : null;
      if (outcome instanceof CommitOutcome.Conflict) {
        return outcome; // The next attempt is delayed instead.
      }
      phase = Phase.DELAYED;
      subject.run().log("* the commit of " + action.name() + " at " + subject + " " + kind);
      if (kind == Kind.UNKNOWN_APPLIED || kind == Kind.UNKNOWN_NOT_APPLIED) {
        subject.cut();
        return CommitOutcome.Unknown.INSTANCE;
      }
      subject.threads().join(release);
      return isAppliedFirst ? outcome : super.tryCommit();
    }
  }

  private final class OfOther extends WriteTracker {
    private final ScriptedMember other;
    private boolean isAllowed;

    OfOther(Transaction transaction, ScriptedMember other) {
      super(transaction);
      this.other = other;
    }

    @Override
    protected void onWrite(Write write) {
      isAllowed |= write.call() == Call.SET
          && (touches(write, heartbeatOf(other)) || touches(write, keys.suspicions(subject.node())));
    }

    @Override
    public CommitOutcome tryCommit() {
      return isAllowed || !hasWrites() ? super.tryCommit() : CommitOutcome.Conflict.INSTANCE;
    }
  }
}
