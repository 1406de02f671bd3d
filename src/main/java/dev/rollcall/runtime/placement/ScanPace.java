package dev.rollcall.runtime.placement;

import dev.rollcall.NodeId;
import dev.rollcall.migration.DueActors;
import dev.rollcall.migration.PlacementPlan;
import java.time.Duration;
import java.util.Set;

/**
 * Paces the primary's scan of the actors that await migration. When more actors become due or the hosts change, all
 * actors are offered to the strategy without a pause, so that those that it declines delay no others. Offers that only
 * repeat earlier ones are rate-limited. Not thread-safe.
 */
final class ScanPace {
  /** How many batches to read per poll interval while the scan finds only actors that have to wait. */
  private static final int WAITING_BATCHES = 16;

  private final Duration poll;
  private Set<NodeId> hosts = Set.of();
  private long waiting;
  private boolean isAtStart = true;
  /** How often the scan must reach its end before it has covered every actor since the latest change. */
  private int urgentScans;

  ScanPace(Duration poll) {
    this.poll = poll;
  }

  /** Records that a batch has ended and moved this many actors, and returns the delay before the next batch. */
  Duration after(DueActors due, PlacementPlan plan, int moved) {
    Set<NodeId> offered = due.batch().loads().keySet();
    if (due.count() > waiting || !hosts.containsAll(offered)) {
      urgentScans = isAtStart ? 1 : 2;
    }
    // No hosts are read for a batch that has only damaged actors.
    hosts = due.batch().candidates().isEmpty() ? hosts : offered;
    waiting = due.count() - moved;
    isAtStart = due.isLast();
    if (due.isLast() && urgentScans > 0) {
      urgentScans--;
    }
    // If all actors in this batch are in restart backoff, those in the next batch probably are too.
    boolean isInBackoff = plan.batch().candidates().isEmpty() && due.damaged().isEmpty();
    if (moved > 0) {
      return Duration.ZERO;
    } else if (!isInBackoff && (offered.isEmpty() || plan.findsNoRoom())) {
      return poll;
    } else if (!isInBackoff && urgentScans > 0) {
      return Duration.ZERO;
    }
    // A strategy that throws for a whole batch may have an outage.
    boolean haveAllFailed = !plan.failed().isEmpty() && plan.failed().equals(plan.batch().actors());
    return due.isLast() || haveAllFailed ? poll : poll.dividedBy(WAITING_BATCHES);
  }
}
