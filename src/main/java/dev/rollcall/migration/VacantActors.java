package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Deletes an actor's placement once the actor has had no host for a long time, so that placements do not accumulate.
 * Deletes in batches. The period starts at a timestamp from the last host's wall clock; clock skew only makes the
 * deletion earlier or later. Thread-safe if the store is.
 *
 * <p>TLA+: none; each batch is a {@code ForgetActors}.
 */
public final class VacantActors {
  private static final ActorOutcome UNAVAILABLE = new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE);

  private final NodeContext context;
  private final ForgetActors action;
  private final Consumer<DamagedValueException> damage;

  /** @param damage called for each damaged key, which is skipped */
  public VacantActors(NodeContext context, ForgetActors action, Consumer<DamagedValueException> damage) {
    this.context = context;
    this.action = action;
    this.damage = damage;
  }

  /**
   * Deletes the placements of the next batch of unhosted actors. A later call retries failed deletions.
   *
   * @param after the minimum time since an actor lost its host. A temporary reactivation does not always restart this
   *     period
   * @return true if more placements may need deleting, so the caller should call again at once
   */
  public boolean forget(ProcessState process, Duration after) {
    long now = context.wallClock().millis();
    if (after.compareTo(Duration.ofMillis(now)) >= 0) {
      return false;
    }
    Map<Bytes, ActorId> vacated;
    List<ActorId> vacant;
    Placements placements;
    try (Transaction transaction = context.begin()) {
      placements = new Placements(transaction.snapshot(), context.keys(), damage);
      vacated = placements.vacatedBefore(now - after.toMillis(), MigrateActors.MAX_ACTORS);
      vacant = placements.vacant(vacated.values());
    }
    if (!vacant.isEmpty()) {
      ActorOutcome outcome = action.perform(context, process, vacant);
      if (outcome instanceof ActorOutcome.OutcomeUnknown || outcome.equals(UNAVAILABLE)) {
        return false;
      }
      if (outcome instanceof ActorOutcome.Refused) {
        // The deletion was refused, so keep unchanged actors in the cleanup index for a retry. Reactivated actors may
        // leave the index, because their next deactivation adds them again.
        vacated.values().removeAll(unchanged(placements, vacant));
      }
    }
    if (vacated.isEmpty()) {
      return false;
    }
    try (Transaction transaction = context.begin()) {
      vacated.keySet().forEach(transaction::clear);
      return transaction.tryCommit() instanceof CommitOutcome.Committed;
    }
  }

  private List<ActorId> unchanged(Placements before, List<ActorId> actors) {
    try (Transaction transaction = context.begin()) {
      Placements now = new Placements(transaction.snapshot(), context.keys(), damage);
      now.read(actors);
      return actors.stream().filter(actor -> now.placement(actor).equals(before.placement(actor))).toList();
    }
  }
}
