package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.migration.DueActors;
import dev.rollcall.runtime.loop.MemberBasics;
import java.time.Duration;
import java.util.ArrayList;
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
 * Decides how long the primary waits before it moves an actor that could not be started. After the first failure the
 * actor moves to another node at once. After further failures, or if there is no other node, it waits for about a poll
 * interval, and then twice as long each time. A wait ends when another host becomes available. The count starts again
 * after a good start, when the node that failed is out, and at a new primary.
 *
 * <p>Not thread-safe.
 */
final class RestartDelay {
  /** The longest wait, approximately. */
  static final Duration LONGEST = Duration.ofMinutes(5);

  private static final int MOST_DOUBLINGS = 20;

  private final MemberBasics member;
  private final Function<List<ActorId>, Map<ActorId, Placement>> locate;
  private final Map<ActorId, Restart> restarts = new HashMap<>();
  private Optional<Complaint> complaint = Optional.empty();

  /**
   * An actor that could not be started.
   *
   * @param failedAt the nodes that could not start it, since all nodes were last tried
   * @param failures how many failures followed each other closely
   * @param atNanos when it may be moved
   * @param seenNanos when it was last found due, or moved
   * @param hosts the nodes that took actors, other than as a trial, when it was last found due
   * @param movedEpoch the epoch in which it was moved since the latest failure; 0 if it was not moved
   */
  private record Restart(
      Set<NodeId> failedAt, int failures, long atNanos, long seenNanos, Set<NodeId> hosts, long movedEpoch) {}

  /** @param locate reads the placements of these actors */
  RestartDelay(MemberBasics member, Function<List<ActorId>, Map<ActorId, Placement>> locate) {
    this.member = member;
    this.locate = locate;
  }

  /** Returns the due actors that may be moved now, each with the nodes that could not start it. */
  List<MigrationCandidate> ready(DueActors due) {
    forgetStarted(due.candidates());
    Set<NodeId> sound = due.loads().values().stream().filter(load -> !load.onTrial()).map(NodeLoad::node)
        .collect(Collectors.toUnmodifiableSet());
    // If all hosts are failing, they all take actors.
    Set<NodeId> hosts = sound.isEmpty() ? Set.copyOf(due.loads().keySet()) : sound;
    List<MigrationCandidate> ready = new ArrayList<>();
    for (MigrationCandidate candidate : due.candidates()) {
      if (!candidate.from().isReleased()) {
        restarts.remove(candidate.actor());
        ready.add(candidate);
        continue;
      }
      Restart restart =
          restarts.compute(candidate.actor(), (actor, before) -> found(candidate.from().node(), hosts, before));
      if (!waits(candidate)) {
        ready.add(new MigrationCandidate(candidate.actor(), candidate.from(), restart.failedAt));
      }
    }
    return ready;
  }

  /** An actor that is released in a later epoch than that of its latest move has run in between. */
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
    if (!hosts.isEmpty() && !hosts.contains(node)) {
      // The node is failing or gone, so the failure says little about the actor.
      return new Restart(Set.of(node), 1, now, now, hosts, 0);
    } else if (before != null && before.movedEpoch == 0 && before.failedAt.contains(node)) {
      long at = before.hosts.containsAll(hosts) ? before.atNanos : now;
      return new Restart(before.failedAt, before.failures, at, now, hosts, 0);
    }
    Set<NodeId> failedAt = new HashSet<>(before == null ? Set.of() : before.failedAt);
    failedAt.add(node);
    if (failedAt.containsAll(hosts)) {
      failedAt.retainAll(Set.of(node));
    }
    int failures = before == null ? 1 : before.failures + 1;
    boolean isAlone = Set.of(node).containsAll(hosts);
    Duration wait =
        before == null || before.hosts.containsAll(hosts) ? delay(isAlone ? failures : failures - 1) : Duration.ZERO;
    return new Restart(Set.copyOf(failedAt), failures, now + wait.toNanos(), now, hosts, 0);
  }

  private Duration delay(int failures) {
    if (failures == 0) {
      return Duration.ZERO;
    }
    Duration delay = member.settings.pollInterval().multipliedBy(1L << Math.min(failures - 1, MOST_DOUBLINGS));
    return member.clock.about(delay.compareTo(LONGEST) < 0 ? delay : LONGEST);
  }

  boolean waits(MigrationCandidate candidate) {
    Restart restart = restarts.get(candidate.actor());
    return candidate.from().isReleased() && restart != null && restart.atNanos - member.clock.now() > 0;
  }

  void moved(ActorId actor, long epoch) {
    restarts.computeIfPresent(actor,
        (a, r) -> new Restart(r.failedAt, r.failures, r.atNanos, member.clock.now(), r.hosts, epoch));
  }

  /** Ends a pass over all due actors. */
  void passed() {
    restarts.values().removeIf(restart -> !isWithin(LONGEST.multipliedBy(2), restart));
    Map.Entry<ActorId, Restart> worst = null;
    int count = 0;
    for (Map.Entry<ActorId, Restart> entry : restarts.entrySet()) {
      Restart restart = entry.getValue();
      if (restart.failures > 1 && isWithin(member.config.failureTimeout(), restart)) {
        count++;
        worst = worst == null || restart.failures > worst.getValue().failures ? entry : worst;
      }
    }
    complaint = worst == null ? Optional.empty() : Optional.of(new Complaint(Code.ACTOR_START_FAILED,
        "actors cannot be started (" + count + "); " + worst.getKey() + " has failed " + worst.getValue().failures
            + " times"));
  }

  private boolean isWithin(Duration time, Restart restart) {
    return member.clock.since(restart.seenNanos).compareTo(time) <= 0;
  }

  /** Forgets all failures, because another member is primary. */
  void forget() {
    restarts.clear();
    complaint = Optional.empty();
  }

  /** Returns a complaint if actors fail repeatedly, until a failure timeout after the latest failure. */
  Optional<Complaint> complaint() {
    return complaint;
  }
}
