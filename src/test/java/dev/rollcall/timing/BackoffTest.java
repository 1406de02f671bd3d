package dev.rollcall.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private static final Duration FIRST = Duration.ofMillis(10);
  private static final Duration LONGEST = Duration.ofMillis(75);

  private final Backoff backoff = new Backoff(FIRST, LONGEST, () -> 0.5);

  @Test
  void the_backoff_delay_doubles_up_to_the_maximum() {
    assertThat(backoff.next()).isEqualTo(FIRST.dividedBy(2));
    assertThat(backoff.next()).isEqualTo(FIRST);
    for (int i = 0; i < 2_000; i++) {
      backoff.next();
    }
    assertThat(backoff.next()).isEqualTo(LONGEST.dividedBy(2));
  }

  @Test
  void resetting_a_backoff_restores_its_initial_delay() {
    for (int i = 0; i < 5; i++) {
      backoff.next();
    }
    backoff.reset();
    assertThat(backoff.next()).isEqualTo(FIRST.dividedBy(2));
  }

  @Property(tries = 100)
  void no_backoff_delay_exceeds_the_maximum(@ForAll @DoubleRange(min = 0, max = 0.99) double random) {
    Backoff any = new Backoff(LONGEST.multipliedBy(2), LONGEST, () -> random);
    assertThat(any.next()).isBetween(Duration.ZERO, LONGEST);
  }

  @Test
  void a_delay_without_jitter_doubles_up_to_the_maximum_and_never_overflows() {
    assertThat(IntStream.range(0, 5).mapToObj(times -> Backoff.doubled(FIRST, times, LONGEST).toMillis()))
        .containsExactly(10L, 20L, 40L, 75L, 75L);
    Duration forever = Duration.ofSeconds(Long.MAX_VALUE);
    assertThat(Backoff.doubled(FIRST, Integer.MAX_VALUE, forever)).isEqualTo(forever);
  }

  @Test
  void a_negative_number_of_doublings_is_rejected() {
    assertThatThrownBy(() -> Backoff.doubled(FIRST, -1, LONGEST)).hasMessage("times is -1, but must not be negative");
  }
}
