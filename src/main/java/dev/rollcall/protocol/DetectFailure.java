package dev.rollcall.protocol;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Suspicion;

/**
 * A node casts a failure vote (a suspicion) against a target whose heartbeats have stopped. The vote records the
 * target's last heartbeat, so the target's next heartbeat invalidates it. Joining nodes vote too, because after a
 * restart of the whole cluster they may be the only live nodes.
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

  /** Voting is idempotent, because a vote applies only to one specific heartbeat of the suspected node. */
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
