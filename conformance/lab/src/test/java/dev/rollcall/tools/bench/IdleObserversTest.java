package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class IdleObserversTest {
  @Test
  @Tag("slow")
  void an_idle_observer_causes_less_store_traffic_than_an_idle_member() {
    Scale.Result members = new Scale(Duration.ofMinutes(1), 1, 100, what -> {}).run();
    IdleObservers.Result observers = IdleObservers.measure(1_000, Duration.ofMinutes(1), 1);
    assertThat(observers.calm().commits()).isZero();
    assertThat(observers.transactions()).isLessThan(members.perMember(StoreTraffic.Counts::transactions) / 3);
    assertThat(observers.keysRead()).isLessThan(members.perMember(StoreTraffic.Counts::keysRead) / 5);
  }
}
