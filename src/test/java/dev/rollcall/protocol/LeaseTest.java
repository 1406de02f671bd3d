package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

class LeaseTest {
  private static final Duration TEN = Duration.ofSeconds(10);
  private static final ClockReading BEGIN = at(100, 5_000);

  private static ClockReading at(long nanos, long wallMillis) {
    return new ClockReading(nanos, wallMillis);
  }

  /** Returns a reading with both clocks advanced by {@code elapsed}, plus {@code aheadMillis} on the wall clock. */
  private static ClockReading later(Duration elapsed, long aheadMillis) {
    return at(BEGIN.nanos() + elapsed.toNanos(), BEGIN.wallMillis() + elapsed.toMillis() + aheadMillis);
  }

  @Test
  void a_lease_is_valid_from_its_start_until_just_before_its_end() {
    Lease lease = Lease.from(BEGIN, TEN);
    assertThat(lease.isLive(BEGIN)).isTrue();
    assertThat(lease.isLive(later(TEN.minusNanos(1), 0))).isTrue();
    assertThat(lease.isLive(later(TEN, 0))).isFalse();
    assertThat(lease.leftNanos(later(Duration.ofSeconds(4), 0))).isEqualTo(Duration.ofSeconds(6).toNanos());
    assertThat(lease.leftNanos(later(TEN, 0))).isZero();
  }

  @Test
  void a_lease_that_was_never_granted_is_invalid_even_when_the_clock_reads_zero() {
    assertThat(Lease.NONE.isLive(at(0, 0))).isFalse();
    assertThat(Lease.NONE.isLive(at(-1, 0))).isFalse();
    assertThat(new Lease(false, at(0, 0), TEN).isLive(at(5, 0))).isFalse();
  }

  @Test
  void a_wall_clock_that_runs_ahead_shortens_the_lease() {
    Lease lease = Lease.from(BEGIN, TEN);
    Duration four = Duration.ofSeconds(4);
    assertThat(lease.isLive(later(four, 5_999))).isTrue();
    assertThat(lease.leftNanos(later(four, 5_999))).isEqualTo(Duration.ofMillis(1).toNanos());
    assertThat(lease.isLive(later(four, 6_000))).isFalse();
    assertThat(lease.leftNanos(later(four, 6_000))).isZero();
    assertThat(lease.leftNanos(later(four, 1))).as("no difference is tolerated")
        .isEqualTo(Duration.ofMillis(5_999).toNanos());
  }

  @Test
  void a_lease_expires_even_if_the_monotonic_clock_stops() {
    Lease lease = Lease.from(BEGIN, TEN);
    assertThat(lease.isLive(later(Duration.ZERO, 9_999))).isTrue();
    assertThat(lease.isLive(later(Duration.ZERO, 10_000))).isFalse();
  }

  @Property
  void a_lease_expires_as_soon_as_either_clock_passes_its_end(
      @ForAll @LongRange(min = 0, max = 20_000) long monotonicMillis,
      @ForAll @LongRange(min = -100_000, max = 100_000) long wallMillis) {
    ClockReading now =
        at(BEGIN.nanos() + Duration.ofMillis(monotonicMillis).toNanos(), BEGIN.wallMillis() + wallMillis);
    Lease lease = Lease.from(BEGIN, TEN);
    assertThat(lease.isLive(now)).isEqualTo(monotonicMillis < 10_000 && wallMillis < 10_000);
    assertThat(lease.leftNanos(now) > 0).isEqualTo(lease.isLive(now));
  }

  @Property
  void setting_the_wall_clock_back_does_not_extend_a_lease(
      @ForAll @LongRange(min = 0, max = 100_000) long backMillis) {
    Lease lease = Lease.from(BEGIN, TEN);
    assertThat(lease.leftNanos(later(TEN.minusNanos(1), -backMillis))).isEqualTo(1);
    assertThat(lease.isLive(later(TEN, -backMillis))).isFalse();
  }

  @Property
  void lease_expiry_is_independent_of_clock_origin_and_overflow(
      @ForAll long since, @ForAll @LongRange(min = 0, max = 20) long elapsed) {
    assertThat(Lease.from(at(since, 0), Duration.ofNanos(10)).isLive(at(since + elapsed, 0))).isEqualTo(elapsed < 10);
  }
}
