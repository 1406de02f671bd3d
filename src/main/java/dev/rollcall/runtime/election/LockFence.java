package dev.rollcall.runtime.election;

import dev.rollcall.Fence;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.ReadView;
import dev.rollcall.text.ControlCharacters;

/** The fence of a lock's election. Its error names the lock, because the election's name may be a hash. Immutable. */
record LockFence(String name, ActorFence election) implements Fence {
  @Override
  public long token() {
    return election.token();
  }

  @Override
  public void check(ReadView transaction) {
    election.check(transaction, this::formerHolder);
  }

  private String formerHolder(PlacementRecord placement) {
    return election.host() + " held the lock " + ControlCharacters.escape(name) + " in term " + token()
        + ", which has ended: "
        + placement.host().map(now -> now + " holds it in term " + placement.epoch()).orElse("no member holds it");
  }
}
