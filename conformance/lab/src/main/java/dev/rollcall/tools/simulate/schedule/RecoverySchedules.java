package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.QueryCheck;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.simulate.schedule.Schedule.Members;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * One schedule for each kind of fault, on the slowest link that {@code docs/deploying.md} allows. A member that takes
 * round trips for a fault would never recover there, and random schedules seldom combine such a link with a given
 * fault.
 */
public final class RecoverySchedules {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Latency DISTANT = new Latency(QueryCheck.longestRoundTrip(CONFIG), Duration.ZERO);
  private static final Members HOSTS = new Members(Members.DEFAULT.forgetAfter(), true, List.of());
  private static final List<NodeId> N1 = List.of(NodeId.of("n1"));
  /** By now, the initial members have joined. */
  private static final Duration WORK = Duration.ofSeconds(20);
  /** By now, their work runs. */
  private static final Duration FAULT = WORK.plus(CONFIG.leaseDuration());
  /** The fault outlasts the failure timeout. */
  private static final Duration END = FAULT.plus(CONFIG.leaseDuration().multipliedBy(2));

  private RecoverySchedules() {}

  public static Map<ScheduledAction, Schedule> all(long seed) {
    Map<ScheduledAction, Schedule> all = new EnumMap<>(ScheduledAction.class);
    for (ScheduledAction action : ScheduledAction.values()) {
      if (isFault(action)) {
        all.put(action, of(action, seed));
      }
    }
    return all;
  }

  /** A new action counts as a fault, and so gets a schedule, unless it is listed here. */
  private static boolean isFault(ScheduledAction action) {
    return switch (action) {
      case NODE_RESUME, HEAL_STORE, HEAL_PARTITION, HEAL_CALLBACKS -> false;
      case ACTIVATE_ACTOR, DEACTIVATE_ACTOR, PLACE_ACTOR, CAMPAIGN, RESIGN, PRIMARY_RESIGN, REQUEST, CALL_API -> false;
      // These concern only a member that joins or leaves.
      case NODE_START, NODE_START_ELSEWHERE, NODE_JOIN, NODE_LEAVE, NODE_CLOSE, CLOSE_FROM, HANG_DRAINS -> false;
      default -> true;
    };
  }

  /** The fault hits n1, which has work, and asks for more while the fault lasts. */
  private static Schedule of(ScheduledAction fault, long seed) {
    List<Entry> entries = new ArrayList<>(work(WORK, 1));
    entries.add(new Entry(FAULT, fault, N1, fault.argument().map(RecoverySchedules::severe).orElse(null)));
    entries.addAll(work(FAULT.plusSeconds(1), 2));
    return new Schedule(seed, 2, CONFIG, true, END, entries, List.of(DISTANT), HOSTS);
  }

  private static List<Entry> work(Duration at, int number) {
    return List.of(new Entry(at, ScheduledAction.ACTIVATE_ACTOR, N1, ActorId.of("actor" + number)),
        new Entry(at, ScheduledAction.CAMPAIGN, List.of(), ActorId.of("election" + number)),
        new Entry(at, ScheduledAction.CALL_API, N1, 2));
  }

  /** Returns an argument with which a member must notice the fault; null for the default. */
  private static Object severe(ScheduledAction.Argument argument) {
    return switch (argument) {
      case RATE -> 1.0;
      case LATENCY -> CONFIG.leaseDuration().dividedBy(2);
      case TIME, OFFSET -> CONFIG.failureTimeout();
      case KEYS -> "actors";
      case DRIFT -> CONFIG.maxDrift() / 2;
      case CALL, PEERS -> null;
      case LEASE, CALLS, REQUEST, CALLER, ACTOR, ELECTION ->
          throw new IllegalArgumentException("no fault has the argument " + argument);
    };
  }
}
