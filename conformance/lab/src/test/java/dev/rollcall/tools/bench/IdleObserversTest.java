package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleObserversTest {
  @Test
  void when_nothing_happens_then_a_thousand_observers_cost_the_store_less_than_as_many_members() {
    Scale.Result members = new Scale(Duration.ofMinutes(1), 1, 100, what -> {}).run();
    IdleObservers.Result observers = IdleObservers.measure(1_000, Duration.ofMinutes(1), 1);
    assertThat(observers.calm().commits()).isZero();
    assertThat(observers.transactions()).isLessThan(members.perMember(StoreTraffic.Counts::transactions) / 3);
    assertThat(observers.keysRead()).isLessThan(members.perMember(StoreTraffic.Counts::keysRead) / 5);
  }
}
