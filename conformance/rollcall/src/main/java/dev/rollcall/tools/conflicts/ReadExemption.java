package dev.rollcall.tools.conflicts;

import dev.rollcall.NodeId;
import dev.rollcall.migration.QueueVisit;
import dev.rollcall.migration.QueueVisit.Purpose;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The cases in which a transaction may commit although one of its snapshot reads has no read conflict. Each has the
 * reason why a concurrent write is harmless, and a condition that checks the premises of that reason on the step. A key
 * alone is never a condition: most of these keys need a conflict in other steps.
 */
enum ReadExemption {
  /**
   * The heartbeat was read to validate failure votes, and none of them matches it. A heartbeat never returns to an
   * earlier value, so these votes stay invalid whatever is written.
   */
  STALE_VOTES {
    @Override
    boolean holds(KeyRange read, Commit commit) {
      if (!isKeyIn(commit.keys.heartbeats(), read)) {
        return false;
      }
      Optional<Heartbeat> heartbeat = commit.valueOf(read).map(value -> Heartbeat.decode(read.begin(), value));
      List<KeyValue> votes = commit.transaction.found(commit.keys.suspicions()).stream()
          .filter(vote -> commit.keys.heartbeat(commit.keys.targetOf(vote.key())).equals(read.begin())).toList();
      return !votes.isEmpty() && votes.stream()
          .noneMatch(vote -> heartbeat.equals(Optional.of(Suspicion.decode(vote.key(), vote.value()).seen())));
    }
  },

  /**
   * The step only had to know that its own node is not primary, and leaves the primary record unchanged. Only an
   * election of that node changes the answer. It writes the node's receipt, on which the step has a conflict.
   */
  NOT_PRIMARY {
    @Override
    boolean holds(KeyRange read, Commit commit) {
      return read.equals(KeyRange.single(commit.keys.primary())) && !commit.transaction.overwrites(read)
          && commit.valueOf(read).filter(value -> PrimaryRecord.decode(read.begin(), value).isHeldBy(commit.self))
              .isEmpty()
          && commit.transaction.hasConflict(KeyRange.single(commit.keys.receipt(commit.self)));
    }
  },

  /**
   * The journal was read to find expired events, and nothing is deleted beyond the last event that was read. Events
   * never change, and a concurrent step can only append later ones or delete the same ones.
   */
  EXPIRED_EVENTS {
    @Override
    boolean holds(KeyRange read, Commit commit) {
      KeyRange journal = commit.keys.journalRange();
      if (!isWithin(journal, read)) {
        return false;
      }
      Bytes firstUnread = commit.transaction.found(journal).stream().map(event -> event.key().successor())
          .max(Bytes::compareTo).orElse(journal.begin());
      return !commit.transaction.overwrites(new KeyRange(firstUnread, journal.end()));
    }
  },

  /**
   * A host's load was read to reserve capacity. The step declares a bound on the new load, and conflicts with each
   * bound that leaves too little room for its own actors; see {@code WritablePlacements.reserve}. Other changes of the
   * load cannot make the step exceed the host's limit.
   */
  RESERVED_CAPACITY {
    @Override
    boolean holds(KeyRange read, Commit commit) {
      if (commit.keys.actors().areOfElections() || !isKeyIn(commit.keys.actors().hosts(), read)) {
        return false;
      }
      Bytes load = read.begin();
      // Only actors that are moved to the host need a reservation, and others may leave it in the same transaction.
      Bytes arrived = commit.keys.actors().arrived(StoredKey.of(commit.keys, load).orElseThrow().node());
      long added = Math.max(1, Math.min(commit.transaction.addedTo(arrived), commit.transaction.addedTo(load)));
      return commit.transaction.writeConflicts().stream().filter(key -> key.startsWith(load))
          .map(key -> key.bigEndianLong(load.length()))
          .anyMatch(bound -> commit.transaction.hasConflict(new KeyRange(
              load.concat(Bytes.bigEndian(bound - added + 1)), load.concat(Bytes.bigEndian(Long.MAX_VALUE)))));
    }
  },

  /**
   * The entries of a wait queue decide only who tries next, and who is woken. It matters only that no step changes the
   * holder without noticing a new first waiter. A new waiter is appended, so it suffices to conflict with or remove an
   * earlier entry. A step that bypasses the queue leaves the wake-up to a later visit: TLA+ {@code UnlockSilently}.
   */
  LATER_WAITERS {
    @Override
    boolean holds(KeyRange read, Commit commit) {
      ActorKeys keys = commit.keys.actors();
      LoggedTransaction transaction = commit.transaction;
      return commit.visits.stream().filter(visit -> isWithin(keys.waiters(visit.name()), read))
          .anyMatch(visit -> visit.plan().purpose() == Purpose.BYPASS
              || !transaction.overwrites(KeyRange.single(keys.placement(visit.name())))
              || transaction.found(keys.waiters(visit.name())).stream().map(entry -> KeyRange.single(entry.key()))
                  .anyMatch(entry -> transaction.hasConflict(entry) || transaction.overwrites(entry)));
    }
  },

  /**
   * The key was read only to choose the next waiter, which affects fairness but not safety. To confirm that, the
   * actions that took effect are run again without the queue. They must not read the key.
   */
  QUEUE_ADVICE {
    @Override
    boolean holds(KeyRange read, Commit commit) {
      return !commit.visits.isEmpty() && !isWithin(commit.keys.actors().waiters(), read)
          && commit.readWithoutQueues.get().stream().noneMatch(needed -> KeyRanges.overlap(needed, read));
    }
  };

  /**
   * A transaction that commits.
   *
   * @param visits its visits to the wait queues of locks and elections
   * @param readWithoutQueues returns the read conflicts of the actions that took effect, if they ignore those queues
   */
  record Commit(LoggedTransaction transaction, Keys keys, NodeId self, List<QueueVisit> visits,
      Supplier<List<KeyRange>> readWithoutQueues) {

    private Optional<Bytes> valueOf(KeyRange key) {
      return transaction.found(key).stream().findFirst().map(KeyValue::value);
    }
  }

  /** @param read a key or range that the transaction has read, and on which it has no read conflict */
  abstract boolean holds(KeyRange read, Commit commit);

  private static boolean isWithin(KeyRange outer, KeyRange inner) {
    return outer.contains(inner.begin()) && inner.end().compareTo(outer.end()) <= 0;
  }

  private static boolean isKeyIn(KeyRange outer, KeyRange inner) {
    return outer.contains(inner.begin()) && inner.equals(KeyRange.single(inner.begin()));
  }
}
