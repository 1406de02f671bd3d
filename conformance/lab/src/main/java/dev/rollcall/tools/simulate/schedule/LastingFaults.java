package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Schedules that enable a fair step, and then wait for long. A step that members never take shows only while the fault
 * that enables it lasts, and random schedules seldom hold that fault.
 *
 * <p>Most of them enumerate the splits of small clusters into two sides, each with one more event. The others keep a
 * node's record in a state that no split holds. {@code FairnessCheckTest} requires a schedule for each fair action and
 * each state in which it is allowed.
 */
public final class LastingFaults {
  private static final int MAX_NODES = 5;
  private static final int MAX_VOTES = 2;
  /** By now, the initial members have been probed, and have joined. */
  private static final Duration SPLIT = Duration.ofSeconds(10);
  /** By now, a primary on the smaller side has been replaced. */
  private static final Duration EVENT = Duration.ofSeconds(30);
  /** Outlasts the longest bound of a fair step, which includes the drain timeout. */
  private static final Duration END = EVENT.plusSeconds(95);
  /** A joining node counts a peer until its probe has failed, so only a slow node remains Joining. */
  private static final List<Latency> SLOW_N2 =
      List.of(Latency.NONE, new Latency(Duration.ofMillis(600), Duration.ZERO));

  private LastingFaults() {}

  /** Returns the schedules by their descriptions. The splits come last, the smallest clusters first. */
  public static Map<String, Schedule> all() {
    Map<String, Schedule> all = new LinkedHashMap<>(states());
    for (int size = 2; size <= MAX_NODES; size++) {
      for (int firstSide = 1; firstSide < size; firstSide++) {
        for (int votes = 1; votes <= MAX_VOTES; votes++) {
          all.putAll(splits(size, firstSide, votes));
        }
      }
    }
    return all;
  }

  private static Map<String, Schedule> states() {
    Map<String, Schedule> states = new LinkedHashMap<>();
    states.put("a join during a lasting drain", schedule(2,
        hangDrain(2), at(10, ScheduledAction.NODE_LEAVE, 2), at(15, ScheduledAction.NODE_START, 3)));
    states.put("a lasting drain of the only member", schedule(1, hangDrain(1), at(10, ScheduledAction.NODE_LEAVE, 1)));
    states.put("a slow join after the only member has crashed", schedule(1,
        at(10, ScheduledAction.NODE_CRASH, 1), at(15, ScheduledAction.NODE_START, 2)).withLinks(SLOW_N2));
    states.put("a process that resumes after its node has failed", schedule(2,
        at(10, ScheduledAction.NODE_PAUSE, 2), at(65, ScheduledAction.NODE_RESUME, 2)));
    states.put("a process that resumes after its draining node was removed", schedule(2,
        hangDrain(2), at(10, ScheduledAction.NODE_LEAVE, 2), at(15, ScheduledAction.NODE_PAUSE, 2),
        at(65, ScheduledAction.NODE_RESUME, 2)));
    states.put("a process that resumes while its successor is a member", superseded());
    states.put("a process that resumes while its successor cannot join",
        superseded(at(20, ScheduledAction.CREATE_PARTITION, 2)).withLinks(SLOW_N2));
    states.put("a process that resumes while its successor drains",
        superseded(hangDrain(2), at(60, ScheduledAction.NODE_LEAVE, 2)));
    return states;
  }

  /** A second process takes the node id n2 while the first is paused. */
  private static Schedule superseded(Entry... more) {
    Stream<Entry> takeOver = Stream.of(at(15, ScheduledAction.NODE_PAUSE, 2),
        at(15, ScheduledAction.NODE_START_ELSEWHERE, 2), at(65, ScheduledAction.NODE_RESUME, 2));
    return schedule(2, Stream.concat(takeOver, Stream.of(more)).toArray(Entry[]::new));
  }

  private static Schedule schedule(int size, Entry... entries) {
    return new Schedule(1, size, MembershipConfig.DEFAULT, true, END, List.of(entries));
  }

  private static Entry hangDrain(int node) {
    return new Entry(Duration.ZERO, ScheduledAction.HANG_DRAINS, nodes(node, node), END);
  }

  private static Entry at(int seconds, ScheduledAction action, int node) {
    return new Entry(Duration.ofSeconds(seconds), action, nodes(node, node), null);
  }

  private static Map<String, Schedule> splits(int size, int firstSide, int votes) {
    List<NodeId> first = nodes(1, firstSide);
    List<NodeId> second = nodes(firstSide + 1, size);
    List<NodeId> joiner = nodes(size + 1, size + 1);
    Map<String, List<Entry>> events = new LinkedHashMap<>();
    events.put("no other event", List.of());
    events.put("a resignation", List.of(event(ScheduledAction.PRIMARY_RESIGN, List.of())));
    for (List<NodeId> side : List.of(first, second)) {
      NodeId node = side.get(0);
      events.put("a crash of " + node, List.of(event(ScheduledAction.NODE_CRASH, List.of(node))));
      events.put("a leave of " + node, List.of(event(ScheduledAction.NODE_LEAVE, List.of(node))));
      events.put("a join apart from " + node, List.of(split(joiner, side), event(ScheduledAction.NODE_START, joiner)));
    }

    Map<String, Schedule> schedules = new LinkedHashMap<>();
    events.forEach((name, event) -> {
      List<Entry> entries = new ArrayList<>(List.of(split(first, second)));
      entries.addAll(event);
      schedules.put(
          "a lasting " + firstSide + ":" + second.size() + " split with " + TextLayout.count(votes, "vote") + " and "
              + name,
          new Schedule(1, size, MembershipConfig.DEFAULT.withVotes(votes), true, END, entries));
    });
    return schedules;
  }

  private static Entry split(List<NodeId> side, List<NodeId> others) {
    return new Entry(SPLIT, ScheduledAction.CREATE_PARTITION, side, others);
  }

  private static Entry event(ScheduledAction action, List<NodeId> nodes) {
    return new Entry(EVENT, action, nodes, null);
  }

  private static List<NodeId> nodes(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(i -> NodeId.of("n" + i)).toList();
  }
}
