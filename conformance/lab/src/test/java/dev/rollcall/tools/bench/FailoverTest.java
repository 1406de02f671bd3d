package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverTest {
  private static Failover.Options options(int nodes, int votes, int rounds, long seed) {
    return options(Duration.ofMillis(1_500), nodes, votes, rounds, seed);
  }

  private static Failover.Options options(Duration failureTimeout, int nodes, int votes, int rounds, long seed) {
    MembershipConfig config = new MembershipConfig(
        Duration.ofSeconds(1), failureTimeout, 0.01, Duration.ofSeconds(1), votes, 4);
    return new Failover.Options(config, MemberSettings.of(config), nodes, rounds, seed);
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 100", "5, 1, 100", "5, 3, 100", "40, 2, 20"})
  @Tag("slow")
  void no_failover_exceeds_the_bound_in_virtual_time(int nodes, int votes, int count) {
    Failover.Options options = options(nodes, votes, count, 1);
    List<Integer> rounds = new ArrayList<>();
    MeasuredTimes result = Failover.virtual(options).run(rounds::add);
    assertThat(rounds).hasSize(count);
    assertThat(result.sorted()).hasSize(count).isSorted();
    assertThat(result.max()).isLessThanOrEqualTo(options.bound().plus(Failover.TICK));
    // A new primary must wait for the old primary's lease to expire, and that lease was renewed at most one heartbeat
    // interval before the crash.
    assertThat(result.sorted().get(0)).isGreaterThan(
        options.config().leaseDuration().minus(options.settings().heartbeatInterval()));
  }

  @Test
  @Tag("nightly")
  void failover_time_nearly_reaches_its_upper_bound_if_the_failure_timeout_expires_just_after_a_poll() {
    Failover.Options options = options(Duration.ofMillis(1_510), 5, 3, 500, 1);
    Duration most = Failover.virtual(options).run(round -> {}).max();
    Duration slots = options.settings().electionSlot().multipliedBy(4);
    assertThat(most).isBetween(options.bound().minus(slots.multipliedBy(3)), options.bound());
  }

  @Test
  @Tag("slow")
  void the_same_seed_gives_the_same_failover_times() {
    MeasuredTimes first = Failover.virtual(options(5, 1, 20, 7)).run(round -> {});
    assertThat(Failover.virtual(options(5, 1, 20, 7)).run(round -> {})).isEqualTo(first);
    assertThat(Failover.virtual(options(5, 1, 20, 8)).run(round -> {})).isNotEqualTo(first);
  }

  @Test
  @Tag("realtime")
  void a_primary_killed_in_real_time_is_replaced_after_its_lease_expires() {
    try (MemoryStore store = new MemoryStore()) {
      Failover.Options options = options(3, 1, 2, 1);
      MeasuredTimes result = Failover.real(store, options).run(round -> {});
      assertThat(result.sorted()).hasSize(2).allMatch(took -> took
          .compareTo(options.config().leaseDuration().minus(options.settings().heartbeatInterval())) > 0);
    }
  }

  @Test
  @Tag("realtime")
  void the_benchmark_times_out_if_members_never_become_healthy() {
    Duration lease = Duration.ofMillis(10);
    MembershipConfig config = new MembershipConfig(lease, Duration.ofMillis(15), 0.01, lease, 1, 4);
    try (Store lost = new ScriptedStore(new MemoryStore(), FaultScript.always(Fault.UNAVAILABLE))) {
      Failover.Options options = new Failover.Options(config, MemberSettings.of(config), 3, 1, 1);
      assertThatThrownBy(() -> Failover.real(lost, options).run(round -> {}))
          .isInstanceOf(Failover.NotInTimeException.class).hasMessageContainingAll("all members are healthy",
              "60 failure timeouts",
              "this machine may be too slow");
    }
  }

  @Test
  void percentiles_are_measured_values_without_interpolation() {
    MeasuredTimes result =
        new MeasuredTimes(List.of(Duration.ofMillis(3), Duration.ofMillis(1), Duration.ofMillis(2)));
    assertThat(result.percentile(0.5)).isEqualTo(Duration.ofMillis(2));
    assertThat(result.percentile(0.01)).isEqualTo(Duration.ofMillis(1));
    assertThat(result.max()).isEqualTo(Duration.ofMillis(3));
    assertThat(result.countAbove(Duration.ofMillis(1))).isEqualTo(2);
    assertThatIllegalArgumentException().isThrownBy(() -> new MeasuredTimes(List.of()))
        .withMessageContaining("no time was measured");
  }
}
