package dev.rollcall.runtime.ownership;

import dev.rollcall.ActorId;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's one budget for retrying transactions on locks, elections and actors, so that its load on a failing store
 * does not grow with the number of names.
 *
 * <p>A name that has failed three times in a row is <em>rationed</em>: its retries wait for a turn. Turns follow each
 * other with exponential backoff, up to a poll interval. They rotate among the {@linkplain Share kinds of work}, and
 * among the names of each kind. All waiting names are released when a rationed name succeeds, or an outage ends. The
 * success of any other name shows nothing about their keys.
 *
 * <p>A readable name fails too if it shares a transaction with an unreadable one, or meets a brief outage. So third
 * attempts and repeated releases are spread over time, which separates the names. And every second turn goes to the
 * name that has been failing for the shortest time, considering the turns that it has had.
 *
 * <p>TLA+: none; this only delays retries.
 */
@UnderOwner
public final class RetryBudget {
  private static final int FREE_ATTEMPTS = 3;
  private static final Duration FREE_PAUSE = Duration.ofMillis(5);
  private static final Duration FIRST_TURN = Duration.ofMillis(20);
  /** Attempts are spread over this fraction of a poll interval. */
  private static final int SPREAD_DIVISOR = 5;
  /** A name is forgotten if it has neither failed nor waited for this many poll intervals. */
  private static final int QUIET_POLLS = 3;

  private final Owner owner;
  private final Duration poll;
  private final Duration failureTimeout;
  private final DoubleSupplier random;
  private final Runnable doubtStore;
  private final Backoff pace;
  /** In the order of their next turns. */
  private final List<Share> shares = new ArrayList<>();
  /** Ends the pause between two turns; null if the next name that waits may go at once. */
  private Owner.@Nullable Timer nextTurn;
  /** The name whose turn has not ended yet. */
  private @Nullable Failing current;
  private Owner.@Nullable Timer sweep;
  /** Whether this series of failures has asked for a heartbeat. The end of an outage does not end the series. */
  private boolean hasDoubted;

  /** A name whose latest attempt has failed. */
  private static final class Failing {
    private final ActorId name;
    private final List<Share.Retry> waiting = new ArrayList<>(1);
    private final long sinceNanos;
    private int failures;
    private int turns;
    private boolean wasSpread;
    private boolean wasReleased;
    /** Since when every attempt has found the store unavailable; null if the latest one failed for another reason. */
    private @Nullable Long unreadableSinceNanos;
    private long activeNanos;

    Failing(ActorId name, long sinceNanos) {
      this.name = name;
      this.sinceNanos = sinceNanos;
    }

    /** Returns the time since the first failure, doubled for each turn. */
    double staleness(long nowNanos) {
      return Math.scalb((double) (nowNanos - sinceNanos), turns);
    }

    boolean isRationed() {
      return failures >= FREE_ATTEMPTS;
    }
  }

  /** @param doubtStore asks for an early heartbeat, whose retries end an outage sooner than turns would */
  public RetryBudget(
      Owner owner, Duration pollInterval, Duration failureTimeout, DoubleSupplier random, Runnable doubtStore) {
    this.doubtStore = doubtStore;
    this.owner = owner;
    this.poll = pollInterval;
    this.failureTimeout = failureTimeout;
    this.random = random;
    this.pace = Backoff.saturating(FIRST_TURN, pollInterval, random);
  }

  /** @param subject what this kind of work reads, for the health issue that reports it as unreadable */
  @UnderOwner(false)
  public Share newShare(String subject) {
    Share share = new Share(subject);
    owner.read(() -> shares.add(share));
    return share;
  }

  /** Releases all waiting names and forgets their failures, because the whole store was unavailable. */
  public void outageEnded() {
    for (Failing name : allFailing()) {
      name.failures = 0;
      name.unreadableSinceNanos = null;
      name.wasReleased = false;
    }
    shares.forEach(share -> share.reported = null);
    releaseAll();
  }

