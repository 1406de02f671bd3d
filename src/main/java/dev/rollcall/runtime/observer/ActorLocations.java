package dev.rollcall.runtime.observer;

import dev.rollcall.ActorId;
import dev.rollcall.ActorLocation;
import dev.rollcall.MemberInfo;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.observer.ObserverDriver.Known;
import dev.rollcall.runtime.view.Locations;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds actors for an observer, and remembers where they are. A location is forgotten when its process has ended, when
 * a caller did not find the actor there, and after a while: an actor may also move while its host lives on, and nothing
 * but its own placement shows that. Thread-safe.
 */
final class ActorLocations {
  /** The memory is cleared at this size. */
  private static final int MOST = 1 << 16;

  private final Store store;
  private final Keys keys;
  private final LongSupplier clock;
  private final Supplier<Known> cluster;
  private final Map<ActorId, Found> known = new ConcurrentHashMap<>();

  /**
   * A location that was read.
   *
   * @param viewNumber the number of the view that the store had then
   */
  private record Found(ActorLocation location, long viewNumber, long readNanos) {}

  ActorLocations(Store store, Keys keys, LongSupplier clock, Supplier<Known> cluster) {
    this.store = store;
    this.keys = keys;
    this.clock = clock;
    this.cluster = cluster;
  }

  Optional<ActorLocation> locate(ActorId actor) {
    return remembered(actor, 0).or(() -> read(actor));
  }

  Optional<ActorLocation> locateAgain(ActorLocation wrong) {
    return remembered(wrong.actor(), wrong.epoch()).or(() -> read(wrong.actor()));
  }

  /** Returns the location of the actor if it is still trusted, and in a later epoch than this one. */
  private Optional<ActorLocation> remembered(ActorId actor, long epoch) {
    return Optional.ofNullable(known.get(actor))
        .filter(found -> found.location.epoch() > epoch && isTrusted(found)).map(Found::location);
  }

  private boolean isTrusted(Found found) {
    Known now = cluster.get();
    MemberInfo host = found.location.host();
    MemberInfo member = now.members().get(host.node());
    // The observer may not know a member yet that this location already names.
    boolean lives = found.viewNumber > now.view().number()
        || member != null && member.incarnation() == host.incarnation();
    return lives && clock.getAsLong() - found.readNanos <= ObserverDriver.REFRESH.toNanos();
  }

  private Optional<ActorLocation> read(ActorId actor) {
    long began = clock.getAsLong();
    try (Transaction transaction = store.begin(ObserverDriver.TIMEOUT)) {
      Optional<ActorLocation> location = Locations.read(transaction.snapshot(), keys, actor);
      if (known.size() >= MOST) {
        known.clear();
      }
      location.ifPresentOrElse(
          found -> known.put(actor, new Found(found, new Registry(transaction.snapshot(), keys).viewNumber(), began)),
          () -> known.remove(actor));
      return location;
    }
  }
}
