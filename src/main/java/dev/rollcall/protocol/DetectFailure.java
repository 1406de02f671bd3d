package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Suspicion;

/**
 * A node casts a failure vote (a suspicion) against a silent target. The vote names the unchanged heartbeat, so the
 * target's next heartbeat invalidates it. Joining nodes vote too, because after a power cycle there may be no others.
 *
 * <p>TLA+: {@code DetectFailure}.
 */
public final class DetectFailure extends ProtocolAction {
  public DetectFailure() {
    super("DetectFailure",
        Guards.OWNS_RECORD,
        Guards.state("voter", NodeState.ACTIVE, NodeState.JOINING),
        Guards.LEASE,
        new Guard<>("silent", Refusal.NOT_SILENT, a -> Guards.isSilent(a, a.target())));
  }

  @Override
  public boolean hasTarget() {
    return true;
  }

  /** Voting is idempotent, because the vote names the target's heartbeat. */
  @Override
  public boolean isRepeatable() {
    return true;
  }

  @Override
  protected ProcessState effect(Attempt attempt) {
    Heartbeat seen = attempt.registry().heartbeat(attempt.target()).orElseThrow();
    Suspicion suspicion = new Suspicion(attempt.process().incarnation(), seen);
    attempt.registry().putSuspicion(attempt.target(), attempt.self(), suspicion);
    return attempt.process();
  }
}
