package dev.rollcall.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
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
}
