package dev.rollcall.tools.history;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadView;

/** The name of an actor, an election or a lock. A lock is stored as an election. */
public record Name(boolean isElection, ActorId id) {
  private static final String LOCK_PREFIX = "lock-";

  public static Name actor(String name) {
    return new Name(false, ActorId.of(name));
  }

  public static Name election(String name) {
    return new Name(true, ActorId.of(name));
  }

  public static Name lock(String name) {
    return election(LOCK_PREFIX + name);
  }

  /** Returns the name that the application gave, without a lock's prefix. */
  public String given() {
    return isLock() ? id.value().substring(LOCK_PREFIX.length()) : id.value();
  }

  public boolean isLock() {
    return isElection && id.value().startsWith(LOCK_PREFIX);
  }

  /**
   * Reads the stored placement. If the host is no longer Active, reports the placement as released (TLA+:
   * {@code "due"}).
   */
  public PlacementRecord read(ReadView store, Keys cluster) {
    PlacementRecord placement = new Placements(store, isElection ? cluster.elections() : cluster).placement(id);
    return placement.host().filter(new Registry(store, cluster)::isActive).isPresent() ? placement
        : placement.released();
  }

  @Override
  public String toString() {
    return id.value();
  }
}
