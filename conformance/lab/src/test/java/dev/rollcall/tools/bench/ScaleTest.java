package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a member costs, in clusters of a few sizes; by counts, which are the same on any machine. */
class ScaleTest {
  private static final Duration CALM = Duration.ofMinutes(1);

  private static Scale.Result measured(int size) {
    return new Scale(CALM, 1, size, what -> {}).run();
  }

  @Test
  void when_a_cluster_is_larger_then_a_member_costs_the_same() {
    Scale.Result small = measured(10);
    Scale.Result large = measured(300);
    Scale.Flatness flatness = Scale.Flatness.of(List.of(large, small));
    assertThat(flatness.small().members()).isEqualTo(10);
    assertThat(flatness.large().members()).isEqualTo(300);
    assertThat(flatness.ratios()).hasSize(5)
        .allSatisfy((cost, ratio) -> assertThat(ratio).as(cost).isBetween(0.9, 1.2));
    assertThat(flatness.isFlat()).isTrue();
    double interval = Scale.SETTINGS.heartbeatInterval().toMillis() / 1000.0;
    assertThat(large.perMember(StoreTraffic.Counts::commits)).as("heartbeats, and nothing else")
        .isBetween(0.99 / interval, 1.01 / interval);
  }

  @Test
  void when_a_member_crashes_then_it_is_failed_in_time_and_the_others_read_only_this_change() {
    Scale.Result result = measured(100);
    double most = Scale.CONFIG.failureTimeout().plus(Scale.SETTINGS.pollInterval().multipliedBy(2)).toMillis();
    Scale.Crash crash = result.crash();
    assertThat(crash.detectionSeconds()).isBetween(
        Scale.CONFIG.leaseDuration().toSeconds() * 1.0, most / 1000);
    assertThat(crash.spreadingSeconds()).as("steps take no time").isZero();
    assertThat(crash.spreading().commits()).as("nobody has to write").isLessThanOrEqualTo(5);
    assertThat(keysForCrash(measured(300))).as("only the nodes near the dead one read all records")
        .isBetween(0.8 * keysForCrash(result), 1.2 * keysForCrash(result));
  }

  /** Returns how many keys a member read because of the crash, from it until all know. */
  private static double keysForCrash(Scale.Result result) {
    double anyway = result.perMember(StoreTraffic.Counts::keysRead) * result.crash().detectionSeconds();
    return (double) result.crash().all().keysRead() / result.members() - anyway;
  }

  @Test
  void when_a_seed_is_given_again_then_the_counts_are_the_same() {
    Scale.Result first = measured(7);
    Scale.Result again = measured(7);
    assertThat(again.calm()).isEqualTo(first.calm());
    assertThat(again.crash().spreading()).isEqualTo(first.crash().spreading());
    assertThat(again.crash().detectionSeconds()).isEqualTo(first.crash().detectionSeconds());
  }

  @Test
  void when_a_member_costs_more_in_a_larger_cluster_then_that_is_not_flat() {
    StoreTraffic.Counts counts = new StoreTraffic.Counts(100, 10, 0, 0, 1000, 5000, 10, 300);
    StoreTraffic.Counts square = new StoreTraffic.Counts(1000, 100, 0, 0, 100_000, 50_000, 100, 3000);
    Scale.Flatness flatness = Scale.Flatness.of(List.of(result(10, counts), result(100, square)));
    assertThat(flatness.isFlat()).isFalse();
    assertThat(flatness.ratios()).containsEntry("keys read", 10.0).containsEntry("transactions", 1.0);
  }

  @Test
  void when_members_watch_all_others_then_their_cluster_is_not_compared() {
    StoreTraffic.Counts counts = new StoreTraffic.Counts(100, 10, 0, 0, 1000, 5000, 10, 300);
    assertThatIllegalArgumentException().isThrownBy(
        () -> Scale.Flatness.of(List.of(result(5, counts), result(10, counts))))
        .withMessageContaining("6 members");
    assertThatIllegalArgumentException().isThrownBy(() -> new Scale(CALM, 1, 2, what -> {})).withMessageContaining("2");
    assertThatIllegalArgumentException().isThrownBy(() -> new Scale(Duration.ofSeconds(9), 1, 3, what -> {}))
        .withMessageContaining("9S");
  }

  private static Scale.Result result(int members, StoreTraffic.Counts calm) {
    return new Scale.Result(members, 1, calm, 60, new Scale.Crash(15, 0, 1, calm, calm), calm, 1000, 1000);
  }

  @Test
  void when_a_cluster_is_measured_then_progress_is_reported() {
    List<String> told = new ArrayList<>();
    new Scale(CALM, 1, 3, told::add).run();
    assertThat(told).contains("joining", "calm, 50 % of 60 s", "a member crashes", "memory");
  }
}
