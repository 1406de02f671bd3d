package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates peer probes. The first result arrives after a round trip, or after a timeout if the peer is unreachable.
 * Later changes in reachability are visible immediately. A reply also reports whether probes succeed in the opposite
 * direction.
 */
public final class SimulatedProbes implements PeerProbes {
  /** The time after which an unanswered probe fails. */
  public static final Duration TIMEOUT = Duration.ofMillis(1_500);

  private static final long ROUND_TRIP_NANOS = Duration.ofMillis(1).toNanos();

  private final FleetNetwork network;
  private final VirtualTime time;
  private final NodeId self;
  /** The virtual time at which probing of each peer began. */
  private final Map<NodeId, Long> probed = new HashMap<>();

  SimulatedProbes(FleetNetwork network, VirtualTime time, NodeId self) {
    this.network = network;
    this.time = time;
    this.self = self;
  }

  @Override
  public void become(long incarnation) {}

  @Override
  public void probe(Map<NodeId, String> peers) {
    probed.keySet().retainAll(peers.keySet());
    peers.keySet().forEach(peer -> probed.putIfAbsent(peer, time.nowNanos()));
  }

  @Override
  public Optional<Boolean> answered(NodeId peer) {
    return answered(peer, time.nowNanos());
  }

  /** Returns the result that was known at an earlier time, provided that the links have not changed since. */
  Optional<Boolean> answered(NodeId peer, long atNanos) {
    boolean answers = network.answers(self, peer);
    return hasEnded(peer, answers, atNanos) ? Optional.of(answers && !network.hasProbeTimedOut(peer, self, atNanos))
        : Optional.empty();
  }

  @Override
  public boolean wasProbed() {
    return network.isProbed(self);
  }

  boolean hasReached(NodeId peer) {
    return network.answers(self, peer) && hasEnded(peer, true, time.nowNanos());
  }

  boolean hasTimedOut(NodeId peer, long atNanos) {
    return !network.answers(self, peer) && hasEnded(peer, false, atNanos);
  }

  private boolean hasEnded(NodeId peer, boolean answered, long atNanos) {
    Long since = probed.get(peer);
    return since != null && atNanos - since >= (answered ? ROUND_TRIP_NANOS : TIMEOUT.toNanos());
  }

  @Override
  public void close() {}
}
