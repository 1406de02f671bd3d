package dev.rollcall.comparison.result;

import dev.rollcall.comparison.candidate.Peer;
import java.util.List;

/** The measurements of all products at one round-trip time. */
public record Results(Conditions conditions, List<PeerResult> peers) {
  /**
   * The settings and machine details needed to interpret or reproduce a run.
   *
   * @param rounds the number of completed rounds; fewer than requested if the time limit ended the run
   * @param roundTripMillis the delay between the candidates and the stores, or 0 for direct connections
   * @param loadBefore the system's load average when the run started
   */
  public record Conditions(long seed, int rounds, long leaseSeconds, long roundTripMillis, long idleSeconds, int cores,
      int java, double loadBefore) {}

  public Results {
    peers = List.copyOf(peers);
  }

  /** Returns the products with a stale fenced write, two holders of a lock, or (Rollcall only) two leaders. */
  public List<Peer> violators() {
    return peers.stream().filter(PeerResult::violatesGuarantee).map(result -> result.peer).toList();
  }

  /** Returns how many trials produced no measurement. */
  public int failedTrials() {
    return peers.stream().mapToInt(result -> result.failures.size()).sum();
  }
}
