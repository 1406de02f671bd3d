package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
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

/**
 * Decides how long the primary waits before it moves an actor that could not be started. After the first failure the
 * actor moves to another node at once. After further failures, or if there is no other node, it waits for about a poll
 * interval, and then twice as long each time. A new primary starts to count again.
 *
 * <p>Only the member's driver writes it; {@link #complaint} is thread-safe.
 */
final class RestartDelay {
  /** The longest wait, approximately. */
  static final Duration LONGEST = Duration.ofMinutes(5);

  private static final int MOST_DOUBLINGS = 20;

  private final MemberBasics member;
  private final Map<ActorId, Restart> restarts = new HashMap<>();
  private volatile Optional<Complaint> complaint = Optional.empty();

  /**
   * An actor that could not be started.
   *
   * @param failedAt the nodes that could not start it, since all nodes were last tried
   * @param failures how many failures followed each other closely
   * @param atNanos when it may be moved
   * @param seenNanos when it was last found due, or moved
   * @param moved whether it has been moved since the latest failure
   */
  private record Restart(Set<NodeId> failedAt, int failures, long atNanos, long seenNanos, boolean moved) {}

  RestartDelay(MemberBasics member) {
    this.member = member;
  }

  /** Returns the due actors that may be moved now, each with the nodes that could not start it. */
  List<MigrationCandidate> ready(DueActors due) {
    List<MigrationCandidate> ready = new ArrayList<>();
    for (MigrationCandidate candidate : due.candidates()) {
      if (!candidate.from().isReleased()) {
        ready.add(candidate);
        continue;
      }
      Restart restart = restarts.compute(candidate.actor(),
          (actor, before) -> found(candidate.from().node(), due.loads().keySet(), before));
      if (!waits(candidate)) {
        ready.add(new MigrationCandidate(candidate.actor(), candidate.from(), restart.failedAt));
      }
    }
    return ready;
  }

  private Restart found(NodeId node, Set<NodeId> active, Restart before) {
    long now = member.clock.now();
    if (before != null && !before.moved && before.failedAt.contains(node)) {
      return new Restart(before.failedAt, before.failures, before.atNanos, now, false);
    }
    Set<NodeId> failedAt = new HashSet<>(before == null ? Set.of() : before.failedAt);
    failedAt.add(node);
    if (failedAt.containsAll(active)) {
      failedAt.retainAll(Set.of(node));
    }
    int failures = before == null ? 1 : before.failures + 1;
    boolean isAlone = Set.of(node).containsAll(active);
    return new Restart(Set.copyOf(failedAt), failures, now + delay(isAlone ? failures : failures - 1).toNanos(), now,
        false);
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

  void moved(ActorId actor) {
    restarts.computeIfPresent(actor,
        (a, r) -> new Restart(r.failedAt, r.failures, r.atNanos, member.clock.now(), true));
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

  /** Returns a complaint if actors fail repeatedly, until a failure timeout after the latest failure. Thread-safe. */
  Optional<Complaint> complaint() {
    return complaint;
  }
}
