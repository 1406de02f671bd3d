package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.ChangeWatch;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies a process of actors that were moved to it, by watching one key per node. A watch may be lost, so the process
 * should also poll periodically. Not thread-safe; its results are.
 *
 * <p>TLA+: none. Safety does not depend on watches; {@code ActivateActor} may happen at any time.
 */
public final class Arrivals implements AutoCloseable {
  private final NodeContext context;
  private final Consumer<DamagedValueException> damage;
  private CompletableFuture<Void> watch = CompletableFuture.completedFuture(null);

  /**
   * The result of a poll.
   *
   * @param actors the actors to activate, in order
   * @param mayBeMore completes when more actors may have been moved to this process, or at the next poll. Completes
   *     exceptionally if the watch failed
   */
  public record Seen(List<ActorId> actors, CompletableFuture<Void> mayBeMore) {
    public Seen {
      actors = List.copyOf(actors);
    }
  }

  public Arrivals(NodeContext context) {
    this(context, Damage::raise);
  }

  /** @param damage called for each malformed key in the list of actors that were moved to this process */
  public Arrivals(NodeContext context, Consumer<DamagedValueException> damage) {
    this.context = context;
    this.damage = damage;
  }

  /**
   * Reads the actors that were moved to this process and await activation, and sets a watch for further ones. If a poll
   * returns {@code limit} actors, there may be more already: poll again after the last one.
   *
   * @param incarnation the incarnation of the process that polls
   * @param after return only actors after this one; null for all
   * @param limit the maximum number of actors to read, at least 1
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached; nothing is watched then
   * @throws DamagedValueException if a value cannot be read, and no damage handler was given
   */
  public Seen poll(long incarnation, @Nullable ActorId after, int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("limit is " + limit + ", but must be at least 1");
    }
    close();
    try (Transaction transaction = context.begin()) {
      Placements placements = new Placements(transaction.snapshot(), context.keys(), damage);
      ActorHost host = new ActorHost(context.self(), incarnation);
      Bytes counter = context.keys().actors().arrived(context.self());
      transaction.prefetch(reads -> {
        placements.declareArrivals(host, after, limit, reads);
        reads.key(counter);
      });
      List<ActorId> actors = placements.arrivals(host, after, limit);
      watch = transaction.watch(counter);
      transaction.tryCommit();
      return new Seen(actors, ChangeWatch.firstOf(List.of(watch)));
    }
  }

  /**
   * After a failed activation, checks that an actor listed as moved to this process is really placed here. Thread-safe.
   *
   * @throws DamagedValueException if the actor is listed but not placed here, or if its placement cannot be read
   */
  public static void requirePlacedHere(NodeContext context, long incarnation, ActorId actor) {
    ActorHost host = new ActorHost(context.self(), incarnation);
    try (Transaction transaction = context.begin()) {
      Placements placements = new Placements(transaction.snapshot(), context.keys());
      PlacementRecord placement = placements.placement(actor);
      if (!placement.isAt(host) && placements.isArriving(host, actor)) {
        throw Damage.of(
            context.keys().actors().arrival(host, actor), actor + " is not placed there");
      }
    }
  }

  /** Cancels the watch. The next poll sets a new one. */
  @Override
  public void close() {
    watch.cancel(true);
  }
}
