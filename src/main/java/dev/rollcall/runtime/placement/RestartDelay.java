package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the backoff before the primary moves an actor that failed to start. After the first failure the actor moves
 * at once. After further failures, or if there is no other node, the backoff starts at about a poll interval and
 * doubles each time. It ends early when another host becomes available. The failure count is reset by a successful
 * start, by a new primary, and when the failed node stops being an eligible host. Not thread-safe.
 */
final class RestartDelay {
  /** The maximum restart backoff, before jitter. */
  static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

  private static final int MAX_DOUBLINGS = 20;

  private final MemberBasics member;
  private final Function<List<ActorId>, Map<ActorId, Placement>> locate;
  private final Function<ActorId, Optional<String>> failureHere;
  private final Map<ActorId, Restart> restarts = new HashMap<>();
  private Optional<Complaint> complaint = Optional.empty();

  /**
   * The backoff state of an actor that failed to start.
   *
   * @param failedAt the nodes on which the actor has failed; reset once it has failed on all nodes
   * @param atNanos the earliest time at which the actor may be moved
   * @param seenNanos when the actor was last moved or seen waiting for a host
   * @param hosts the healthy, eligible hosts at the time when the actor was last seen waiting
   * @param movedEpoch the epoch in which the actor was moved after its latest failure, or 0 if it has not moved
   */
  private record Restart(
      Set<NodeId> failedAt, Streak streak, long atNanos, long seenNanos, Set<NodeId> hosts, long movedEpoch) {}

  /**
   * The consecutive failures of an actor.
   *
   * @param includesSelf whether one was on this member. If not, a cause that this member remembers is out of date
   */
  private record Streak(int failures, NodeId lastNode, boolean includesSelf) {}

  /**
   * @param locate reads the placements of these actors
   * @param failureHere returns why an actor last failed on this member
   */
  RestartDelay(MemberBasics member, Function<List<ActorId>, Map<ActorId, Placement>> locate,
      Function<ActorId, Optional<String>> failureHere) {
    this.member = member;
    this.locate = locate;
    this.failureHere = failureHere;
  }

  /** Returns the actors that need a host and are not in backoff, each with the nodes on which it failed. */
  List<MigrationCandidate> ready(PlacementBatch due) {
    forgetStarted(due.candidates());
    Set<NodeId> healthy = due.loads().values().stream().filter(load -> !load.onTrial()).map(NodeLoad::node)
        .collect(Collectors.toUnmodifiableSet());
    // If no host is healthy, fall back to treating the failing hosts as eligible.
    Set<NodeId> hosts = healthy.isEmpty() ? Set.copyOf(due.loads().keySet()) : healthy;
    List<MigrationCandidate> ready = new ArrayList<>();
    for (MigrationCandidate candidate : due.candidates()) {
      if (!candidate.from().isReleased()) {
        restarts.remove(candidate.actor());
        ready.add(candidate);
        continue;
      }
      Restart restart =
          restarts.compute(candidate.actor(), (actor, before) -> found(candidate.from().node(), hosts, before));
      if (restart.atNanos - member.clock.now() <= 0) {
        ready.add(new MigrationCandidate(candidate.actor(), candidate.from(), restart.failedAt));
      }
    }
    return ready;
  }

  /** Resets the backoff of actors whose epoch has advanced since their last move, because they ran in between. */
  private void forgetStarted(List<MigrationCandidate> candidates) {
    List<ActorId> back = candidates.stream().filter(candidate -> candidate.from().isReleased())
        .map(MigrationCandidate::actor).filter(actor -> movedEpoch(actor) != 0).toList();
    if (!back.isEmpty()) {
      locate.apply(back).forEach((actor, placement) -> {
        if (placement.epoch() != movedEpoch(actor)) {
          restarts.remove(actor);
        }
      });
    }
  }

  private long movedEpoch(ActorId actor) {
    Restart restart = restarts.get(actor);
    return restart == null ? 0 : restart.movedEpoch;
  }

  private Restart found(NodeId node, Set<NodeId> hosts, @Nullable Restart before) {
    long now = member.clock.now();
    boolean isSelf = node.equals(member.self);
    if (!hosts.isEmpty() && !hosts.contains(node)) {
      // The node on which the start failed is itself failing or gone, so reset the actor's backoff.
      return new Restart(Set.of(node), new Streak(1, node, isSelf), now, now, hosts, 0);
    } else if (before != null && before.movedEpoch == 0 && before.failedAt.contains(node)) {
      long at = before.hosts.containsAll(hosts) ? before.atNanos : now;
      return new Restart(before.failedAt, before.streak, at, now, hosts, 0);
    }
    Set<NodeId> failedAt = new HashSet<>(before == null ? Set.of() : before.failedAt);
    failedAt.add(node);
    if (failedAt.containsAll(hosts)) {
      failedAt.retainAll(Set.of(node));
    }
    int failures = before == null ? 1 : before.streak.failures + 1;
    Streak streak = new Streak(failures, node, isSelf || (before != null && before.streak.includesSelf));
    boolean isAlone = Set.of(node).containsAll(hosts);
    Duration wait =
        before == null || before.hosts.containsAll(hosts) ? delay(isAlone ? failures : failures - 1) : Duration.ZERO;
    return new Restart(Set.copyOf(failedAt), streak, now + wait.toNanos(), now, hosts, 0);
  }

  private Duration delay(int failures) {
    if (failures == 0) {
      return Duration.ZERO;
    }
    int doublings = Math.min(failures - 1, MAX_DOUBLINGS);
    return member.clock.about(Backoff.doubled(member.settings.pollInterval(), doublings, MAX_BACKOFF));
  }

  void moved(ActorId actor, long epoch) {
    restarts.computeIfPresent(actor,
        (a, r) -> new Restart(r.failedAt, r.streak, r.atNanos, member.clock.now(), r.hosts, epoch));
  }

  /**
   * Drops old backoff entries and updates the health issue about failed actor starts. Called after each full scan of
   * the actors that need a host.
   */
  void scanCompleted() {
    restarts.values().removeIf(restart -> !isWithin(MAX_BACKOFF.multipliedBy(2), restart));
    List<Map.Entry<ActorId, Restart>> failing = restarts.entrySet().stream()
        .filter(each -> each.getValue().streak.failures > 1)
        .filter(each -> isWithin(member.config.failureTimeout(), each.getValue())).toList();
    complaint = failing.stream().max(Comparator.comparingInt(each -> each.getValue().streak.failures))
        .map(worst -> new Complaint(Code.ACTOR_START_FAILED, "actors cannot be started (" + failing.size() + "); "
            + describe(worst.getKey(), worst.getValue().streak)));
  }

  /** The store has no exceptions, so for a failure on another member, this can only say where to look. */
  private String describe(ActorId actor, Streak streak) {
    String failures = actor + " has failed " + streak.failures + " times, last on " + streak.lastNode;
    Optional<String> cause = streak.includesSelf ? failureHere.apply(actor) : Optional.empty();
    if (cause.isPresent() && streak.lastNode.equals(member.self)) {
      return failures + ", where " + cause.get();
    }
    return failures + " (see its log)" + cause.map(why -> "; earlier on " + member.self + ", " + why).orElse("");
  }

  private boolean isWithin(Duration time, Restart restart) {
    return member.clock.since(restart.seenNanos).compareTo(time) <= 0;
  }

  /** Forgets all failures, because another member is primary. */
  void forget() {
    restarts.clear();
    complaint = Optional.empty();
  }

  /** Returns a health issue if actors fail repeatedly. The issue clears one failure timeout after the last failure. */
  Optional<Complaint> complaint() {
    return complaint;
  }
}
