package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One transaction's view of the wait queues. Reads use its snapshot, which may be stale. Not thread-safe. */
public final class WaitQueues {
  /** Only this many entries are read from the front of a queue, so the cost does not grow with its length. */
  static final int FRONT = 16;
  private static final int CLEANUP_BATCH = 1_000;

  final NodeContext context;
  final ActorKeys keys;
  final ActorHost self;
  final MembershipView view;
  final Transaction transaction;
  final Registry registry;
  final Placements placements;
  private final Map<ActorId, Front> fronts = new HashMap<>();
  private final Map<ActorHost, Boolean> leadsSeveral = new HashMap<>();
  private @Nullable Set<NodeId> doomed;
  private boolean hasWrites;

  /** One entry of a queue. */
  public record Waiter(ActorHost process, Bytes key) {}

  private record Front(List<Waiter> waiters, boolean isFull) {}

  /**
   * The caller must already have fetched the placements and queue heads. This constructor prefetches the keys that
   * depend on them, in one round trip.
   */
  WaitQueues(NodeContext context, ProcessState process, Transaction transaction, List<QueueVisit> visits) {
    this.context = context;
    this.keys = context.keys().actors();
    this.self = new ActorHost(context.self(), process.incarnation());
    this.view = process.view();
    this.transaction = transaction;
    // Ignore damaged records here: the failure detector and the cleanup task report them.
    this.registry = new Registry(transaction.snapshot(), context.keys(), damaged -> {});
    this.placements = new Placements(transaction.snapshot(), context.keys());
    // Read the queues before the first write, which ends the store's caching of prefetched ranges.
    visits.forEach(visit -> read(visit.name()));
    List<Consumer<ReadSet>> more = visits.stream().map(visit -> visit.dependentReads(this)).toList();
    transaction.prefetch(reads -> more.forEach(each -> each.accept(reads)));
  }

  /**
   * Reads and updates wait queues in one transaction, without acquiring or releasing any lock or election.
   *
   * @throws StoreUnavailableException if the store cannot be reached
   */
  public static void visit(NodeContext context, ProcessState process, List<QueueVisit> visits) {
    try (Transaction transaction = context.begin()) {
      transaction.prefetch(reads -> {
        Reads.failureVotes(reads, context.keys(), process);
        visits.forEach(visit -> visit.declareReads(context.keys(), reads));
      });
      WaitQueues queues = new WaitQueues(context, process, transaction, visits);
      visits.forEach(visit -> visit.admits(queues));
      CommitOutcome outcome = transaction.tryCommit();
      visits.forEach(visit -> visit.ended(queues.keys, outcome));
    }
  }

  /**
   * Cleans up after departed processes: deletes one batch of their queue entries or wake-up notifications. Normal queue
   * operations delete most of these sooner.
   *
   * @return the key range still to be scanned; empty if the scan is complete
   */
  public static Optional<KeyRange> removeEnded(NodeContext context, KeyRange range) {
    try (Transaction transaction = context.begin()) {
      Registry registry = new Registry(transaction.snapshot(), context.keys(), damaged -> {});
      List<KeyValue> entries = transaction.snapshot().getRange(range, CLEANUP_BATCH, false);
      List<Waiter> waiters = decode(context.keys(), entries);
      transaction.prefetch(reads -> waiters.forEach(each -> reads.key(context.keys().node(each.process.node()))));
      waiters.stream().filter(each -> !registry.readable(() -> registry.isActive(each.process), true))
          .forEach(each -> transaction.clear(each.key));
      transaction.tryCommit();
      return entries.size() < CLEANUP_BATCH ? Optional.empty()
          : Optional.of(new KeyRange(entries.getLast().key().successor(), range.end()));
    }
  }

  /** Decodes queue entries. Skips malformed keys, which {@code rollcall doctor} reports. */
  private static List<Waiter> decode(Keys keys, List<KeyValue> entries) {
    return entries.stream()
        .flatMap(entry -> StoredKey.of(keys, entry.key()).map(key -> new Waiter(key.host(), entry.key())).stream())
        .toList();
  }

  private Front read(ActorId name) {
    return fronts.computeIfAbsent(name, _ -> {
      List<KeyValue> entries = transaction.snapshot().getRange(keys.waiters(name), FRONT, false);
      return new Front(decode(context.keys(), entries), entries.size() == FRONT);
    });
  }

  /** Returns the waiters at the front of the queue, ignoring this transaction's changes. */
  List<Waiter> front(ActorId name) {
    return read(name).waiters;
  }

  /** Returns whether the queue may have more than {@link #FRONT} entries. */
  boolean isLong(ActorId name) {
    return read(name).isFull;
  }

  List<Waiter> waiters(KeyRange range) {
    return decode(context.keys(), transaction.snapshot().getRange(range));
  }

  boolean isInView(ActorHost process) {
    return view.incarnation(process.node()) == process.incarnation();
  }

  /** Returns whether a waiter has departed or lost its lease. Checking the view first avoids most record reads. */
  boolean isGone(ActorHost waiter) {
    if (isDoomed(waiter)) {
      requireSilence(waiter);
      return true;
    }
    return !isInView(waiter) && !registry.readable(() -> registry.isActive(waiter), true);
  }

  /** Makes the commit conflict if the process has sent a heartbeat since the snapshot, which voids all votes on it. */
  void requireSilence(ActorHost process) {
    transaction.addReadConflict(context.keys().heartbeat(process.node()));
  }

  private boolean isDoomed(ActorHost process) {
    if (doomed == null) {
      doomed =
          registry.hasSuspicions() ? Set.copyOf(registry.failureVotes(context.config().votes()).doomed()) : Set.of();
    }
    return !process.node().equals(self.node()) && doomed.contains(process.node());
  }

  boolean leadsSeveral(ActorHost leader) {
    return leadsSeveral.computeIfAbsent(leader, _ -> registry.readable(() -> placements.load(leader) > 1, false));
  }

  void join(ActorId name) {
    write().setVersionstampedKey(keys.waiters(name).begin(), ActorKeys.encoded(self), Bytes.EMPTY);
  }

  void wake(ActorId name, ActorHost waiter) {
    write().setVersionstampedKey(keys.wakeups(waiter).begin(), ActorKeys.encoded(name), Bytes.EMPTY);
    write().add(keys.woken(waiter.node()), 1);
  }

  void remove(Waiter waiter) {
    write().clear(waiter.key);
  }

  Transaction write() {
    hasWrites = true;
    return transaction;
  }

  boolean hasWrites() {
    return hasWrites;
  }
}
