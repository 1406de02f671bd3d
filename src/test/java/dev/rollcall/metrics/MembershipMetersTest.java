package dev.rollcall.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.memory.MemoryStore;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.RequiredSearch;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the meters that a running member publishes in a Micrometer registry. */
class MembershipMetersTest {
  private static final NodeId N1 = NodeId.of("n1");
  /** A lease that is long enough to survive a stall of the test machine. */
  private static final MembershipConfig LONG_LEASE = TestMembers.leaseOfMinutes(1);

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final MembershipMeters meters = new MembershipMeters();
  private final MemoryStore store = new MemoryStore();
  private ClusterMember member;

  @AfterEach
  void close() {
    if (member != null) {
      member.close();
    }
    store.close();
  }

  private ClusterMember.Builder builder() {
    return ClusterMember.builder("orders", N1, store).config(LONG_LEASE);
  }

  private ClusterMember start() {
    member = builder().metrics(meters).start();
    return member;
  }

  private void join() throws Exception {
    member.join().get(1, TimeUnit.MINUTES);
  }

  private RequiredSearch find(String name) {
    return registry.get(name).tags("cluster", "orders", "node", "n1");
  }

  private double gauge(String name, String... tags) {
    return find(name).tags(tags).gauge().value();
  }

  @Test
  void the_meters_record_the_join_if_they_are_bound_before_the_member_starts() throws Exception {
    meters.bindTo(registry);
    start();
    join();
    assertThat(find("rollcall.steps").tags("action", "NodeJoin", "result", "performed").timer().count()).isEqualTo(1);
    assertThat(find("rollcall.events").tags("event", "joined").counter().count()).isEqualTo(1);
    assertThat(gauge("rollcall.member.primary")).isEqualTo(1);
  }

  @Test
  void the_gauges_show_the_current_state_if_they_are_bound_after_the_join() throws Exception {
    start();
    assertThat(registry.getMeters()).isEmpty();
    join();
    meters.bindTo(registry);
    assertThat(gauge("rollcall.member.state", "state", "active")).isEqualTo(1);
    assertThat(gauge("rollcall.member.state", "state", "left")).isZero();
    assertThat(gauge("rollcall.member.primary")).isEqualTo(1);
    await("the member is healthy").until(() -> gauge("rollcall.member.healthy") == 1);
    assertThat(gauge("rollcall.member.complaint", "code", "lease_over")).isZero();
    assertThat(gauge("rollcall.member.settled")).isEqualTo(1);
    assertThat(gauge("rollcall.store.reachable")).isEqualTo(1);
    assertThat(gauge("rollcall.view.number")).isEqualTo(1);
    assertThat(gauge("rollcall.view.members")).isEqualTo(1);
    assertThat(find("rollcall.lease.left").timeGauge().value(TimeUnit.SECONDS))
        .isGreaterThan(0).isLessThanOrEqualTo((double) member.config().leaseDuration().toSeconds());
  }

  @Test
  void membership_gauges_are_zero_before_the_join() {
    meters.bindTo(registry);
    start();
    assertThat(gauge("rollcall.member.state", "state", "left")).isEqualTo(1);
    assertThat(gauge("rollcall.member.state", "state", "active")).isZero();
    assertThat(gauge("rollcall.member.primary")).isZero();
    assertThat(gauge("rollcall.member.healthy")).isZero();
    assertThat(gauge("rollcall.view.number")).isZero();
    assertThat(gauge("rollcall.view.members")).isZero();
    assertThat(find("rollcall.lease.left").timeGauge().value(TimeUnit.SECONDS)).isZero();
  }

  @Test
  void each_health_issue_has_its_own_gauge() throws Exception {
    meters.bindTo(registry);
    start();
    for (Complaint.Code code : Complaint.Code.values()) {
      assertThat(gauge("rollcall.member.complaint", "code", code.name().toLowerCase(Locale.ROOT))).isZero();
    }
    try (ClusterMember other = builder().start()) {
      other.join().get(1, TimeUnit.MINUTES);
      member.join();
      await("the join waits").until(() -> gauge("rollcall.member.complaint", "code", "join_waiting") == 1);
      assertThat(gauge("rollcall.member.complaint", "code", "paused")).isZero();
    }
  }

  @Test
  void refused_steps_are_timed_and_tagged_with_their_reason() {
    meters.bindTo(registry);
    start();
    meters.step("ElectPrimary", "no_quorum", Duration.ofMillis(7));
    meters.step("ElectPrimary", "no_quorum", Duration.ofMillis(5));
    assertThat(find("rollcall.steps").tags("action", "ElectPrimary", "result", "no_quorum").timer()
        .totalTime(TimeUnit.MILLISECONDS)).isEqualTo(12);
  }

  @Test
  void the_metrics_record_each_process_pause_with_its_duration() {
    meters.bindTo(registry);
    start();
    meters.paused(Duration.ofSeconds(3));
    assertThat(find("rollcall.pauses").timer().count()).isEqualTo(1);
    assertThat(find("rollcall.pauses").timer().max(TimeUnit.SECONDS)).isEqualTo(3);
  }

  @Test
  void binding_the_meters_twice_to_one_registry_does_not_double_count_steps() throws Exception {
    meters.bindTo(registry);
    meters.bindTo(registry);
    start();
    join();
    assertThat(find("rollcall.steps").tags("action", "NodeJoin", "result", "performed").timer().count()).isEqualTo(1);
  }

  @Test
  void closing_a_member_removes_its_gauges_from_the_meter_registry_but_keeps_the_recorded_counts() throws Exception {
    meters.bindTo(registry);
    start();
    join();
    member.close();
    assertThat(registry.find("rollcall.member.state").gauge()).isNull();
    assertThat(registry.getMeters()).isNotEmpty().noneMatch(meter -> meter.getId().getType() == Meter.Type.GAUGE);
    assertThat(find("rollcall.steps").tags("action", "NodeJoin", "result", "performed").timer().count()).isEqualTo(1);
  }

  @Test
  void a_reused_metrics_binder_reports_the_new_member_instead_of_the_closed_one() throws Exception {
    meters.bindTo(registry);
    ClusterMember first = start();
    join();
    first.close();
    start();
    first.close();
    assertThat(gauge("rollcall.member.state", "state", "active")).isZero();
    assertThat(gauge("rollcall.member.state", "state", "left")).isEqualTo(1);
  }

  @Test
  void if_several_running_members_have_the_same_node_id_the_gauges_report_the_newest_one() throws Exception {
    meters.bindTo(registry);
    ClusterMember first = start();
    join();
    for (boolean oldEndsFirst : new boolean[] {false, true}) {
      MembershipMeters others = new MembershipMeters();
      others.bindTo(registry);
      ClusterMember next = builder().metrics(others).start();
      assertThat(gauge("rollcall.member.state", "state", "left")).as("the new one has not joined").isEqualTo(1);
      (oldEndsFirst ? first : next).close();
      assertThat(gauge("rollcall.member.state", "state", "left")).isEqualTo(oldEndsFirst ? 1 : 0);
      assertThat(gauge("rollcall.member.state", "state", "active")).isEqualTo(oldEndsFirst ? 0 : 1);
      next.close();
    }
    assertThat(registry.find("rollcall.member.state").gauge()).isNull();
  }

  @Test
  void two_running_members_cannot_share_the_same_meters() {
    start();
    assertThatThrownBy(() -> ClusterMember.builder("orders", NodeId.of("n2"), store).metrics(meters).start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("these meters belong to n1 in orders; give n2 in orders its own MembershipMeters");
  }
}
