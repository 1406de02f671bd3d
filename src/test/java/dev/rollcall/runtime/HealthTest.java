package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitComplaint;
import static dev.rollcall.runtime.TestMembers.awaitHealthy;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.testkit.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each health issue is reported with its code, and is cleared when its cause ends. */
@Tag("realtime")
class HealthTest {
  private final TestCluster cluster = new TestCluster(SHORT_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final HookedLink link = new HookedLink(cluster.store());

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private ClusterMember joined() throws Exception {
    ClusterMember n1 = join(checks.start(plainMember(cluster, "n1", link).config(SHORT_LEASE)));
    awaitHealthy(n1);
    return n1;
  }

  @Test
  void a_store_outage_and_the_expired_lease_are_reported_until_the_store_is_back() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks).member();
    awaitHealthy(n1);
    cluster.node("n1").cutOff();
    awaitComplaint(n1, Code.STORE_UNREACHABLE);
    awaitComplaint(n1, Code.LEASE_OVER);
    assertThat(n1.health().isHealthy()).isFalse();
    cluster.node("n1").heal();
    awaitHealthy(n1);
  }

  @Test
  void health_reports_a_failed_protocol_step_if_the_store_has_been_closed() throws Exception {
    ClusterMember n1 = joined();
    link.onCall(call -> {
      throw new IllegalStateException("the store is closed");
    });
    awaitComplaint(n1, Code.STEP_FAILED);
    awaitComplaint(n1, Code.LEASE_OVER);
    assertThat(n1.health().storeReachable()).isFalse();
    assertThat(n1.health().complaints())
        .anySatisfy(complaint -> assertThat(complaint.text()).contains("IllegalStateException: the store is closed"));
    assertThat(n1.isPrimary()).isFalse();
    link.onCall(call -> {});
    awaitHealthy(n1);
    await("it is primary again").until(() -> n1.isPrimary());
  }

  @Test
  void an_unknown_commit_outcome_is_reported_until_it_is_resolved() throws Exception {
    ClusterMember n1 = joined();
    link.tells(outcome -> {
      link.cut();
      return CommitOutcome.Unknown.INSTANCE;
    });
    awaitComplaint(n1, Code.STEP_UNSETTLED);
    link.tells(outcome -> outcome);
    link.heal();
    awaitHealthy(n1);
  }

  @Test
  void a_slow_store_is_reported_until_it_recovers() throws Exception {
    ClusterMember n1 = joined();
    link.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        await().pollDelay(MemberSettings.of(SHORT_LEASE).heartbeatInterval()).until(() -> true);
      }
    });
    awaitComplaint(n1, Code.STORE_SLOW);
    link.onCall(call -> {});
    awaitHealthy(n1);
  }

  @Test
  void failing_probes_are_reported_until_they_recover() throws Exception {
    SwitchedProbes probes = new SwitchedProbes();
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.config(LONG_LEASE).probes(probes))).member();
    awaitHealthy(n1);
    probes.complain("no host can be looked up");
    assertThat(n1.health().complaints())
        .contains(new Complaint(Code.PROBES_FAILING, "no host can be looked up"));
    probes.complain();
    awaitHealthy(n1);
  }
}
