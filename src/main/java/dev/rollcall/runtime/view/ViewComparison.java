package dev.rollcall.runtime.view;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Derives the membership changes between two views when the stored change log no longer has them. Valid for one
 * transaction.
 *
 * @param recentMillis failures recorded before this wall-clock time are ignored
 * @param withDetails whether to include the addresses and tags of joined nodes, which may require reading all node
 *     records
 */
public record ViewComparison(Registry registry, long recentMillis, boolean withDetails) {
  /** The maximum number of records to read individually rather than with a range read. */
  private static final int MAX_POINT_READS = 16;

  /** Returns the differences: first the processes that have ended, then those that joined. */
  public List<MembershipChange> changes(MembershipView before, MembershipView after) {
    SortedSet<NodeId> restarted = after.restartedSince(before);
    SortedSet<NodeId> ended = union(before.membersWithout(after), restarted);
    SortedSet<NodeId> joined = union(after.membersWithout(before), restarted);
    Keys keys = registry.keys();
    registry.prefetch(reads -> {
      ended.forEach(node -> Stream.of(keys.node(node), keys.eviction(node), keys.failures(node)).forEach(reads::key));
      if (withDetails && joined.size() <= MAX_POINT_READS) {
        joined.forEach(node -> reads.key(keys.node(node)));
      }
    });
    List<MembershipChange> changes = ended(before, after, ended);
    changes.addAll(joined(after, joined));
    return changes;
  }

  /**
   * Returns a failure or a graceful leave for each process that ended between two views, even if its node has since
   * rejoined.
   */
  private List<MembershipChange> ended(MembershipView before, MembershipView after, SortedSet<NodeId> ended) {
    List<MembershipChange> changes = new ArrayList<>();
    for (NodeId node : ended) {
      long incarnation = before.incarnation(node);
      boolean failed = (!after.contains(node) && registry.state(node) == NodeState.FAILED)
          || registry.readable(() -> registry.evicted(node), 0L) != incarnation && hasCountedFailure(node);
      changes.add(new MembershipChange(after.number(), node, failed ? Kind.FAILED : Kind.LEFT, incarnation));
    }
    return changes;
  }

  /**
   * Returns whether the node's failure count was updated recently. This reveals a failure even after a restart, because
   * a node updates the count before it removes its Failed record. An old count proves nothing: the node may have left
   * gracefully since, and format 1 does not require a record of that.
   */
  private boolean hasCountedFailure(NodeId node) {
    Optional<Failures> count = registry.readable(() -> Kinds.FAILURES.get(registry, node), Optional.empty());
    return count.isPresent() && count.get().atMillis() >= recentMillis;
  }

  private List<MembershipChange> joined(MembershipView after, SortedSet<NodeId> joined) {
    if (withDetails && joined.size() > MAX_POINT_READS) {
      registry.records();
    }
    List<MembershipChange> changes = new ArrayList<>();
    for (NodeId node : joined) {
      long incarnation = after.incarnation(node);
      Optional<NodeRecord> record = withDetails ? record(node, incarnation) : Optional.empty();
      changes.add(new MembershipChange(after.number(), node, Kind.JOINED, incarnation,
          record.map(NodeRecord::address).orElse(""), record.map(NodeRecord::applicationTags).orElse(Tags.NONE)));
    }
    return changes;
  }

  private Optional<NodeRecord> record(NodeId node, long incarnation) {
    return registry.readable(() -> Optional.ofNullable(registry.record(node)), Optional.<NodeRecord>empty())
        .filter(found -> found.incarnation() == incarnation);
  }

  private static SortedSet<NodeId> union(SortedSet<NodeId> some, SortedSet<NodeId> more) {
    SortedSet<NodeId> union = new TreeSet<>(some);
    union.addAll(more);
    return union;
  }
}
