package dev.rollcall.runtime.membership;

import dev.rollcall.MemberSettings;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delays the next join of a node that fails repeatedly. Otherwise a crash-looping process would constantly change the
 * view, move actors and cause elections. The failure count is kept in the store, because it must survive restarts.
 *
 * <p>The delay is skipped if the cluster may need the node. That is the case if no primary sends heartbeats, or if
 * crash-looping nodes outnumber Active nodes, for example after several power cycles.
 *
 * <p>Wall clocks only affect how long a node waits, and the wait never exceeds {@link MemberSettings#rejoinDelay}.
 */
public final class RejoinDelay {
  /** The number of consecutive failures after which a node may still rejoin without a delay. */
  static final int FAILURES_WITHOUT_DELAY = 3;

  private static final int MAX_DOUBLINGS = 20;

  private final MemberContext member;
  private final Duration maxDelay;
  private final Deadline delayEnd;
  private final Deadline primarySilent;
  private Instant end = Instant.EPOCH;
  private @Nullable Heartbeat primaryHeartbeat;
  private long counted;

  public RejoinDelay(MemberContext member) {
    this.member = member;
    this.maxDelay = member.settings.rejoinDelay();
    this.delayEnd = member.clock.deadline();
    this.primarySilent = member.clock.deadline();
  }

  /**
   * Adds this incarnation's failure to the stored failure count, even if the rejoin delay is disabled. Call this before
   * removing the node record, because other members use the count to tell a failure from a graceful leave.
   *
   * @return false after a conflict; the record must then not be removed yet
   */
  boolean count(long incarnation) {
    if (incarnation == counted) {
      return true;
    }
    delayEnd.off();
    Keys keys = member.node.keys();
    long now = nowMillis();
    try (Transaction transaction = member.node.begin()) {
      long before = read(new Registry(transaction, keys, member.damage::found))
          .filter(failures -> isRecent(failures, now)).map(Failures::count).orElse(0L);
      Registry.writable(transaction, keys).countFailure(member.self, before, now);
      if (transaction.tryCommit() instanceof CommitOutcome.Conflict) {
        return false;
      }
    }
    // Do not retry after an unknown outcome: counting a failure twice is worse than missing one.
    counted = incarnation;
    return true;
  }

  /** Describes why and until when the join is delayed; empty if the node may join now. */
  Optional<String> reason() {
    if (maxDelay.isZero()) {
      return Optional.empty();
    }
    Optional<Failures> damping =
        member
            .readLenient(registry -> read(registry)
                .filter(failures -> failures.count() > FAILURES_WITHOUT_DELAY && isDamped(registry)));
    if (damping.isPresent() && !delayEnd.isSet()) {
      Duration left = left(damping.get());
      delayEnd.in(left);
      end = member.node.wallClock().instant().plus(left).truncatedTo(ChronoUnit.SECONDS);
    }
    return damping.filter(failures -> !delayEnd.isDue())
        .map(failures -> "the end of its delay, at " + end + ": it failed "
            + failures.count() + " times, each within " + resetAfter().toSeconds() + " s of the last");
  }

  private boolean isDamped(Registry registry) {
    Keys keys = member.node.keys();
    registry.prefetch(reads -> {
      Stream.of(keys.nodes(), keys.heartbeats(), keys.failures()).forEach(reads::range);
      reads.key(keys.primary());
    });
    return registry.readable(() -> registry.record(member.self) == null, false) && isPrimaryAlive(registry)
        && !isOneOfMany(registry);
  }

  private boolean isPrimaryAlive(Registry registry) {
    Optional<Heartbeat> beat = registry.readable(
        () -> registry.primary().holder().flatMap(holder -> registry.heartbeat(holder.node())), Optional.empty());
    if (beat.isPresent() && !beat.get().equals(primaryHeartbeat)) {
      primaryHeartbeat = beat.get();
      primarySilent.in(member.config.failureTimeout());
    }
    return beat.isPresent() && !primarySilent.isDue();
  }

  private boolean isOneOfMany(Registry registry) {
    long now = nowMillis();
    long failing = Kinds.FAILURES.byNode(registry).values().stream()
        .filter(failures -> failures.count() > FAILURES_WITHOUT_DELAY && isRecent(failures, now)).count();
    return failing > registry.active().size();
  }

  /** Treats a damaged count as no failures; the next failure overwrites it. */
  private Optional<Failures> read(Registry registry) {
    return registry.readable(() -> Kinds.FAILURES.get(registry, member.self), Optional.empty());
  }

  private Duration left(Failures failures) {
    int doublings = (int) Math.min(failures.count() - FAILURES_WITHOUT_DELAY - 1, MAX_DOUBLINGS);
    Duration delay = Backoff.doubled(member.config.failureTimeout(), doublings, maxDelay);
    Duration since = Duration.ofMillis(Math.max(0, nowMillis() - failures.atMillis()));
    return since.compareTo(delay) > 0 ? Duration.ZERO : delay.minus(since);
  }

  private boolean isRecent(Failures failures, long nowMillis) {
    return nowMillis - failures.atMillis() <= resetAfter().toMillis();
  }

  /** Returns how long a node must go without a failure for its failure count to be reset. */
  private Duration resetAfter() {
    return maxDelay.multipliedBy(2);
  }

  private long nowMillis() {
    return member.node.wallClock().millis();
  }
}
