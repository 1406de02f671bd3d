package dev.rollcall.protocol;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Removes a permanently dead node. It acts like a restarted process of that node, but does not join. It runs
 * {@link TakeOver} once the heartbeat has timed out, and {@link NodeRecover} once the record is Failed. These are
 * normal protocol steps, so removal is always safe. A node that still sends heartbeats is not removed, and a process
 * that resumes later is fenced.
 *
 * <p>Call {@link #advance} repeatedly until the record is gone, with pauses shorter than
 * {@code MembershipConfig.pollGap}. Not thread-safe.
 */
public final class DeadNodeRemoval {
  private static final Duration MAX_PAUSE = Duration.ofMillis(500);
  private static final int MAX_ATTEMPTS = 10;

  private final NodeContext context;
  /** Waits for at least the failure timeout, as members do before they mark a node as failed. */
  private final Observer observer = new Observer() {
    @Override
    protected Duration timeout(@Nullable NodeRecord record, MembershipConfig config) {
      Duration leaseTimeout = super.timeout(record, config);
      return leaseTimeout.compareTo(config.failureTimeout()) > 0 ? leaseTimeout : config.failureTimeout();
    }
  };
  private ProcessState process = ProcessState.NEW;
  private int attempts;

  /**
   * @param context the context of the node to remove; its address, tags and reachability are unused. Its lease duration
   *     must be at least the node's real one. Otherwise a live node could be removed, because a record of encoding
   *     version 1 has no lease duration
   */
  public DeadNodeRemoval(NodeContext context) {
    this.context = context;
  }

  /**
   * The state of the node to remove, as of one poll.
   *
   * @param record empty if the node is Left, so there is nothing to remove
   * @param heartbeat the monitored heartbeat; empty for a Failed node
   * @param watched how long the heartbeat has been unchanged
   * @param timeout how long it must stay unchanged, given the lease and the drift in the record
   */
  public record Observation(Optional<NodeRecord> record, Optional<Heartbeat> heartbeat, Duration watched,
      Duration timeout) {

    /** Returns whether the node's lease has certainly expired. */
    public boolean isDead() {
      boolean silent = heartbeat.isPresent() && watched.compareTo(timeout) >= 0;
      return record.isPresent() && (silent || record.get().state() == NodeState.FAILED);
    }
  }

  /** Returns a polling interval well below {@code pollGap}, because exceeding that gap restarts the failure timeout. */
  public static Duration pause(MembershipConfig config) {
    Duration quarter = config.pollGap().dividedBy(4);
    return quarter.compareTo(MAX_PAUSE) < 0 ? quarter : MAX_PAUSE;
  }

  /** Polls the node's heartbeat and record, without writing to the store. */
  public Observation poll() {
    process = observer.poll(context, process);
    try (Transaction transaction = context.begin()) {
      Registry registry = new Registry(transaction.snapshot(), context.keys());
      Optional<Heartbeat> heartbeat = registry.heartbeat(context.self());
      long watched = heartbeat.map(current -> process.history().watchedNanos(context.self(), current)).orElse(0L);
      NodeRecord record = registry.record(context.self());
      return new Observation(Optional.ofNullable(record), heartbeat, Duration.ofNanos(Math.max(0, watched)),
          observer.timeout(record, context.config()));
    }
  }

  /**
   * Polls the node, and removes its record if the node is dead. If a transaction fails or has an unknown outcome, call
   * this method again.
   *
   * @return the state of the node afterwards
   * @throws StoreUnavailableException if the store cannot be reached, or ten attempts have failed; the record may have
   *     been removed already
   * @throws dev.rollcall.UnsupportedFormatException if this release does not support the format of the cluster's data
   */
  public Observation advance() {
    Observation seen = poll();
    if (!seen.isDead()) {
      return seen;
    }
    if (attempts == MAX_ATTEMPTS) {
      throw new StoreUnavailableException(
          "the removal of " + context.self() + " was not confirmed in " + MAX_ATTEMPTS + " attempts");
    }
    attempts++;
    new TakeOver().perform(context, process, null);
    countFailure();
    new NodeRecover().perform(context, process, null);
    return poll();
  }

  private void countFailure() {
    try (Transaction transaction = context.begin()) {
      Registry.writable(transaction, context.keys()).countFailure(context.self(), 0, context.wallClock().millis());
      transaction.tryCommit();
    }
  }
}
