package dev.rollcall.status;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.Store;
import dev.rollcall.store.Versionstamp;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Reads the journal of a cluster: the protocol steps of its members, oldest first. Members record their steps if they
 * are built with {@link dev.rollcall.ClusterMember.Builder#journal}. Reading causes no conflicts. Events that expire
 * during a long read may be missing from it. Stateless.
 */
public final class ClusterJournal {
  private ClusterJournal() {}

  /**
   * Passes the recorded steps to a consumer, including those that are added during the call. To follow the cluster,
   * call this method again with the versionstamp of the last step.
   *
   * @param cluster the name of the cluster
   * @param after only later steps are read; {@link Versionstamp#NONE} for all
   * @param limit the maximum number of steps to read
   * @return the number of steps read; 0 if the cluster does not exist or its members keep no journal
   * @throws IllegalArgumentException if the limit is negative
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached
   * @throws dev.rollcall.DamagedValueException at the first damaged step, after the consumer has received all earlier
   *     ones
   */
  public static long read(Store store, String cluster, Versionstamp after, long limit, Consumer<PastStep> to) {
    if (limit < 0) {
      throw new IllegalArgumentException("limit is " + limit + ", but must not be negative; Long.MAX_VALUE reads all");
    }
    return new JournalReader(store, new Keys(cluster)).read(after, limit, entry -> to.accept(step(entry)));
  }

  private static PastStep step(JournalEntry entry) {
    JournalEvent event = entry.event();
    return new PastStep(entry.versionstamp(), Instant.ofEpochMilli(event.millis()), event.action(), event.node(),
        event.incarnation(), event.target(), event.changes().stream().map(change -> text("actor ", change)).toList());
  }

  /** Describes a change. {@code kind} is the prefix for placements: "actor " or "election ". */
  private static String text(String kind, Change change) {
    return switch (change) {
      case Change.OfRecord of ->
          of.node() + " is " + of.record().map(record -> record.state().specName()).orElse("Left");
      case Change.OfHeartbeat of ->
          of.node() + of.heartbeat().map(beat -> " sent heartbeat " + beat.counter()).orElse(" has no heartbeat");
      case Change.OfSuspicion of -> of.voter() + " suspects " + of.target();
      case Change.OfView of -> "view " + of.number();
      case Change.OfPrimary of ->
          of.primary().holder().map(holder -> holder.node() + " is primary").orElse("no primary")
              + ", term " + of.primary().term();
      case Change.OfEntry<?> of -> of.path() + " is " + (of.value().isPresent() ? of.value().get() : "cleared");
      case Change.OfElection of -> text("election ", of.change());
      case Change.OfForgotten of -> kind + of.actor() + " is forgotten";
      case Change.OfPlacement of -> kind + placed(of.actor(), of.placement());
    };
  }

  private static String placed(ActorId actor, PlacementRecord placement) {
    return actor + placement.host().map(host -> " is at " + host).orElse(" has no host") + ", epoch "
        + placement.epoch();
  }
}
