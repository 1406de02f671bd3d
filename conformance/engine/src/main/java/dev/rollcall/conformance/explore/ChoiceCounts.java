package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.TraceState;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts, by action, how many of the spec's nondeterministic outcomes a system produced. Not thread-safe. */
public final class ChoiceCounts {
  private final SortedMap<String, Choice> counts = new TreeMap<>();
  private final SortedMap<String, Long> ignored = new TreeMap<>();

  /**
   * The coverage of one action's nondeterministic steps.
   *
   * @param allowed the number of transitions that the spec allows from the visited states
   * @param produced how many of those transitions the system took
   * @param missed an example of a transition that the system never took, or an empty string
   */
  public record Choice(long allowed, long produced, String missed) {
    private Choice plus(Choice other) {
      return new Choice(allowed + other.allowed, produced + other.produced, missed.isEmpty() ? other.missed : missed);
    }
  }

  public void count(
      ActionInstance step, StateHandle from, Collection<Transition> allowed, Collection<Transition> produced) {
    String missed = counts.containsKey(step.action()) && !counts.get(step.action()).missed.isEmpty() ? ""
        : allowed.stream().filter(to -> !produced.contains(to)).findFirst()
            .map(to -> step + ": " + String.join(", ", Difference.changes(from.values(), to.to().values()))).orElse("");
    add(step.action(), new Choice(allowed.size(), produced.size(), missed));
  }

  /** Records the number of initial states in the spec, and how many of them the system produced. */
  void countInitial(int allowed, int started) {
    add(TraceState.INIT, new Choice(allowed, started,
        allowed == started ? "" : "it starts in " + started + " of " + TextLayout.count(allowed, "initial state")));
  }

  private void add(String action, Choice more) {
    counts.merge(action, more, Choice::plus);
  }

  public void add(ChoiceCounts other) {
    other.counts.forEach(this::add);
    other.ignored.forEach((request, times) -> ignored.merge(request, times, Long::sum));
  }

  /** Records that the system performed a step, but not with the choice that the request named. */
  public void countIgnored(ActionInstance request) {
    ignored.merge(request.step(), 1L, Long::sum);
  }

  /** Says how often the system ignored a requested choice, with an example. Empty if it never did. */
  public Optional<String> ignored() {
    long times = ignored.values().stream().mapToLong(Long::longValue).sum();
    return ignored.keySet().stream().findFirst().map(first -> times + ", such as " + first);
  }

  /** Returns whether the system produced every outcome that the spec allows for its nondeterministic steps. */
  public boolean isComplete() {
    return counts.values().stream().allMatch(choice -> choice.produced == choice.allowed);
  }

  /** Returns a copy of the counts, sorted by action. */
  public SortedMap<String, Choice> counts() {
    return new TreeMap<>(counts);
  }
}
