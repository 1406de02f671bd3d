package dev.rollcall.runtime.view;

import dev.rollcall.ActorId;
import dev.rollcall.ActorLocation;
import dev.rollcall.MemberInfo;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadView;
import java.util.Optional;

/** Reads where an actor runs, or who leads an election. Stateless. */
public final class Locations {
  private Locations() {}

  /** Returns where the store says that an actor runs; empty if its host is gone. */
  public static Optional<ActorLocation> read(ReadView reads, Keys keys, ActorId actor) {
    Registry registry = new Registry(reads, keys);
    return new Placements(reads, keys).placement(actor).placement()
        .filter(placement -> registry.isActive(placement.host())).map(placement -> {
          NodeRecord host = registry.existingRecord(placement.host().node());
          return new ActorLocation(actor, new MemberInfo(
              placement.host().node(), host.incarnation(), host.address(), host.applicationTags()), placement.epoch());
        });
  }

  /** Converts an election's name to an id. Election names follow the same rules as actor ids. */
  public static ActorId electionId(String name) {
    try {
      return ActorId.of(name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(String.valueOf(e.getMessage()).replaceFirst("actor id", "election"), e);
    }
  }
}
