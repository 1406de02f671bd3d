package dev.rollcall.tools.operate;

import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.cli.CommandClock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Polls a node to tell a failure of its process from a graceful leave. The record alone cannot: a Joining or Leaving
 * node loses it either way, and a restart removes a Failed one at once. Not thread-safe.
 */
final class DepartureWatch {
  private final Store store;
  private final Keys keys;
  private final NodeId node;
  private final CommandClock clock;
  /** The latest poll that found the watched process, which is the one that the first poll found. */
  private Sighting last;
  private long silentSinceNanos;
  private boolean hasFailed;

  /** The heartbeat and the receipt are only compared, so damage to them does no harm. Either may be null. */
  private record Sighting(NodeRecord record, Bytes heartbeat, Bytes receipt, long view, long atNanos) {}

  DepartureWatch(Store store, Keys keys, NodeId node, CommandClock clock) {
    this.store = store;
    this.keys = keys;
    this.node = node;
    this.clock = clock;
  }

  /** Returns the node's current record, which may belong to a later process. */
  Optional<NodeRecord> poll() {
    long began = clock.nanos();
    try (Transaction transaction = store.begin()) {
      ReadView snapshot = transaction.snapshot();
      Registry registry = new Registry(snapshot, keys);
      NodeRecord record = registry.record(node);
      Bytes receipt = snapshot.get(keys.receipt(node));
      if (record != null && (last == null || record.incarnation() == last.record.incarnation())) {
        remember(new Sighting(record, snapshot.get(keys.heartbeat(node)), receipt, registry.viewNumber(), began));
        hasFailed = record.state() == NodeState.FAILED;
      } else if (last != null) {
        hasFailed = wasRemovedByPeer(receipt) || wasTakenOver(registry);
      }
      return Optional.ofNullable(record);
    }
  }

  /** Returns whether the latest poll showed that the watched process has failed. */
  boolean hasFailed() {
    return hasFailed;
  }

  private void remember(Sighting now) {
    if (last == null || !Objects.equals(now.heartbeat, last.heartbeat)) {
      silentSinceNanos = clock.nanos();
    }
    last = now;
  }

  /** A step that removes a record writes a new receipt for the node that takes it. */
  private boolean wasRemovedByPeer(Bytes receipt) {
    return Objects.equals(receipt, last.receipt);
  }

  /** The change log has only the failures of Active nodes. Any other takeover shows in the expired lease before it. */
  private boolean wasTakenOver(Registry registry) {
    if (last.record.state() == NodeState.ACTIVE) {
      return registry.changesSince(last.view).stream()
          .anyMatch(change -> change.kind() == Kind.FAILED && change.incarnation() == last.record.incarnation());
    }
    Duration lease = last.record.leaseDuration().orElse(MembershipConfig.DEFAULT.leaseDuration());
    return last.atNanos - silentSinceNanos >= lease.toNanos();
  }
}
