package dev.rollcall.runtime.detect;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.Targets;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Configures peer probing with this process's incarnation and the peers to probe. A primary or candidate probes all
 * Active nodes; other members probe the nodes that they monitor. Although all nodes probe the primary, the primary must
 * probe them too, to learn whether they receive its answers. During a store outage, the set of peers stays unchanged.
 */
public final class ProbeTask extends MemberTask {
  private final PeerProbes probes;
  private final PollReads reads;
  private long incarnation;
  private boolean probesAll;
  private long viewOfActive = -1;
  private Map<NodeId, String> active = Map.of();

  public ProbeTask(MemberContext member, PeerProbes probes) {
    super(member);
    this.probes = probes;
    this.reads = new PollReads(member);
  }

  @Override
  protected long run() {
    if (probes == PeerProbes.NONE) {
      return Deadline.NEVER;
    }
    if (member.process().incarnation() != incarnation) {
      incarnation = member.process().incarnation();
      probes.become(incarnation);
      deadline.now();
    }
    if (incarnation == 0) {
      probes.probe(Map.of());
      return Deadline.NEVER;
    }
    boolean all = member.process().believesPrimary() || member.role().isProbing();
    if (all != probesAll) {
      probesAll = all;
      deadline.now();
    }
    if (deadline.isDue()) {
      deadline.in(settings.pollInterval());
      try {
        probes.probe(all ? member.readLenient(this::active) : peers());
      } catch (StoreUnavailableException e) {
        return deadline.left();
      }
    }
    return deadline.left();
  }

  private Map<NodeId, String> peers() {
    try (Transaction transaction = member.node.begin()) {
      return reads.poll(transaction.snapshot(), any -> {},
          view -> peers(new Registry(view, member.node.keys(), member.damage::found)));
    }
  }

  private Map<NodeId, String> peers(Registry registry) {
    Map<NodeId, String> peers = new TreeMap<>();
    Set<NodeId> watched = Targets.RING.read(member.node, registry).keySet();
    registry.prefetch(wanted -> watched.forEach(node -> wanted.key(member.node.keys().node(node))));
    for (NodeId node : watched) {
      NodeRecord record = registry.<@Nullable NodeRecord>readable(() -> registry.record(node), null);
      if (record != null) {
        peers.put(node, record.address());
      }
    }
    return peers;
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
