package dev.rollcall.comparison.result;

import dev.rollcall.comparison.candidate.Event;
import dev.rollcall.comparison.candidate.Event.Kind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How a paused leader behaves when it resumes after another candidate has taken over.
 *
 * @param overlapped whether both claimed leadership at the same time
 * @param staleFenced the number of its fenced writes that succeeded after the new leader's first fenced write
 * @param staleUnfenced the corresponding number of unfenced writes
 */
public record PauseOutcome(boolean overlapped, long staleFenced, long staleUnfenced) {
  /**
   * Evaluates the events of one trial.
   *
   * @param events the events of all candidates. They must start while the old leader is still the only writer
   * @param resumedNanos a time just before the leader was resumed
   * @throws IllegalArgumentException if the leader reported nothing after the pause; such a trial must not count as
   *     safe
   */
  public static PauseOutcome of(List<Event> events, String paused, long resumedNanos) {
    List<Event> answers = events.stream().filter(event -> event.kind() == Kind.LEADER || event.kind() == Kind.FOLLOWER)
        .filter(event -> !event.isFrom(paused) || event.nanos() >= resumedNanos)
        .sorted(Comparator.comparingLong(Event::nanos)).toList();
    if (answers.stream().noneMatch(event -> event.isFrom(paused))) {
      throw new IllegalArgumentException(paused + " did not check its leadership after the pause");
    }
    return new PauseOutcome(overlap(answers, paused), stale(events, paused, Kind.FENCED_WRITE),
        stale(events, paused, Kind.UNFENCED_WRITE));
  }

  private static boolean overlap(List<Event> answers, String paused) {
    Set<String> leaders = new HashSet<>();
    for (Event answer : answers) {
      if (answer.kind() == Kind.LEADER) {
        leaders.add(answer.candidate());
      } else {
        leaders.remove(answer.candidate());
      }
      if (leaders.size() > 1 && leaders.contains(paused)) {
        return true;
      }
    }
    return false;
  }

  /** Counts stale writes by counter value, not by time: a write made before the pause may be reported after it. */
  private static long stale(List<Event> events, String paused, Kind kind) {
    List<Event> writes = events.stream().filter(event -> event.kind() == kind).toList();
    long successorsFirst = writes.stream().filter(write -> !write.isFrom(paused)).mapToLong(Event::value).min()
        .orElseThrow(() -> new IllegalArgumentException("no successor of " + paused + " reported a " + kind));
    return writes.stream().filter(write -> write.isFrom(paused) && write.value() > successorsFirst).count();
  }
}
