package dev.rollcall.tools.history;

import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.runtime.ApplicationCode;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.text.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks {@link Guarantee#EXPIRY_IS_PROMPT} for each expiry of a simulated process: {@code leaseLost} follows at once.
 * The {@link CommittedLease} says when the lease ends on the monotonic clock, the only one for which a timer can wait.
 * Time does not count while the process is paused or closing, or while the application occupies the listener's
 * executor. It checks {@link Guarantee#EXPIRY_ENDS_TERM} too: {@code primaryLost} is as prompt, and no query reports
 * the term again.
 *
 * <p>The delay is judged when {@code leaseLost} begins. A callback that never comes violates
 * {@link Guarantee#EVERY_EXPIRY_IS_REPORTED} instead. Real threads are not judged, because any of them may stall
 * unnoticed. Only one thread may run at a time.
 */
public final class ExpiryChecker {
  /** A member's timer is exact to a millisecond. */
  private static final Duration MAX_DELAY = Duration.ofMillis(2);

  private final History history;
  private final NodeId node;
  private final CommittedLease lease;
  private final LongSupplier clock;
  private BooleanSupplier isPrimaryLostDue = () -> false;
  private OptionalLong leaseEnd = OptionalLong.empty();
  private State state = State.LEASED;
  private long sampledNanos;
  private long delayNanos;
  private long primaryLostDelayNanos;
  private int excuses;
  /** The latest term that the member has reported as its own, and the number of expiries before it did so. */
  private long ownTerm;
  private long expiriesBeforeTerm;

  private enum State { LEASED, EXPIRED, REPORTED }

  /** @param clock the machine's monotonic clock, which stops while the machine is suspended */
  public ExpiryChecker(History history, NodeId node, CommittedLease lease, LongSupplier clock) {
    this.history = history;
    this.node = node;
    this.lease = lease;
    this.clock = clock;
    lease.onNewEnd(end -> {
      sample();
      leaseEnd = end;
    });
  }

  /** Returns the environment for the member, in which the code that shares the listener's executor is observed. */
  public MemberEnvironment observe(MemberEnvironment environment) {
    ApplicationCode code = environment.code();
    if (code.listener() == MembershipListener.SILENT) {
      return environment;
    }
    if (code.listener() instanceof ListenerRecorder recorder) {
      isPrimaryLostDue = recorder::isPrimaryLostDue;
    }
    Supplier<CompletionStage<?>> drain = code.drain();
    code = code.withListener(Interceptor.wrap(MembershipListener.class, code.listener(), this::inListener))
        .withDrain(() -> excusing(drain));
    return new MemberEnvironment(code, environment.executors(), environment.options());
  }

  private Object inListener(String method, Supplier<Object> proceed) {
    sample();
    if (method.equals("leaseLost")) {
      requirePrompt(Duration.ofNanos(delayNanos));
      delayNanos = 0;
      primaryLostDelayNanos = 0;
      state = State.REPORTED;
    } else if (method.equals("primaryLost") && isPrimaryLostDue.getAsBoolean()) {
      Duration delay = Duration.ofNanos(primaryLostDelayNanos);
      history.require(delay.compareTo(MAX_DELAY) <= 0, Guarantee.EXPIRY_ENDS_TERM, () -> node + " receives primaryLost "
          + Durations.text(delay.truncatedTo(ChronoUnit.MILLIS)) + " after leaseLost, not counting pauses");
    } else if (method.equals("leaseRegained") && state == State.REPORTED) {
      state = State.LEASED;
    }
    return excusing(proceed);
  }

  private void requirePrompt(Duration delay) {
    history.require(delay.compareTo(MAX_DELAY) <= 0, Guarantee.EXPIRY_IS_PROMPT,
        () -> node + " receives leaseLost " + Durations.text(delay.truncatedTo(ChronoUnit.MILLIS))
            + " late, not counting pauses and its other callbacks.\nThe timer thread must notice an expiry even while"
            + " the member's thread waits for the store: see how Owner.java plans and wakes the timer.");
  }

  /** Checks that the member reports a term as its own only if its lease has been valid since it first did so. */
  public void checkTerm(ClusterMember member) {
    PrimaryInfo known = member.primary().orElse(null);
    Fence fence = member.fence().orElse(null);
    boolean namesItself = known != null && known.node().equals(node) && known.incarnation() == lease.incarnation();
    long term = fence != null ? fence.token() : namesItself ? known.term() : 0;
    if (term != 0 && term != ownTerm) {
      ownTerm = term;
      expiriesBeforeTerm = lease.isValid() ? lease.lastingExpiries() : -1;
    }
    if (term != 0 && lease.lastingExpiries() != expiriesBeforeTerm) {
      history.require(false, Guarantee.EXPIRY_ENDS_TERM, () -> node + " reports its term " + term + " in "
          + (fence != null ? "fence()" : "primary()") + ", although its lease has expired in that term");
    }
  }

  /** Runs a task inline that has its own thread in production. Here it may hold up the timer, so that is excused. */
  public void runInline(Runnable task) {
    excusing(() -> {
      task.run();
      return true;
    });
  }

  private <T> T excusing(Supplier<T> code) {
    beginExcuse();
    try {
      return code.get();
    } finally {
      endExcuse();
    }
  }

  /** Stops counting time, because the simulator keeps the member from invoking {@code leaseLost}. Calls may nest. */
  public void beginExcuse() {
    sample();
    excuses++;
  }

  public void endExcuse() {
    sample();
    excuses--;
  }

  /** Accounts for the time since the previous sample. Must precede each change of a field. */
  private void sample() {
    long now = clock.getAsLong();
    if (state == State.LEASED && leaseEnd.isPresent() && now >= leaseEnd.getAsLong()) {
      state = State.EXPIRED;
      sampledNanos = Math.max(sampledNanos, leaseEnd.getAsLong());
    }
    if (state == State.EXPIRED && excuses == 0) {
      delayNanos += now - sampledNanos;
    } else if (excuses == 0) {
      primaryLostDelayNanos += now - sampledNanos;
    }
    sampledNanos = now;
  }
}
