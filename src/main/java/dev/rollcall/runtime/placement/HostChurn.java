package dev.rollcall.runtime.placement;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long to postpone rebalancing while hosts join and leave. Each join or leave restarts a short delay, but
 * an overall deadline caps the total wait. When the first host leaves, this class remembers the host processes of that
 * time. Each of them extends the deadline when it leaves. So rebalancing waits for a whole rolling restart, but a
 * flapping host extends the deadline only once. Not thread-safe.
 */
final class HostChurn {
  /** Repeated joins and leaves add at most this many lease durations to the normal rebalancing delay. */
  private static final int MAX_DELAY_LEASES = 7;
  /** A period of membership churn ends once no host has joined or left for this many lease durations. */
  private static final int STABLE_LEASES = 10;
  /** A new node receives no actors for this many lease durations, because it may leave again soon. */
  private static final int NEW_LEASES = 2;
  /** The maximum number of node records to read per view. The remaining members are assumed to host actors. */
  private static final int MAX_RECORDS = 64;

  private final MemberContext member;
  private final Duration lease;
  private final Deadline limit;
  /** The end of the current period of membership churn. Cleared once the actors are balanced. */
  private final Deadline waiting;
  /** Whether each member hosts actors, for the members whose records have been read. */
  private final Map<NodeId, Boolean> hosts = new HashMap<>();
  /** The time at which each recently joined member was first seen. */
  private final Map<NodeId, Long> joinedNanos = new HashMap<>();

  private MembershipView view = MembershipView.NONE;
  /** The view before the first departure of a host in the current period of churn; empty if no host has left. */
  private MembershipView first = MembershipView.NONE;

  HostChurn(MemberContext member) {
    this.member = member;
    this.lease = member.config.leaseDuration();
    this.limit = member.clock.deadline();
    this.waiting = member.clock.deadline();
  }

  boolean knows(MembershipView next) {
    return next.number() == view.number();
  }

  /** Sets the current membership view, without examining who joined or left and without reading the store. */
  void skipTo(MembershipView next) {
    view = next;
    hosts.clear();
    joinedNanos.clear();
    waiting.off();
  }

  /**
   * Adopts the next view, and returns how long to postpone rebalancing; empty if the change causes no delay.
   *
   * @param pauses supplies the delay after a single change
   */
  Optional<Duration> follow(MembershipView next, Supplier<Duration> pauses) {
    Set<NodeId> restarted = next.restartedSince(view);
    List<NodeId> gone = Stream.concat(view.membersWithout(next).stream(), restarted.stream()).toList();
    List<NodeId> joined = Stream.concat(next.membersWithout(view).stream(), restarted.stream()).toList();
    // Read first, so that the state stays unchanged if the store is unavailable.
    Map<NodeId, Boolean> read = read(next.size() > MAX_RECORDS ? joined.stream()
        : next.members().stream().filter(node -> joined.contains(node) || !hosts.containsKey(node)));
    List<NodeId> goneHosts = gone.stream().filter(this::isHost).toList();
    MembershipView before = view;
    gone.forEach(hosts::remove);
    hosts.putAll(read);
    joinedNanos.values().removeIf(this::isLongAgo);
    joined.forEach(node -> joinedNanos.put(node, member.clock.now()));
    view = next;
    return goneHosts.isEmpty() && joined.stream().noneMatch(this::isHost) ? Optional.empty()
        : delay(pauses.get(), before, goneHosts);
  }

  private Optional<Duration> delay(Duration pause, MembershipView before, List<NodeId> goneHosts) {
    boolean begins = !waiting.isAhead();
    if (begins || first.size() == 0) {
      first = goneHosts.isEmpty() ? MembershipView.NONE : before;
    }
    if (begins || goneHosts.stream()
        .anyMatch(node -> first.contains(node) && first.incarnation(node) == before.incarnation(node))) {
      limit.in(lease.multipliedBy(MAX_DELAY_LEASES).plus(pause));
    }
    waiting.in(lease.multipliedBy(STABLE_LEASES));
    return limit.isDue() ? Optional.empty() : Optional.of(Duration.ofNanos(Math.min(pause.toNanos(), limit.left())));
  }

  /** Records that the actors are balanced, which ends the current period of membership churn. */
  void balanced() {
    waiting.off();
  }

  /** Returns whether the node has joined too recently to receive actors. */
  boolean isNew(NodeId node) {
    Long since = joinedNanos.get(node);
    return since != null && !isLongAgo(since);
  }

  private boolean isLongAgo(long nanos) {
    return member.clock.since(nanos).compareTo(lease.multipliedBy(NEW_LEASES)) >= 0;
  }

  private boolean isHost(NodeId node) {
    return hosts.getOrDefault(node, true);
  }

  /** Reads whether each node hosts actors. Omits damaged records; a node without a record is not a host. */
  private Map<NodeId, Boolean> read(Stream<NodeId> unknown) {
    List<NodeId> nodes = unknown.limit(MAX_RECORDS).toList();
    return nodes.isEmpty() ? Map.of() : member.readLenient(registry -> {
      Map<NodeId, Boolean> read = new HashMap<>();
      registry.prefetch(reads -> nodes.forEach(node -> reads.key(registry.keys().node(node))));
      for (NodeId node : nodes) {
        registry.readable(() -> Optional.of(isHost(registry.record(node))), Optional.<Boolean>empty())
            .ifPresent(isHost -> read.put(node, isHost));
      }
      return read;
    });
  }

  private static boolean isHost(@Nullable NodeRecord record) {
    return record != null && record.isHost();
  }
}
