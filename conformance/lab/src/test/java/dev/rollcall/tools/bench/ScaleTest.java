package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the cost per member at several cluster sizes, using operation counts, which are machine-independent. */
@Tag("slow")
class ScaleTest {
  private static final Duration IDLE = Duration.ofMinutes(1);

  private static Scale.Result measured(int size) {
    return new Scale(IDLE, 1, size, what -> {}).run();
  }

  @Test
  void the_idle_cost_per_member_does_not_grow_with_cluster_size() {
    Scale.Result small = measured(10);
    Scale.Result large = measured(300);
    Scale.Flatness flatness = Scale.Flatness.of(List.of(large, small));
    assertThat(flatness.small().members()).isEqualTo(10);
    assertThat(flatness.large().members()).isEqualTo(300);
    assertThat(flatness.ratios()).hasSize(5)
        .allSatisfy((cost, ratio) -> assertThat(ratio).as(cost).isBetween(0.9, 1.2));
    assertThat(flatness.isFlat()).isTrue();
    assertThat(large.bytesPerMember()).as("the heap that ending a member frees").isGreaterThan(1024);
    double interval = Scale.SETTINGS.heartbeatInterval().toMillis() / 1000.0;
    assertThat(large.perMember(StoreTraffic.Counts::commits)).as("heartbeats, and nothing else")
        .isBetween(0.99 / interval, 1.01 / interval);
  }

  @Test
  void a_crash_is_detected_in_time_at_a_constant_read_cost_per_member() {
    Scale.Result result = measured(100);
    double max = Scale.CONFIG.failureTimeout().plus(Scale.SETTINGS.pollInterval().multipliedBy(2)).toMillis();
    Scale.Crash crash = result.crash();
    assertThat(crash.detectionSeconds()).isBetween(
        Scale.CONFIG.leaseDuration().toSeconds() * 1.0, max / 1000);
    assertThat(crash.spreadingSeconds()).as("steps take no time").isZero();
    assertThat(crash.spreading().commits()).as("nobody has to write").isLessThanOrEqualTo(5);
    assertThat(keysForCrash(measured(300))).as("only the nodes near the dead one read all records")
        .isBetween(0.8 * keysForCrash(result), 1.2 * keysForCrash(result));
  }

  /** Returns how many extra keys each member reads because of a crash, until all members have the new view. */
  private static double keysForCrash(Scale.Result result) {
    double idleReads = result.perMember(StoreTraffic.Counts::keysRead) * result.crash().detectionSeconds();
    return (double) result.crash().all().keysRead() / result.members() - idleReads;
  }

  @Test
  void the_same_seed_gives_the_same_traffic_counts() {
    Scale.Result first = measured(7);
    Scale.Result again = measured(7);
    assertThat(again.calm()).isEqualTo(first.calm());
    assertThat(again.crash().spreading()).isEqualTo(first.crash().spreading());
    assertThat(again.crash().detectionSeconds()).isEqualTo(first.crash().detectionSeconds());
  }

  @Test
  void a_cost_per_member_that_grows_with_cluster_size_fails_the_check() {
    StoreTraffic.Counts counts = new StoreTraffic.Counts(100, 10, 0, 0, 1000, 5000, 10, 300);
    StoreTraffic.Counts square = new StoreTraffic.Counts(1000, 100, 0, 0, 100_000, 50_000, 100, 3000);
    Scale.Flatness flatness = Scale.Flatness.of(List.of(result(10, counts), result(100, square)));
    assertThat(flatness.isFlat()).isFalse();
    assertThat(flatness.ratios()).containsEntry("keys read", 10.0).containsEntry("transactions", 1.0);
  }

  @Test
  void too_small_a_cluster_or_too_short_an_idle_period_is_rejected() {
    StoreTraffic.Counts counts = new StoreTraffic.Counts(100, 10, 0, 0, 1000, 5000, 10, 300);
    assertThatIllegalArgumentException().isThrownBy(
        () -> Scale.Flatness.of(List.of(result(5, counts), result(10, counts))))
        .withMessageContaining("6 members");
    assertThatIllegalArgumentException().isThrownBy(() -> new Scale(IDLE, 1, 2, what -> {})).withMessageContaining("2");
    assertThatIllegalArgumentException().isThrownBy(() -> new Scale(Duration.ofSeconds(9), 1, 3, what -> {}))
        .withMessageContaining("not 9 s");
  }

  private static Scale.Result result(int members, StoreTraffic.Counts calm) {
    return new Scale.Result(members, 1, calm, 60, new Scale.Crash(15, 0, 1, calm, calm), calm, 1000, 1000);
  }

  @Test
  void the_benchmark_reports_its_phases_as_progress() {
    List<String> progress = new ArrayList<>();
    new Scale(IDLE, 1, 3, progress::add).run();
    assertThat(progress).contains("joining", "idle, 50 % of 60 s", "a member crashes", "memory");
  }
}
