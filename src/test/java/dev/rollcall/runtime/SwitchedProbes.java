package dev.rollcall.runtime;

import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Links between one member and its peers, which a test cuts and heals. Thread-safe. */
public final class SwitchedProbes implements PeerProbes {
  private volatile Set<NodeId> away = Set.of();
  private volatile Optional<String> complaint = Optional.empty();
  private volatile Map<NodeId, String> probed = Map.of();
  private volatile boolean onlyTheProbed;
  private volatile long incarnation;
  private volatile boolean closed;
  /** The peers with a result while the others hold their answers; null if none does. */
  private volatile Set<NodeId> held;

  /** From now on these peers do not answer, and all others do. */
  public void cutFrom(String... peers) {
    away = Set.copyOf(Arrays.stream(peers).map(NodeId::of).toList());
  }

  public void heal() {
    cutFrom();
  }

  /** From now on there is a result only for the peers that the member probes. */
  public void knowOnlyTheProbed() {
    onlyTheProbed = true;
  }

  /** From now on peers that were not probed before do not answer, until {@link #answerAll}. */
  public void holdAnswers() {
    held = Set.copyOf(probed.keySet());
  }

  public void answerAll() {
    held = null;
  }

  /** The peers that the member probes, with their addresses. */
  public Map<NodeId, String> probed() {
    return probed;
  }

  /** The incarnation that the member answers with. */
  public long incarnation() {
    return incarnation;
  }

  boolean isClosed() {
    return closed;
  }

  void complain(String... of) {
    complaint = Arrays.stream(of).findFirst();
  }

  @Override
  public Optional<String> complaint() {
    return complaint;
  }

  @Override
  public void become(long incarnation) {
    this.incarnation = incarnation;
  }

  @Override
  public void probe(Map<NodeId, String> peers) {
    probed = Map.copyOf(peers);
  }

  @Override
  public Optional<Boolean> answered(NodeId peer) {
    Set<NodeId> known = held;
    return onlyTheProbed && !probed.containsKey(peer) || known != null && !known.contains(peer) ? Optional.empty()
        : Optional.of(!away.contains(peer));
  }

  @Override
  public void close() {
    closed = true;
  }
}
