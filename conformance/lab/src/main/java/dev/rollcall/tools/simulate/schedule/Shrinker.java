package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.NodeId;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Shrinks a failing schedule to a minimal one that still fails. It first tries to remove all API calls and callback
 * faults. It then removes chunks of entries in decreasing sizes, and finally nodes. Stateless and thread-safe.
 */
public final class Shrinker {
  private static final Duration AFTER_LAST = Duration.ofSeconds(1);

  private Shrinker() {}

  /** @param fails whether a schedule still fails in the same way */
  public static Schedule shrink(Schedule failing, Predicate<Schedule> fails) {
    Schedule plain = failing.with(
        failing.entries().stream().filter(entry -> !ScheduledAction.OF_APPLICATIONS.contains(entry.action())).toList());
    Schedule smallest = !plain.equals(failing) && fails.test(plain) ? plain : failing;
    Schedule before;
    do {
      before = smallest;
      smallest = shorten(fewerNodes(fewerEntries(smallest, fails), fails), fails);
    } while (!smallest.equals(before));
    return smallest;
  }

  private static Schedule fewerEntries(Schedule failing, Predicate<Schedule> fails) {
    Schedule smallest = failing;
    for (int size = Math.max(1, failing.entries().size() / 2); size > 0; size /= 2) {
      int from = 0;
      while (from < smallest.entries().size()) {
        List<Entry> rest = new ArrayList<>(smallest.entries());
        rest.subList(from, Math.min(from + size, rest.size())).clear();
        Schedule smaller = smallest.with(rest);
        if (fails.test(smaller)) {
          smallest = smaller;
        } else {
          from += size;
        }
      }
    }
    return smallest;
  }

  /** Reduces the cluster size, then removes nodes from individual entries, as long as the schedule still fails. */
  private static Schedule fewerNodes(Schedule failing, Predicate<Schedule> fails) {
    Schedule smallest = failing;
    while (smallest.nodes() > smallest.votes() && fails.test(smallest.withNodes(smallest.nodes() - 1))) {
      smallest = smallest.withNodes(smallest.nodes() - 1);
    }
    for (int i = 0; i < smallest.entries().size(); i++) {
      int named = 0;
      while (smallest.entries().get(i).nodes().size() > Math.max(1, named)) {
        Schedule smaller = without(smallest, i, named);
        if (fails.test(smaller)) {
          smallest = smaller;
        } else {
          named++;
        }
      }
    }
    return smallest;
  }

  private static Schedule without(Schedule schedule, int entry, int named) {
    List<Entry> entries = new ArrayList<>(schedule.entries());
    Entry old = entries.get(entry);
    List<NodeId> nodes = new ArrayList<>(old.nodes());
    nodes.remove(named);
    entries.set(entry, new Entry(old.at(), old.action(), nodes, old.argument()));
    return schedule.with(entries);
  }

  private static Schedule shorten(Schedule failing, Predicate<Schedule> fails) {
    List<Entry> entries = failing.entries();
    Duration last = entries.isEmpty() ? AFTER_LAST : entries.getLast().at().plus(AFTER_LAST);
    Schedule shorter = failing.withLasts(last);
    return last.compareTo(failing.lasts()) < 0 && fails.test(shorter) ? shorter : failing;
  }
}
