package dev.rollcall.tools.stress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.AwaitilityDefaults;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.tools.history.FencedWrites;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Members on real threads, under random calls and faults, judged by a {@link History}. A history keeps every request,
 * so a run consists of short rounds, each with a new cluster that must recover at the end.
 *
 * <p>{@code -Drollcall.stress=PT10M} sets how long the faults last on each store. {@code -Drollcall.seed=N} seeds the
 * random choices, but threads draw them in an order that varies.
 */
@FdbCluster.OrEmbedded
@Tag("nightly")
class StressTest {
  private static final long SEED = Long.getLong("rollcall.seed", 1);
  private static final Duration DURATION = Duration.parse(System.getProperty("rollcall.stress", "PT45S"));
  private static final Duration ROUND = Duration.ofSeconds(15);
  /** How much longer a run may last if some fault or call has not occurred yet. */
  private static final Duration MAX_EXTENSION = Duration.ofMinutes(5);
  private static final Duration MAX_SAMPLE_PAUSE = Duration.ofMillis(40);
  private static final List<Shape> SHAPES = List.of(Shape.LARGE, Shape.CONTENDED, Shape.DEFAULTS);

  private final FdbCluster.Place place;
  private final Occurrences occurrences = new Occurrences();

  StressTest(FdbCluster.Place place) {
    this.place = place;
  }

  @Test
  @Timeout(value = 7, unit = TimeUnit.DAYS) // The caller chooses the duration, and each wait has its own limit.
  void members_keep_their_guarantees_under_random_faults_and_recover_afterwards() {
    String repeat = Seeds.announce("StressTest on " + place, SEED);
    Random seeds = new Random(SEED);
    int rounds = 0;
    while (continuesAfter(ROUND.multipliedBy(rounds))) {
      Shape shape = SHAPES.get(rounds++ % SHAPES.size());
      try (Store store = place.open();
          Chaos chaos = new Chaos(seeds.nextLong(), occurrences);
          StressCluster cluster = new StressCluster(store, shape, chaos)) {
        runRound(cluster);
        Map<Guarantee, String> violations = cluster.history().violations();
        assertThat(violations).withFailMessage(() -> violations + "\n" + repeat + "\n" + shape + "\n"
            + cluster.events().ofNodesIn(violations.toString())).isEmpty();
      }
    }
    System.out.println("StressTest on " + place + ": " + rounds + " rounds, " + occurrences);
    assertThat(occurrences.missing()).as("faults and calls that never occurred; %s", repeat).isEmpty();
  }

  private boolean continuesAfter(Duration elapsed) {
    return elapsed.compareTo(occurrences.missing().isEmpty() ? DURATION : DURATION.plus(MAX_EXTENSION)) < 0;
  }

  private static void runRound(StressCluster cluster) {
    cluster.shape().nodes().forEach(cluster::start);
    cluster.repeat("sampler", MAX_SAMPLE_PAUSE, cluster.history()::sample);
    cluster.repeat("renewer", Duration.ofSeconds(2), cluster.history()::renewWrites);
    new Workload(cluster).start();
    ProcessFaults faults = new ProcessFaults(cluster);
    faults.injectFor(ROUND);
    cluster.chaos().end();
    faults.awaitEnds();

    Recovery recovery = new Recovery(cluster, AwaitilityDefaults.TIMEOUT);
    recovery.awaitRest();
    recovery.awaitShutdown();
    FencedWrites.violations(cluster.snapshot()).forEach(why -> cluster.violated(Guarantee.FENCED_WRITES, why));
  }
}
