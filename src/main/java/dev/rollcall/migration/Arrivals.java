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
 * Notifies a process of incoming actors by watching its node's notification key. A watch may be lost, so the process
 * should also poll periodically. Not thread-safe, but poll results may be shared between threads.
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

  /** @param damage called for each malformed key in this process's list of incoming actors */
  public Arrivals(NodeContext context, Consumer<DamagedValueException> damage) {
    this.context = context;
    this.damage = damage;
  }

  /**
   * Reads this process's incoming actors, which await activation, and sets a watch for new ones. If the result has
   * {@code limit} actors, poll again for the next page.
   *
   * @param incarnation the incarnation of the polling process
   * @param after return only actors after this one; null for all
   * @param limit the maximum number of actors to read, at least 1
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached; no watch is set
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
   * Checks that an incoming actor is really placed on this process. Called after a failed activation. Thread-safe.
   *
   * @throws DamagedValueException if the actor is listed as incoming but is not placed here, or if its placement cannot
   *     be read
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
