package dev.rollcall;

import java.util.Map;
import java.util.Optional;

/**
 * Probes peers to determine which are reachable, and answers their probes. Implementations must be thread-safe. The
 * member calls these methods on its own thread, including while a step evaluates its guards, so they must not block.
 *
 * <p>A peer is reachable if it answered the latest probe and also receives this member's answers. Without a probe
 * result, a peer is reachable unless its heartbeats have stopped: {@code reaches(m) =
 * answered(m).orElse(!isSilent(m))}. A result is only as recent as the latest probe. A wrong result can temporarily
 * deny or grant a quorum, but cannot make members disagree, because the store arbitrates every decision.
 *
 * <p>TLA+: {@code Reaches}.
 */
public interface PeerProbes extends AutoCloseable {
  /** An implementation that sends no probes. A peer is then reachable unless its heartbeats have stopped. */
  PeerProbes NONE = new PeerProbes() {
    @Override
    public boolean asks() {
      return false;
    }

    @Override
    public void become(long incarnation) {}

    @Override
    public void probe(Map<NodeId, String> peers) {}

    @Override
    public Optional<Boolean> answered(NodeId peer) {
      return Optional.empty();
    }

    @Override
    public void close() {}
  };

  /**
   * Returns whether this member sends probes. If so, a candidate for primary counts only peers that have answered, so
   * {@link #answered} must eventually have a result for every probed peer. If not, it counts the peers whose heartbeats
   * have not stopped.
   */
  default boolean asks() {
    return true;
  }

  /**
   * Sets the incarnation that this process reports in its answers.
   *
   * @param incarnation the incarnation, or 0 if the process has not joined, in which case it answers no probes
   * @throws IllegalArgumentException if the incarnation is negative
   */
  void become(long incarnation);

  /**
   * Sets the peers to probe, and stops all other probes. Keeps the results of peers whose address has not changed.
   *
   * @param peers the peers and their addresses, {@code host:port} as in node records; a peer with an empty address does
   *     not answer
   */
  void probe(Map<NodeId, String> peers);

  /**
   * Returns whether the peer has joined, answered its latest probe in time, and receives this process's answers. A peer
   * that does not probe this process, or does not report on it, is assumed to receive them. An implementation may probe
   * a peer again before it reports one-way connectivity. The result is empty if the peer is not being probed or there
   * is no result for its current address yet.
   */
  Optional<Boolean> answered(NodeId peer);

  /**
   * Returns whether a peer's probe has reached this incarnation, which shows that its address works. Answers alone do
   * not show that, because most peers do not probe this process. The default assumes that the address works.
   */
  default boolean wasProbed() {
    return true;
  }

  /**
   * Returns whether the peer does not answer and its host name does not resolve. That is normal for a stopped peer, so
   * it is no health issue itself. The issues that name unreachable peers mention it.
   */
  default boolean isUnresolved(NodeId peer) {
    return false;
  }

  /** Returns a human-readable description of a local problem that may make probes of healthy peers fail, if any. */
  default Optional<String> complaint() {
    return Optional.empty();
  }

  /** Permanently stops sending and answering probes. May be called at any time, and more than once. */
  @Override
  void close();
}
