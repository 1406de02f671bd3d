package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Adds requests for a {@link RequestedAction} to a random schedule. An action's guards may hold only in a brief state,
 * so most requests closely follow another entry. Not thread-safe.
 */
final class RandomRequests {
  private static final long MAX_DELAY_MILLIS = 16_000;
  /** Shorter than a lease, longer than a lease, and longer than the drain timeout. */
  private static final List<Duration> HANGS =
      List.of(Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(90));

  private final Schedule schedule;
  private final SplittableRandom random;
  private final List<NodeId> nodes;
  private final List<Entry> others;
  private final List<Entry> leaves;

  /** @param hasApplications whether processes run an application, without which they have no drain hook */
  RandomRequests(Schedule schedule, SplittableRandom random, boolean hasApplications) {
    this.schedule = schedule;
    this.random = random;
    this.nodes = IntStream.rangeClosed(1, schedule.highestNode()).mapToObj(i -> NodeId.of("n" + i)).toList();
    this.others = schedule.entries().stream().filter(entry -> entry.at().compareTo(schedule.lasts()) < 0).toList();
    this.leaves =
        others.stream().filter(entry -> hasApplications && entry.action() == ScheduledAction.NODE_LEAVE).toList();
  }

  /**
   * Draws the entries for one request. Of four requests, one comes at any time, two follow any entry, and one follows a
   * leave whose drain hangs. If there is no leave, that one also follows any entry.
   */
  List<Entry> draw(RequestedAction action) {
    int kind = random.nextInt(4);
    if (kind == 0 || others.isEmpty()) {
      return List.of(request(action, Duration.ofMillis(random.nextLong(schedule.lasts().toMillis())), List.of()));
    }
    List<Entry> entries = new ArrayList<>();
    boolean hangs = kind == 1 && !leaves.isEmpty();
    Entry cause = pick(hangs ? leaves : others);
    if (hangs) {
      // The hang must be in effect when the leave begins.
      Duration before = cause.at().isZero() ? Duration.ZERO : cause.at().minusMillis(1);
      entries.add(new Entry(before, ScheduledAction.HANG_DRAINS, cause.nodes(), pick(HANGS)));
    }
    // The delays span four orders of magnitude, from a round trip to more than a lease.
    long delay = 1 + random.nextLong(MAX_DELAY_MILLIS >> random.nextInt(12));
    entries.add(request(action, cause.at().plusMillis(delay), cause.nodes()));
    return List.copyOf(entries);
  }

  /** @param affected the nodes that are most likely to make the request, or to be its target; empty for all */
  private Entry request(RequestedAction action, Duration at, List<NodeId> affected) {
    boolean isByAffected = random.nextInt(3) > 0;
    Optional<NodeId> target = action.hasTarget()
        ? Optional.of(pick(isByAffected || affected.isEmpty() ? nodes : affected)) : Optional.empty();
    return new Entry(at, ScheduledAction.REQUEST, isByAffected ? affected : List.of(),
        new ActionRequest(action.name(), target));
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }
}
