package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.runtime.actors.HostHealth.State;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the state machine that decides when a host is ejected (excluded from placement) for failed actor starts. */
class HostHealthTest {
  private static final long LEASE = 100;
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final ActorId C = ActorId.of("c");

  private final HostHealth health = new HostHealth(Duration.ofNanos(LEASE));
  private long now = Long.MAX_VALUE - LEASE;

  private State after(long nanos) {
    now += nanos;
    health.advance(now);
    return health.state();
  }

  private void fail(long tookNanos, ActorId... actors) {
    for (ActorId actor : actors) {
      health.queued(actor, now);
      health.failed(actor, tookNanos, now);
    }
  }

  private State observe(long epoch) {
    health.undecided().forEach(actor -> health.observed(actor, epoch, now));
    return after(0);
  }

  private State failHereAndRunElsewhere(ActorId... actors) {
    fail(0, actors);
    observe(2);
    return observe(2);
  }

  @Test
  void a_host_is_excluded_when_two_different_actors_fail_to_start_but_not_when_one_actor_fails_twice() {
    assertThat(failHereAndRunElsewhere(A, A)).isEqualTo(State.SUSPECT);
    assertThat(failHereAndRunElsewhere(B)).isEqualTo(State.EJECTED);
  }

  @Test
  void a_successful_actor_start_resets_the_failure_count_of_the_host() {
    failHereAndRunElsewhere(A);
    health.succeeded(C, now);

    assertThat(failHereAndRunElsewhere(B)).isEqualTo(State.SUSPECT);
  }

  @Test
  void slow_start_failures_do_not_count_against_a_host_if_the_actors_also_fail_on_their_next_host() {
    fail(LEASE / 2, A, B);
    observe(2);
    after(LEASE / 2);
    assertThat(observe(2)).isEqualTo(State.SUSPECT);
    after(4 * LEASE);

    assertThat(observe(0)).isEqualTo(State.UNPROVEN);
    assertThat(health.undecided()).isEmpty();
  }

  @Test
  void only_the_first_failure_of_an_actor_on_a_host_pauses_rebalancing_to_that_host() {
    fail(0, A);
    assertThat(health.availability()).isEqualTo(Availability.State.STARTING);
    health.succeeded(B, now);
    fail(0, A);

    assertThat(health.availability()).isEqualTo(Availability.State.OPEN);
  }

  @Test
  void each_failed_trial_doubles_the_exclusion_period_of_a_host_up_to_a_limit_of_32_leases() {
    failHereAndRunElsewhere(A, B);
    for (long leases : List.of(1, 2, 4, 8, 16, 32, 32)) {
      assertThat(after(leases * LEASE - 1)).isEqualTo(State.EJECTED);
      assertThat(after(1)).isEqualTo(State.TRIAL);
      health.queued(C, now);
      assertThat(health.availability()).as("during a trial").isEqualTo(Availability.State.FAILING);
      health.failed(C, 0, now);
    }
  }

  @Test
  void a_flaky_host_is_excluded_for_longer_each_time_until_several_successful_starts_reset_the_backoff() {
    failHereAndRunElsewhere(A, B);
    health.succeeded(C, now);
    failHereAndRunElsewhere(A, B);
    assertThat(health.advance(now)).isEqualTo(2 * LEASE);

    List.of(A, B, C).forEach(actor -> health.succeeded(actor, now));
    failHereAndRunElsewhere(A, B);
    assertThat(health.advance(now)).isEqualTo(LEASE);
  }

  @Test
  void a_host_is_excluded_if_two_actors_hang_on_startup_and_is_not_retried_until_they_time_out() {
    List.of(A, B).forEach(actor -> health.queued(actor, now));
    assertThat(after(LEASE - 1)).isEqualTo(State.UNPROVEN);
    assertThat(after(1)).isEqualTo(State.EJECTED);
    assertThat(after(LEASE)).isEqualTo(State.EJECTED);
    after(LEASE);

    List.of(A, B).forEach(actor -> health.failed(actor, LEASE, now));

    assertThat(after(2 * LEASE - 1)).isEqualTo(State.EJECTED);
    assertThat(after(1)).isEqualTo(State.TRIAL);
    after(3 * LEASE);
    assertThat(observe(0)).as("they have started nowhere else").isEqualTo(State.UNPROVEN);
  }

  @Test
  void hung_actor_starts_do_not_exclude_a_host_from_placement_if_a_later_start_has_succeeded() {
    List.of(A, B, C).forEach(actor -> health.queued(actor, now));
    health.succeeded(C, now);

    assertThat(after(10 * LEASE)).isEqualTo(State.HEALTHY);
  }

  @ParameterizedTest
  @CsvSource({"b, 99, EJECTED", "b, 1000, EJECTED", "c, 99, EJECTED", "c, 100, UNPROVEN"})
  void a_start_does_not_reset_the_failure_count_if_its_worker_dies_or_another_does_within_one_lease(
      String dies, long nanosLater, State expected) {
    failHereAndRunElsewhere(A);
    health.succeeded(B, now);
    after(nanosLater);
    health.died(ActorId.of(dies), now);
    observe(2);
    after(LEASE);

    assertThat(observe(2)).isEqualTo(expected);
  }

  private void dieHereAndRunElsewhere(ActorId... actors) {
    List.of(actors).forEach(actor -> health.died(actor, now));
    observe(2);
    after(LEASE);
    observe(2);
  }

  @Test
  void after_workers_have_died_the_trial_actor_must_live_as_long_as_the_ejection_lasted() {
    for (long leases : List.of(1, 2, 4)) {
      dieHereAndRunElsewhere(A, B);
      assertThat(after(leases * LEASE)).isEqualTo(State.TRIAL);
      health.succeeded(C, now);
      assertThat(after(leases * LEASE - 1)).isEqualTo(State.PROBATION);
      assertThat(health.availability()).isEqualTo(Availability.State.FAILING);
      assertThat(after(1)).isEqualTo(State.HEALTHY);
      List.of(A, B).forEach(actor -> health.succeeded(actor, now));
    }
  }

  /** Only the timers that the breaker asks for run, and no further actor is sent to the host. */
  @Test
  void every_state_ends_in_the_healthy_one_within_96_leases_of_the_last_fault() {
    Set<State> seen = EnumSet.noneOf(State.class);
    for (long seed = 1; seed <= 2_000; seed++) {
      HostHealth host = new HostHealth(Duration.ofNanos(LEASE));
      SplittableRandom random = new SplittableRandom(seed);
      host.failed(A, 0, now);
      for (int left = random.nextInt(60); left > 0; left--) {
        ActorId actor = List.of(A, B, C).get(random.nextInt(3));
        switch (random.nextInt(8)) {
          case 0 -> host.queued(actor, now);
          case 1 -> host.succeeded(actor, now);
          case 2 -> host.failed(actor, 0, now);
          case 3 -> host.died(actor, now);
          case 4, 5 -> host.undecided().forEach(each -> host.observed(each, 2, now));
          default -> now += random.nextLong(2 * LEASE);
        }
        host.advance(now);
      }
      seen.add(host.state());
      List.of(A, B, C).forEach(host::cancelled);
      long faultsEnd = now;
      for (long wait = host.advance(now); wait != Long.MAX_VALUE; wait = host.advance(now)) {
        now += Math.max(1, wait);
        assertThat(now - faultsEnd).as("seed %d", seed).isLessThanOrEqualTo(96 * LEASE);
      }
      assertThat(host.state()).as("seed %d", seed).isEqualTo(State.HEALTHY);
    }
    assertThat(seen).containsExactlyInAnyOrder(State.values());
  }
}
