package dev.rollcall.tools.conflicts;

import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.migration.QueueVisit;
import dev.rollcall.migration.QueueVisit.Purpose;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.runtime.detect.FailureDetection;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The cases in which a transaction may commit although one of its snapshot reads has no read conflict. Each has the
 * reason why a concurrent write is harmless, and a condition that checks the premises of that reason on the step. A key
 * alone is a condition only if it is advice: most of the other keys need a conflict in other steps.
 */
enum ReadExemption {
  /**
   * The heartbeat was read to validate failure votes, and none of them matches it. A heartbeat never returns to an
   * earlier value, so these votes stay invalid whatever is written.
   */
  STALE_VOTES {
    @Override
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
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
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
      return read.equals(KeyRange.single(commit.keys.primary())) && !commit.transaction.overwrites(read)
          && commit.valueOf(read).filter(value -> isHeldBySelf(value, commit)).isEmpty()
          && commit.transaction.hasConflict(KeyRange.single(commit.keys.receipt(commit.self)));
    }

    private boolean isHeldBySelf(Bytes primary, Commit commit) {
      try {
        return PrimaryRecord.decode(commit.keys.primary(), primary).isHeldBy(commit.self);
      } catch (DamagedValueException e) {
        return false; // A damaged record names no node, and its repair leaves the role vacant.
      }
    }
  },

  /**
   * The journal was read to find expired events, and nothing is deleted beyond the last event that was read. Events
   * never change, and a concurrent step can only append later ones or delete the same ones.
   */
  EXPIRED_EVENTS {
    @Override
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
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
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
      if (commit.keys.actors().areOfElections() || !isKeyIn(commit.keys.actors().hosts(), read)) {
        return false;
      }
      Bytes load = read.begin();
      // Only actors that are moved to the host need a reservation, and others may leave it in the same transaction.
      Bytes arrived = commit.keys.actors().arrived(StoredKey.of(commit.keys, load).orElseThrow().node());
      long added = Math.max(1, Math.min(commit.transaction.addedTo(arrived), commit.transaction.addedTo(load)));
      return commit.transaction.writeConflicts().stream().filter(key -> key.startsWith(load))
          .map(key -> key.bigEndianLong(load.length())).filter(bound -> bound >= added)
          .anyMatch(bound -> commit.transaction.hasConflict(new KeyRange(
              load.concat(Bytes.bigEndian(bound - added + 1)), load.concat(Bytes.bigEndian(Long.MAX_VALUE)))));
    }
  },

  /**
   * The failure detector read the key in a poll, and then casts a vote in the same transaction to save a round trip. A
   * poll only decides whether a vote is tried, as it would in a transaction of its own. The action's guards make their
   * own reads, to which this exemption does not apply.
   */
  POLL_BEFORE_VOTE {
    @Override
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
      return commit.transaction.overwritesOnly(List.of(commit.keys.suspicions(), commit.keys.journalRange()))
          && reader.isIn(FailureDetection.class) && !reader.isIn(ProtocolAction.class);
    }
  },

  /**
   * The entries of a wait queue decide only who tries next, and who is woken. It matters only that no step changes the
   * holder without noticing a new first waiter. A new waiter is appended, so it suffices to conflict with or remove an
   * earlier entry. A step that bypasses the queue leaves the wake-up to a later visit: TLA+ {@code UnlockSilently}.
   */
  LATER_WAITERS {
    @Override
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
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
   * The key was read only to choose the next waiter, or to find waiters that have ended. That affects fairness but not
   * safety. To confirm it, no other part of the transaction may depend on the key.
   */
  QUEUE_ADVICE {
    @Override
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
      ActorKeys keys = commit.keys.elections().actors();
      return (commit.transaction.hasRead(keys.waiters()) || commit.transaction.hasRead(keys.wakeups()))
          && !isWithin(keys.waiters(), read) && !KeyRanges.overlap(commit.readWithoutQueues.get(), read);
    }
  },

  /**
   * The key is only advice; see {@link KeyUse}. That includes a wait queue, unless the visits to it are known, in which
   * case {@link #LATER_WAITERS} also checks what its fairness needs.
   */
  ADVICE {
    @Override
    boolean holds(KeyRange read, CallSite reader, Commit commit) {
      return KeyRanges.without(read, KeyUse.ADVICE.ranges(commit.keys)).isEmpty()
          || (commit.visits.isEmpty() && KeyRanges.without(read, KeyUse.QUEUE.ranges(commit.keys)).isEmpty());
    }
  };

  /**
   * A transaction that commits.
   *
   * @param visits its visits to the wait queues of locks and elections; empty if unknown, as in a whole member
   * @param readWithoutQueues returns the keys on which the transaction depends, if it ignores those queues
   */
  record Commit(LoggedTransaction transaction, Keys keys, NodeId self, List<QueueVisit> visits,
      Supplier<List<KeyRange>> readWithoutQueues) {

    Optional<Bytes> valueOf(KeyRange key) {
      return transaction.found(key).stream().findFirst().map(KeyValue::value);
    }
  }

  /**
   * @param read a key or range that the transaction has read, and on which it has no read conflict
   * @param reader the code that has read it
   */
  abstract boolean holds(KeyRange read, CallSite reader, Commit commit);

  private static boolean isWithin(KeyRange outer, KeyRange inner) {
    return outer.contains(inner.begin()) && inner.end().compareTo(outer.end()) <= 0;
  }

  private static boolean isKeyIn(KeyRange outer, KeyRange inner) {
    return outer.contains(inner.begin()) && inner.equals(KeyRange.single(inner.begin()));
  }
}
