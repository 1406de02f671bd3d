package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.NodeId;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Generates schedules for coverage-guided search, by combining and mutating those that reached new abstract states. One
 * in four is generated from scratch. Not thread-safe.
 */
public final class GuidedSource {
  /**
   * The maximum number of schedules kept for mutation. Eviction is by age rather than by score. Early runs have
   * inflated scores, because most states are still new then.
   */
  private static final int MAX_CORPUS_SIZE = 24;
  private static final int MAX_MUTATIONS = 6;
  private static final int MAX_ENTRIES = 400;

  private final ScheduleGenerator generator;
  private final SplittableRandom random;
  private final List<CorpusEntry> corpus = new ArrayList<>();
  private final Set<Long> states = new HashSet<>();

  /** A schedule in the corpus, with the number of new states that it reached. */
  private record CorpusEntry(Schedule schedule, int fresh) {}

  public GuidedSource(ScheduleGenerator generator, long seed) {
    this.generator = generator;
    this.random = new SplittableRandom(seed);
  }

  public Schedule next() {
    long seed = random.nextLong();
    if (corpus.size() < 2 || random.nextInt(4) == 0) {
      return generator.generate(seed);
    }
    Schedule parent = best();
    List<Entry> entries = new ArrayList<>(parent.entries());
    for (Entry entry : best().entries()) {
      if (entries.size() < MAX_ENTRIES && random.nextBoolean()) {
        entries.add(entry);
      }
    }
    for (int changes = random.nextInt(MAX_MUTATIONS); changes > 0; changes--) {
      mutate(entries, parent.lasts());
    }
    return ScheduleGenerator.withLatency(
        new Schedule(seed, parent.nodes(), parent.config(), parent.probes(), parent.lasts(), entries)
            .withDefaults(ScheduleGenerator.defaults(seed)).withoutHiddenSuspensions());
  }

  /** Tournament selection: draws three schedules, and returns the one that reached the most new states. */
  private Schedule best() {
    CorpusEntry best = corpus.get(random.nextInt(corpus.size()));
    for (int others = 2; others > 0; others--) {
      CorpusEntry other = corpus.get(random.nextInt(corpus.size()));
      best = other.fresh > best.fresh ? other : best;
    }
    return best.schedule;
  }

  private void mutate(List<Entry> entries, Duration lasts) {
    Duration at = Duration.ofMillis(random.nextLong(lasts.toMillis()));
    if (entries.isEmpty() || random.nextInt(2) == 0) {
      Duration near = entries.isEmpty() || random.nextBoolean() ? at : entries.get(any(entries)).at();
      entries.addAll(generator.randomFault(random, near));
      return;
    }
    int index = any(entries);
    Entry old = entries.get(index);
    switch (random.nextInt(3)) {
      case 0 -> entries.remove(index);
      case 1 -> entries.set(index, new Entry(at, old.action(), old.nodes(), old.argument()));
      default -> entries.set(index, new Entry(old.at(), old.action(), elsewhere(old.nodes()), old.argument()));
    }
  }

  private int any(List<Entry> entries) {
    return random.nextInt(entries.size());
  }

  private List<NodeId> elsewhere(List<NodeId> nodes) {
    return nodes.size() == 1 ? List.of(NodeId.of("n" + (1 + random.nextInt(5)))) : nodes;
  }

  /** If the run reached new states, keeps its schedule for later mutation. */
  public void ran(SimulationResult result) {
    int before = states.size();
    states.addAll(result.states());
    if (states.size() > before) {
      corpus.add(new CorpusEntry(result.schedule(), states.size() - before));
      if (corpus.size() > MAX_CORPUS_SIZE) {
        corpus.remove(0);
      }
    }
  }

  /** Returns how many abstract states were visited. */
  public int states() {
    return states.size();
  }
}