  /** Describes each kind of work that has found the keys of some name unreadable for a failure timeout. */
  public List<String> unreadable() {
    return shares.stream().flatMap(share -> share.unreadable().stream()).sorted().toList();
  }

  private void releaseAll() {
    pace.reset();
    current = null;
    if (nextTurn == null) {
      return; // No name waits, and searching them all after each success would take quadratic time.
    }
    nextTurn.cancel();
    nextTurn = null;
    for (Failing name : allFailing()) {
      if (!name.waiting.isEmpty()) {
        release(name, name.wasReleased ? spread() : Duration.ZERO);
        name.wasReleased = true;
      }
    }
  }

  private List<Failing> allFailing() {
    return shares.stream().flatMap(share -> share.failing.values().stream()).toList();
  }

  private Duration spread() {
    return upTo(poll.dividedBy(SPREAD_DIVISOR));
  }

  private Duration upTo(Duration limit) {
    return Duration.ofNanos((long) (limit.toNanos() * random.getAsDouble()));
  }

  /** Only the first series of a name is spread, or each end of an outage would cost a transaction for each name. */
  private Duration freePause(Failing name) {
    if (name.failures == FREE_ATTEMPTS - 1 && name.unreadableSinceNanos != null && !name.wasSpread) {
      name.wasSpread = true;
      return spread();
    }
    return upTo(FREE_PAUSE.multipliedBy(name.failures));
  }

  private void release(Failing name, Duration pause) {
    List.copyOf(name.waiting).forEach(retry -> retry.startIn(pause));
  }

  private void scheduleTurn(Duration pause) {
    Optional.ofNullable(nextTurn).ifPresent(Owner.Timer::cancel);
    nextTurn = owner.after(pause, this::grantTurn);
  }

  private void grantTurn() {
    nextTurn = null;
    current = null;
    for (int i = 0; i < shares.size() && current == null; i++) {
      Collections.rotate(shares, -1);
      current = shares.get(0).takeNext();
    }
    if (current != null) {
      release(current, Duration.ZERO);
      // The pause begins when the attempt has failed. This timer only covers a turn that reports no result.
      scheduleTurn(poll.multipliedBy(2));
    }
  }

  private boolean isQuiet(Failing name) {
    return name.waiting.isEmpty() && owner.nanos() - name.activeNanos > poll.multipliedBy(QUIET_POLLS).toNanos();
  }

  private void scheduleSweep() {
    if (sweep == null) {
      sweep = owner.after(poll.multipliedBy(QUIET_POLLS), this::forgetQuietNames);
    }
  }

  private void forgetQuietNames() {
    sweep = null;
    shares.forEach(share -> share.failing.values().removeIf(this::isQuiet));
    if (shares.stream().allMatch(share -> share.failing.isEmpty())) {
      pace.reset();
      hasDoubted = false;
    } else {
      scheduleSweep();
    }
  }

  /** The names of one kind of work. Its owner reports the result of each attempt before it schedules a retry. */
  public final class Share {
    private final String subject;
    /** In the order of their next turns. */
    private final Map<ActorId, Failing> failing = new LinkedHashMap<>();
    /** The name that has most recently been found unreadable for a failure timeout. */
    private @Nullable Failing reported;
    private boolean prefersFresh;

    private Share(String subject) {
      this.subject = subject;
    }

    /** Returns a handle for the retries of one piece of work on this name. */
    @UnderOwner(false)
    public Retry newRetry(ActorId name) {
      return new Retry(name);
    }

    public boolean isRationed(ActorId name) {
      Failing known = failing.get(name);
      return known != null && known.isRationed();
    }

    /** Records an attempt that needs no retry. That includes a refusal, such as for a lock that is held. */
    public void succeeded(ActorId name) {
      if (isRationed(name)) {
        hasDoubted = false;
        releaseAll();
      }
      failing.remove(name);
    }

