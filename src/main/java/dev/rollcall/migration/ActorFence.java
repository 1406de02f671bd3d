package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.ReadView;
import java.util.function.Function;

/**
 * Rejects an actor's writes once its epoch has ended. Immutable.
 *
 * <p>TLA+: {@code FencePassesOne}, applied to application writes.
 */
public record ActorFence(Keys keys, ActorId actor, ActorHost host, long epoch) implements Fence {

  @Override
  public long token() {
    return epoch;
  }

  @Override
  public void check(ReadView transaction) {
    check(transaction, keys.actors().areOfElections() ? this::formerLeader : this::formerHost);
  }

  /** @param message returns the message of the exception, given the placement that has replaced this epoch */
  public void check(ReadView transaction, Function<PlacementRecord, String> message) {
    PlacementRecord placement = new Placements(transaction, keys).placement(actor);
    if (placement.epoch() != epoch || !placement.isAt(host)) {
      throw new StaleFenceException(message.apply(placement));
    }
  }

  private String formerHost(PlacementRecord placement) {
    return actor + " ran at " + host + " in epoch " + epoch + ", which has ended: "
        + placement.host().map(now -> "in epoch " + placement.epoch() + " it is placed at " + now)
            .orElse("it has had no host since epoch " + placement.epoch());
  }

  private String formerLeader(PlacementRecord placement) {
    return host + " led the election " + actor + " in term " + epoch + ", which has ended: "
        + placement.host().map(now -> now + " leads in term " + placement.epoch()).orElse("no member leads");
  }
}
