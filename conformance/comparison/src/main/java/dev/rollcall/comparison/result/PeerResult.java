package dev.rollcall.comparison.result;

import dev.rollcall.comparison.candidate.Peer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The measurements of one product. Only one thread at a time may use an instance. */
public final class PeerResult {
  final Peer peer;
  final String store;
  final List<Double> failoverMillis = new ArrayList<>();
  final List<Double> handoverMillis = new ArrayList<>();
  final List<PauseOutcome> pauses = new ArrayList<>();
  final List<String> failures = new ArrayList<>();
  @Nullable
  IdleCost idle;
  @Nullable
  LockOutcome locks;

  /** Creates an empty result for a product, given the name and version of its store. */
  public PeerResult(Peer peer, String store) {
    this.peer = peer;
    this.store = store;
  }

  public void addFailover(double millis) {
    failoverMillis.add(millis);
  }

  public void addHandover(double millis) {
    handoverMillis.add(millis);
  }

  public void addPause(PauseOutcome outcome) {
    pauses.add(outcome);
  }

  /** Records a trial that produced no measurement. */
  public void addFailure(String message) {
    failures.add(message);
  }

  public void setIdle(IdleCost cost) {
    idle = cost;
  }

  public void setLocks(LockOutcome outcome) {
    locks = outcome;
  }

  long overlaps() {
    return pauses.stream().filter(PauseOutcome::overlapped).count();
  }

  long staleFenced() {
    return pauses.stream().mapToLong(PauseOutcome::staleFenced).sum();
  }

  long staleUnfenced() {
    return pauses.stream().mapToLong(PauseOutcome::staleUnfenced).sum();
  }

  /** Returns whether a safety guarantee was violated. Stale unfenced writes do not count: no product prevents them. */
  boolean violatesGuarantee() {
    return staleFenced() > 0 || (peer.isRollcall() && overlaps() > 0) || (locks != null && locks.overlaps() > 0);
  }
}
