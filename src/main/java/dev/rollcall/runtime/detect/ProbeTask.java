package dev.rollcall.runtime.detect;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.Targets;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Transaction;
import dev.rollcall.timing.Backoff;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Configures peer probing with this process's incarnation and the peers to probe. A member probes the nodes that it
 * monitors, including those that are Joining. A primary, a candidate and a join that waits for answers also probe all
 * Active nodes. Although all nodes probe the primary, the primary must probe them too, to learn whether they receive
 * its answers. During a store outage, the set of peers stays unchanged.
 */
public final class ProbeTask extends MemberTask {
  private final PeerProbes probes;
  private final ProbedReachability reachability;
  private final PollReads reads;
  /** The time of the next call of {@link PeerProbes#become}; unset once the probes have accepted the incarnation. */
  private final Deadline nextBecome = clock.deadline();
  private final Backoff becomePauses = clock.backoff(settings.pollInterval());
  private long incarnation;
  private boolean probesAll;
  private long viewOfActive = -1;
  private Map<NodeId, String> active = Map.of();
  private Map<NodeId, String> probed = Map.of();

  public ProbeTask(MemberContext member, PeerProbes probes, ProbedReachability reachability) {
    super(member);
    this.probes = probes;
    this.reachability = reachability;
    this.reads = new PollReads(member);
  }

  /** Returns the probed peers whose latest probe has failed, in either direction. */
  List<NodeId> unreachable() {
    return probed.keySet().stream().filter(peer -> !probes.answered(peer).orElse(true)).toList();
  }

  @Override
  protected long run() {
    if (probes == PeerProbes.NONE) {
      return Deadline.NEVER;
    }
    if (member.process().incarnation() != incarnation) {
      incarnation = member.process().incarnation();
      becomePauses.reset();
      nextBecome.now();
      deadline.now();
    }
    if (nextBecome.isDue()) {
      become();
    }
    return Math.min(updatePeers(), nextBecome.left());
  }

  /** A failure must not stop the probing, because a candidate for primary needs the answers of its peers. */
  private void become() {
    try {
      probes.become(incarnation);
      nextBecome.off();
      // The probes may have refused the peers until now.
      deadline.now();
    } catch (Throwable e) {
      member.supervisor.outOfMemory.note(e);
      nextBecome.in(becomePauses.next());
      member.failures.error("step failed", "; will retry", e);
    }
  }

  /** Sets the peers to probe if that is due, and returns the nanoseconds until the next update. */
  private long updatePeers() {
    if (incarnation == 0) {
      probe(Map.of());
      return Deadline.NEVER;
    }
    boolean all = member.process().believesPrimary() || reachability.needsAnswers();
    if (all != probesAll) {
      probesAll = all;
      deadline.now();
    }
    if (deadline.isDue()) {
      deadline.in(settings.pollInterval());
      probe(peers());
    }
    return deadline.left();
  }

  private void probe(Map<NodeId, String> peers) {
    probed = peers;
    probes.probe(peers);
  }

  private Map<NodeId, String> peers() {
    Keys keys = member.node.keys();
    try (Transaction transaction = member.node.begin()) {
      Consumer<ReadSet> more = probesAll ? wanted -> wanted.key(keys.viewNumber()) : _ -> {};
      Map<NodeId, String> peers =
          reads.poll(transaction.snapshot(), more, view -> monitored(new Registry(view, keys, member.damage::found)));
      if (probesAll) {
        peers.putAll(active(new Registry(transaction.snapshot(), keys, member.damage::found)));
      }
      return peers;
    }
  }

  private Map<NodeId, String> monitored(Registry registry) {
    Map<NodeId, String> peers = new TreeMap<>();
    Set<NodeId> watched = new TreeSet<>(Targets.RING.read(member.node, registry).keySet());
    watched.addAll(furtherJoiningNodes(registry));
    registry.prefetch(wanted -> watched.forEach(node -> wanted.key(member.node.keys().node(node))));
    for (NodeId node : watched) {
      NodeRecord record = registry.<@Nullable NodeRecord>readable(() -> registry.record(node), null);
      if (record != null) {
        peers.put(node, record.address());
      }
    }
    return peers;
  }

  /** If none of the successors is a member, extends them up to one. So some member probes each Joining node. */
  private Set<NodeId> furtherJoiningNodes(Registry registry) {
    MembershipView view = member.process().view();
    if (!view.contains(member.self)) {
      return Set.of();
    }
    int successors = member.config.successors();
    for (int count = successors;; count *= 2) {
      Set<NodeId> following = registry.successors(member.self, count).keySet();
      if (following.size() < count || following.stream().anyMatch(view::contains)) {
        return count == successors ? Set.of() : following;
      }
    }
  }

  /** Returns the addresses of the Active nodes, which are cached until the view changes. */
  private Map<NodeId, String> active(Registry registry) {
    long view = registry.readable(registry::viewNumber, viewOfActive);
    if (view != viewOfActive) {
      Map<NodeId, String> read = new TreeMap<>();
      registry.records().forEach((node, record) -> {
        if (record.state() == NodeState.ACTIVE && !node.equals(member.self)) {
          read.put(node, record.address());
        }
      });
      active = read;
      // Do not cache a result from which damaged records may have been omitted.
      viewOfActive = member.damage.complaints().findAny().isEmpty() ? view : -1;
    }
    return active;
  }
}
