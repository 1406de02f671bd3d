package dev.rollcall.runtime;

import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fake peer probes for which a test decides which peers answer. Thread-safe. */
public final class SwitchedProbes implements PeerProbes {
  private volatile Set<NodeId> unreachable = Set.of();
  private volatile Set<NodeId> unresolved = Set.of();
  private volatile Optional<String> complaint = Optional.empty();
  private volatile Map<NodeId, String> probed = Map.of();
  private volatile boolean onlyTheProbed;
  private volatile long incarnation;
  private volatile boolean closed;
  private volatile boolean failsToBecome;
  private volatile Runnable afterBecome = () -> {};
  /** The peers exempt from {@link #holdAnswers}; null if no probe results are withheld. */
  private volatile Set<NodeId> held;

  /** Makes the given peers unreachable, and all others reachable. */
  public void cutFrom(String... peers) {
    unreachable = Set.copyOf(Arrays.stream(peers).map(NodeId::of).toList());
  }

  public void failLookupOf(String peer) {
    unresolved = Set.of(NodeId.of(peer));
  }

  @Override
  public boolean isUnresolved(NodeId peer) {
    return unresolved.contains(peer);
  }

  public void heal() {
    cutFrom();
  }

  /** Restricts probe results to the peers that the member probes. */
  public void reportOnlyProbedPeers() {
    onlyTheProbed = true;
  }

  /** Withholds the results of newly probed peers until {@link #answerAll}. */
  public void holdAnswers() {
    held = Set.copyOf(probed.keySet());
  }

  public void answerAll() {
    held = null;
  }

  /** Returns the peers that the member probes, with their addresses. */
  public Map<NodeId, String> probed() {
    return probed;
  }

  public void failNextBecome() {
    failsToBecome = true;
  }

  /** Sets a hook that runs in each call of {@link #become}, after the incarnation has been set. */
  public void afterBecome(Runnable hook) {
    afterBecome = hook;
  }

  /** Returns the incarnation with which the member answers probes. */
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
    if (failsToBecome) {
      failsToBecome = false;
      throw new IllegalStateException("thrown by the test");
    }
    this.incarnation = incarnation;
    afterBecome.run();
  }

  @Override
  public void probe(Map<NodeId, String> peers) {
    probed = Map.copyOf(peers);
  }

  @Override
  public Optional<Boolean> answered(NodeId peer) {
    Set<NodeId> known = held;
    return onlyTheProbed && !probed.containsKey(peer) || known != null && !known.contains(peer) ? Optional.empty()
        : Optional.of(!unreachable.contains(peer));
  }

  @Override
  public void close() {
    closed = true;
  }
}