    /** @param isUnreadable whether the store was unavailable, as opposed to a conflict or an unknown outcome */
    public void failed(ActorId name, boolean isUnreadable) {
      Failing known = failing.computeIfAbsent(name, _ -> new Failing(name, owner.nanos()));
      known.failures = Math.min(known.failures + 1, FREE_ATTEMPTS);
      known.activeNanos = owner.nanos();
      if (!isUnreadable) {
        known.unreadableSinceNanos = null;
      } else if (known.unreadableSinceNanos == null) {
        known.unreadableSinceNanos = known.activeNanos;
      } else if (known.isRationed() && known.activeNanos - known.unreadableSinceNanos >= failureTimeout.toNanos()) {
        reported = known;
      }
      if (isUnreadable && known.failures > 1 && !hasDoubted) {
        hasDoubted = true;
        owner.later(doubtStore);
      }
      if (known == current || (known.isRationed() && nextTurn == null)) {
        current = null;
        scheduleTurn(pace.next());
      }
      scheduleSweep();
    }

    /** Returns the name that gets this turn, and moves it to the end of the line. */
    private @Nullable Failing takeNext() {
      long now = owner.nanos();
      Stream<Failing> waiting = failing.values().stream().filter(name -> !name.waiting.isEmpty());
      Failing next =
          (prefersFresh ? waiting.min(Comparator.comparingDouble(name -> name.staleness(now))) : waiting.findFirst())
              .orElse(null);
      if (next != null) {
        prefersFresh = !prefersFresh;
        next.turns++;
        failing.remove(next.name);
        failing.put(next.name, next);
      }
      return next;
    }

    private Optional<String> unreadable() {
      return Optional.ofNullable(reported)
          .filter(name -> failing.get(name.name) == name && name.unreadableSinceNanos != null && !isQuiet(name))
          .map(_ -> subject);
    }

    /** Schedules the retries of one piece of work, one at a time. */
    public final class Retry {
      private final ActorId name;
      @UnderOwner
      private Runnable attempt = () -> {};
      private Owner.@Nullable Timer timer;
      /** The name's entry while this retry waits for a turn; otherwise null. */
      private @Nullable Failing queuedAt;
      private long queuedNanos;
      private long waitedNanos;

      private Retry(ActorId name) {
        this.name = name;
      }

      /** Runs the next attempt after a short pause or, if the name is rationed, in its turn. */
      public void schedule(@UnderOwner Runnable next) {
        cancel();
        attempt = next;
        Failing known = failing.get(name);
        if (known == null || !known.isRationed()) {
          startIn(known == null ? upTo(FREE_PAUSE) : freePause(known));
          return;
        }
        known.waiting.add(this);
        queuedAt = known;
        queuedNanos = owner.nanos();
        if (nextTurn == null) {
          grantTurn();
        }
      }

      /**
       * Schedules the next attempt of a request that a caller awaits.
       *
       * @param onOverdue runs once this work has waited for turns for a poll interval in total. The retry stays
       *     scheduled unless it is cancelled
       */
      public void schedule(@UnderOwner Runnable next, @UnderOwner Runnable onOverdue) {
        schedule(next);
        if (isWaiting()) {
          timer = owner.after(poll.minusNanos(waitedNanos), onOverdue);
        }
      }

      /** Returns whether this retry waits for a turn. */
      public boolean isWaiting() {
        return queuedAt != null;
      }

      public void cancel() {
        if (timer != null) {
          timer.cancel();
          timer = null;
        }
        if (queuedAt != null) {
          queuedAt.waiting.remove(this);
          queuedAt.activeNanos = owner.nanos();
          waitedNanos += queuedAt.activeNanos - queuedNanos;
          queuedAt = null;
        }
      }

      private void startIn(Duration pause) {
        cancel();
        timer = owner.after(pause, attempt);
      }
    }
  }
}
