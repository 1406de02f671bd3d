package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Seeds;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs {@link Torture} for half a minute. {@code -Drollcall.torture=PT10M} sets another duration, and
 * {@code -Drollcall.seed=N} repeats the random choices of a run, though not its timing.
 */
@Tag("nightly")
class TortureTest {

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS) // The caller chooses the duration, and each wait has its own limit.
  void the_cluster_stays_safe_under_random_faults_and_recovers_afterwards() {
    long seed = Long.getLong("rollcall.seed", 1);
    Duration time = Duration.parse(System.getProperty("rollcall.torture", "PT30S"));
    String repeat = Seeds.announce("TortureTest", seed);
    try (Torture torture = new Torture(seed)) {
      torture.run(time);
      if (torture.log().findings().isEmpty()) {
        torture.end();
      }
      System.out.println("TortureTest: seed " + seed + ", " + torture);
      assertThat(torture.log().findings().stream().limit(3))
          .as("%s; thread scheduling varies, so it may take some runs of%n"
              + "  mvn -pl src test -Dtest=TortureTest -Drollcall.seed=%s -Drollcall.torture=%s", repeat, seed, time)
          .isEmpty();
      assertThat(torture.log().missing()).as("faults that never occurred; %s", repeat).isEmpty();
    }
  }
}
