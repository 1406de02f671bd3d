package dev.rollcall.tools.interleave;

import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.interleave.Chooser.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs interleavings, exhaustively or at random, and keeps the first counterexample for each property. The exhaustive
 * search limits the application calls and the deviations from the default schedule, because most races need only one or
 * two of each. Not thread-safe.
 */
public final class Interleavings {
  private static final int MAX_RANDOM_CALLS = 8;
  private static final int MAX_RANDOM_DEVIATIONS = 12;

  private final MemberFactory factory;
  private final Map<Guarantee, Choices> failures = new EnumMap<>(Guarantee.class);
  private long runs;
  private long failed;

  /** A run and its log. The log shows the applications' events, and marks each choice with a star. */
  public record Replay(Choices choices, List<String> lines, Map<Guarantee, String> violations) {}

  public Interleavings(MemberFactory factory) {
    this.factory = factory;
  }

  /** Records the choice points of a run and the option chosen at each. */
  private static final class RecordingChooser implements Chooser {
    private final Chooser chooser;
    private final List<Point> points = new ArrayList<>();
    private final List<Integer> options = new ArrayList<>();

    RecordingChooser(Chooser chooser) {
      this.chooser = chooser;
    }

    @Override
    public int choose(Point point) {
      int option = chooser.choose(point);
      points.add(point);
      options.add(option);
      return option;
    }
  }

  private RecordingChooser run(Chooser chooser) {
    RecordingChooser recorded = new RecordingChooser(chooser);
    Set<Guarantee> broken;
    try {
      broken = new Interleaving(recorded, factory, false).run().keySet();
    } catch (RuntimeException e) {
      throw new IllegalStateException("the run with choices " + new Choices(recorded.options) + " threw", e);
    }
    runs++;
    failed += broken.isEmpty() ? 0 : 1;
    broken.forEach(property -> failures.putIfAbsent(property, new Choices(recorded.options)));
    return recorded;
  }

  /**
   * Runs every interleaving within the given limits. A deviation is any departure from the default schedule.
   *
   * @param stalls how many of the deviations may be stalls. A stall is a delay that outlasts the lease or the drain
   *     timeout. Runs with stalls are the slowest.
   */
  public void exhaust(int calls, int deviations, int stalls) {
    exhaust(List.of(), calls, deviations, stalls);
  }

  private void exhaust(List<Integer> prefix, int calls, int deviations, int stalls) {
    RecordingChooser run = run(new Choices(prefix).replay());
    for (int at = prefix.size(); at < run.points.size(); at++) {
      Point point = run.points.get(at);
      for (int option = 1; option < point.options(); option++) {
        int callsLeft = calls - (point.isCall(option) ? 1 : 0);
        int deviationsLeft = deviations - (point.isDeviation(option) ? 1 : 0);
        int stallsLeft = stalls - (point.isStall(option) ? 1 : 0);
        if (callsLeft >= 0 && deviationsLeft >= 0 && stallsLeft >= 0) {
          List<Integer> next = new ArrayList<>(run.options.subList(0, at));
          next.add(option);
          exhaust(next, callsLeft, deviationsLeft, stallsLeft);
        }
      }
    }
  }

  /** Runs one random interleaving, which may go beyond the limits of an exhaustive search. */
  public void sample(long seed) {
    run(new RandomChooser(new SplittableRandom(seed)));
  }

  /**
   * Chooses randomly, but limits each run to a random subset of the calls and delays. If {@code close} and long pauses
   * were always available, they would hide most races.
   */
  private static final class RandomChooser implements Chooser {
    private final SplittableRandom random;
    private final int rarity;
    private final boolean hasLongDelays;
    private int[] kinds;
    private int calls;
    private int deviations;

    RandomChooser(SplittableRandom random) {
      this.random = random;
      this.rarity = 2 << random.nextInt(4);
      this.hasLongDelays = random.nextInt(3) == 0;
      this.calls = 2 + random.nextInt(MAX_RANDOM_CALLS - 1);
      this.deviations = 1 + random.nextInt(MAX_RANDOM_DEVIATIONS);
    }

    @Override
    public int choose(Point point) {
      if (point.kind() == Point.Kind.SETUP) {
        return random.nextInt(point.options());
      } else if (calls > 0 && (point.kind() == Point.Kind.IDLE || random.nextInt(2 * rarity) == 0)) {
        calls--;
        kinds = kinds != null ? kinds : random.ints(2 + random.nextInt(5), 0, point.calls()).toArray();
        return 1 + kinds[random.nextInt(kinds.length)];
      } else if (deviations > 0 && random.nextInt(rarity) == 0) {
        deviations--;
        return 1 + point.calls() + (point.others() > 0 && random.nextInt(3) > 0
            ? point.delays() + random.nextInt(point.others()) : hasLongDelays ? random.nextInt(point.delays()) : 0);
      }
      return 0;
    }
  }

  public long runs() {
    return runs;
  }

  /** Returns how many runs violated a property. */
  public long failed() {
    return failed;
  }

  /** Returns a minimized failing run for each violated property. */
  public Map<Guarantee, Replay> failures() {
    Map<Guarantee, Replay> shortest = new EnumMap<>(Guarantee.class);
    failures.forEach((property, choices) -> shortest.put(property, replay(shrink(choices, property))));
    return shortest;
  }

  public Replay replay(Choices choices) {
    Interleaving interleaving = new Interleaving(choices.replay(), factory, true);
    Map<Guarantee, String> violations = interleaving.run();
    return new Replay(choices, interleaving.lines(), violations);
  }

  /**
   * Minimizes a failing run by removing non-default choices. A removal can change the number of choice points, so the
   * later choices are also tried at shifted positions.
   */
  private Choices shrink(Choices failing, Guarantee property) {
    Choices smallest = failing;
    for (int at = smallest.options().size() - 1; at > 0; at--) {
      if (at < smallest.options().size() && smallest.options().get(at) != 0) {
        Optional<Choices> smaller = without(smallest.options(), at)
            .filter(other -> new Interleaving(other.replay(), factory, false).run().containsKey(property)).findFirst();
        if (smaller.isPresent()) {
          smallest = smaller.get();
          at = smallest.options().size();
        }
      }
    }
    return smallest;
  }

  /**
   * Returns candidates for shrinking a run. The first resets the given choice to the default. Each further candidate
   * removes one more default choice at that position.
   */
  private static Stream<Choices> without(List<Integer> options, int at) {
    int from = at;
    while (from > 1 && options.get(from - 1) == 0) {
      from--;
    }
    int to = at + 1;
    while (to < options.size() && options.get(to) == 0) {
      to++;
    }
    List<Integer> before = options.subList(0, from);
    List<Integer> after = options.subList(to, options.size());
    int gap = after.isEmpty() ? 0 : to - from;
    return IntStream.rangeClosed(0, gap).mapToObj(fewer -> new Choices(
        Stream.of(before, Collections.nCopies(gap - fewer, 0), after).flatMap(List::stream).toList()));
  }
}
