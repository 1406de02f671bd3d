package dev.rollcall.runtime.observer;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberClock;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects that no member of an observer's view is alive. Only members mark nodes as failed, so the last ones stay in
 * the view when they die.
 *
 * <p>A check reads the heartbeat of one member, and those of the others only if that one is unchanged. Checks keep the
 * pace of the fallback polls, because a poll that a watch triggers may come sooner than the next heartbeat. Not
 * thread-safe.
 */
final class LivenessCheck {
  private static final int SILENT_LEASES = 2;

  private final Keys keys;
  private final MemberClock clock;
  /** Not set until a poll has succeeded, so that opening an observer takes no further round trip. */
  private final Deadline next;
  /** The heartbeat of the sampled member, or during a silence those of all members. */
  private final Map<NodeId, Optional<Heartbeat>> seen = new HashMap<>();
  private @Nullable NodeId sampled;
  private @Nullable Silence silence;
  private boolean isNobodyAlive;

  /** A period without any heartbeat. Its limit follows from the leases of the view with that number. */
  private record Silence(long sinceNanos, long viewNumber, Duration limit) {}

  LivenessCheck(Keys keys, MemberClock clock) {
    this.keys = keys;
    this.clock = clock;
    this.next = clock.deadline();
  }

  /** Adds the heartbeat that {@link #poll} is going to read to the first round trip of the poll. */
  void prefetch(ReadSet reads) {
    if (sampled != null && isDue()) {
      reads.key(keys.heartbeat(sampled));
    }
  }

  /** While the issue is reported, every poll checks, so that a join ends it at once. */
  private boolean isDue() {
    return next.isDue() || isNobodyAlive;
  }

  /**
   * Checks the heartbeats if that is due.
   *
   * @param beganNanos the time before the snapshot was taken
   */
  void poll(ReadView snapshot, MembershipView view, long beganNanos) {
    boolean isDue = isDue();
    if (view.size() == 0) {
      forget();
    } else if (sampled == null || !view.contains(sampled)) {
      sampled = view.members().first();
    }
    if (isDue && sampled != null) {
      // A damaged value counts as missing. Members report it, and it must not keep the observer from following them.
      check(new Registry(snapshot, keys, damage -> {}), view, sampled, beganNanos);
    }
    if (isDue || !next.isSet()) {
      scheduleNext();
    }
  }

  private void scheduleNext() {
    Duration pause = clock.refresh(ObserverDriver.REFRESH);
    if (silence != null && !isNobodyAlive) {
      pause = Collections.min(List.of(pause, silence.limit.minus(clock.since(silence.sinceNanos))));
    }
    next.in(pause);
  }

  private void check(Registry registry, MembershipView view, NodeId first, long beganNanos) {
    if (hasChanged(registry, first)) {
      sample(registry, first);
      return;
    }
    // One range read fills the registry's cache.
    registry.heartbeats();
    if (silence == null) {
      view.members().forEach(node -> seen.put(node, heartbeat(registry, node)));
      silence = new Silence(clock.now(), view.number(), limit(registry, view));
      return;
    }
    Optional<NodeId> alive = view.members().stream().filter(node -> hasChanged(registry, node)).findFirst();
    if (alive.isPresent()) {
      sample(registry, alive.get());
      return;
    }
    if (silence.viewNumber != view.number()) {
      silence = new Silence(silence.sinceNanos, view.number(), limit(registry, view));
    }
    isNobodyAlive = Duration.ofNanos(beganNanos - silence.sinceNanos).compareTo(silence.limit) >= 0;
  }

  /** A member whose heartbeat is read for the first time may be alive, so it counts as changed. */
  private boolean hasChanged(Registry registry, NodeId node) {
    return !heartbeat(registry, node).equals(seen.get(node));
  }

  private void sample(Registry registry, NodeId node) {
    forget();
    sampled = node;
    seen.put(node, heartbeat(registry, node));
  }

  private static Optional<Heartbeat> heartbeat(Registry registry, NodeId node) {
    return registry.readable(() -> registry.heartbeat(node), Optional.empty());
  }

  private static Duration limit(Registry registry, MembershipView view) {
    Map<NodeId, NodeRecord> records = registry.records();
    return view.members().stream()
        .map(node -> Optional.ofNullable(records.get(node)).flatMap(NodeRecord::leaseDuration)
            .orElse(MembershipConfig.DEFAULT.leaseDuration()))
        .max(Comparator.naturalOrder()).orElseThrow().multipliedBy(SILENT_LEASES);
  }

  private void forget() {
    seen.clear();
    sampled = null;
    silence = null;
    isNobodyAlive = false;
  }

  /**
   * Starts over after a failed read, because the store may have been unavailable to the members too. The next poll
   * reads no heartbeat, so that the observer still follows the view if only heartbeats are unreadable.
   */
  void readFailed() {
    forget();
    next.off();
  }

  /** Returns the time from a successful poll until the next check. */
  Duration untilNext() {
    return Duration.ofNanos(next.left());
  }

  Optional<Complaint> complaint() {
    return Optional.ofNullable(silence).filter(_ -> isNobodyAlive).map(found -> new Complaint(Code.NO_LIVE_MEMBER,
        "no member has sent a heartbeat for " + clock.since(found.sinceNanos).toSeconds()
            + " s, so the view, the primary and all locations name nodes that are down or cannot reach the store"));
  }
}
