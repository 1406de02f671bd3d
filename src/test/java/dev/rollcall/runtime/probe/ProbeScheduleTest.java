package dev.rollcall.runtime.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the jittered delays between probes cover exactly the documented range. */
class ProbeScheduleTest {
  private static final long INTERVAL = 1_000;

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void probe_delays_range_from_75_to_100_percent_of_the_interval(long seed) {
    String run = Seeds.announce("pace", seed);
    ProbeSchedule schedule = new ProbeSchedule(INTERVAL, new SplittableRandom(seed));
    boolean[] pauses = new boolean[(int) INTERVAL + 1];
    for (int i = 0; i < 100_000; i++) {
      pauses[(int) schedule.pauseNanos()] = true;
    }
    for (int nanos = 0; nanos <= INTERVAL; nanos++) {
      assertThat(pauses[nanos]).as("%s: pause %d", run, nanos).isEqualTo(nanos >= 750);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void the_first_probes_are_spread_over_a_window_of_two_milliseconds_times_the_number_of_peers(long seed) {
    String run = Seeds.announce("pace", seed);
    ProbeSchedule schedule = new ProbeSchedule(INTERVAL, new SplittableRandom(seed));
    int[] ofTen = new int[20];
    for (int i = 0; i < 100_000; i++) {
      ofTen[(int) (schedule.firstPauseNanos(10) / 1_000_000)]++;
    }
    assertThat(ofTen).as(run).doesNotContain(0);
  }

  @Test
  void the_probe_interval_is_lengthened_when_there_are_more_than_a_thousand_peers() {
    ProbeSchedule twoSeconds = new ProbeSchedule(2_000_000_000L, () -> 0);
    assertThat(twoSeconds.of(1_000).pauseNanos()).isEqualTo(twoSeconds.pauseNanos());
    assertThat(twoSeconds.of(10_000).pauseNanos()).isEqualTo(10 * twoSeconds.pauseNanos());
    assertThat(twoSeconds.of(10_000).recheckPauseNanos()).isEqualTo(10 * twoSeconds.recheckPauseNanos());
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void the_same_seed_produces_the_same_delays(long seed) {
    ProbeSchedule one = new ProbeSchedule(INTERVAL, new SplittableRandom(seed));
    ProbeSchedule other = new ProbeSchedule(INTERVAL, new SplittableRandom(seed));
    for (int i = 0; i < 100; i++) {
      assertThat(one.pauseNanos()).isEqualTo(other.pauseNanos());
    }
  }
}
