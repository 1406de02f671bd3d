package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Schedules for situations of workers that random faults do not reach. The seed decides who has an actor executor. */
public final class WorkerSchedules {
  private static final List<NodeId> ALL = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));

  private WorkerSchedules() {}

  /** All members lose the store for longer than a lease, so their workers reopen in the same epoch. */
  public static Schedule outage(long seed) {
    return of(seed, 6, at(1, ScheduledAction.HEAL_CALLBACKS, ALL, null),
        at(9, ScheduledAction.CUT_STORE, ALL, null));
  }

  /** Two members leave while slow starts occupy all their threads for opening, and more are queued. */
  public static Schedule leave(long seed) {
    return of(seed, 60, at(1, ScheduledAction.HANG_STARTS, ALL, Duration.ofSeconds(8)),
        at(5, ScheduledAction.NODE_LEAVE, ALL.subList(0, 2), null));
  }

  /** The store loses the placements of all actors, and the heartbeats of a lease duration. */
  public static Schedule loss(long seed) {
    return of(seed, 6, at(0, ScheduledAction.HEAL_CALLBACKS, ALL, null),
        at(1, ScheduledAction.LOSE_COMMITS, List.of(), MembershipConfig.DEFAULT.leaseDuration()));
  }

  private static Schedule of(long seed, int actors, Entry first, Entry last) {
    List<Entry> entries = new ArrayList<>(List.of(first));
    IntStream.range(0, actors)
        .forEach(i -> entries.add(at(2, ScheduledAction.PLACE_ACTOR, ALL.subList(0, 1), ActorId.of("shard" + i))));
    entries.add(last);
    return new Schedule(seed, ALL.size(), MembershipConfig.DEFAULT, false, Duration.ofSeconds(25), entries);
  }

  private static Entry at(int seconds, ScheduledAction action, List<NodeId> nodes, Object argument) {
    return new Entry(Duration.ofSeconds(seconds), action, nodes, argument);
  }
}
