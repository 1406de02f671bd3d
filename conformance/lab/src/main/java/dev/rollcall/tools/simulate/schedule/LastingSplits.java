package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Enumerates the splits of small clusters into two sides, each with one more event and then a long wait. A step that
 * members never take shows only while the fault that enables it lasts, and random schedules seldom hold that fault.
 */
public final class LastingSplits {
  private static final int MAX_NODES = 5;
  private static final int MAX_VOTES = 2;
  private static final Duration SPLIT = Duration.ofSeconds(5);
  /** By now, a primary on the smaller side has been replaced. */
  private static final Duration EVENT = Duration.ofSeconds(25);
  /** Outlasts the longest bound of a fair step, which includes the drain timeout. */
  private static final Duration END = EVENT.plusSeconds(95);

  private LastingSplits() {}

  /** Returns the schedules by their descriptions, the smallest clusters first. */
  public static Map<String, Schedule> all() {
    Map<String, Schedule> all = new LinkedHashMap<>();
    for (int size = 2; size <= MAX_NODES; size++) {
      for (int firstSide = 1; firstSide < size; firstSide++) {
        for (int votes = 1; votes <= MAX_VOTES; votes++) {
          all.putAll(of(size, firstSide, votes));
        }
      }
    }
    return all;
  }

  private static Map<String, Schedule> of(int size, int firstSide, int votes) {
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
