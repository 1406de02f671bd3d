package dev.rollcall.runtime.membership;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.nodeRecord;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.testkit.StoreLink;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a member's health reports why its join is waiting. */
class JoinWaitTest {
  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final StoreLink link = new StoreLink(cluster.store());

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private static String waitingFor(ClusterMember member) {
    return member.health().waitingFor().orElse("nothing");
  }

  private static void awaitWaitingFor(ClusterMember member, String start) {
    await("it waits for " + start).until(() -> waitingFor(member), reason -> reason.startsWith(start));
  }

  private static void awaitMember(ClusterMember member, CompletableFuture<MembershipView> joined) throws Exception {
    joined.get(1, MINUTES);
    assertThat(member.state()).isEqualTo(NodeState.ACTIVE);
    await("it waits for nothing").until(() -> waitingFor(member), "nothing"::equals);
  }

  @Test
  @Tag("realtime")
  void a_join_waits_while_the_store_is_unavailable() throws Exception {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1", link).config(SHORT_LEASE));
    assertThat(waitingFor(n1)).isEqualTo("nothing");
    link.cutOff();
    var joined = n1.join();
    awaitWaitingFor(n1, "the store, which is unavailable");
    assertThat(n1.health().storeReachable()).isFalse();
    link.heal();
    awaitMember(n1, joined);
  }

  @Test
  @Tag("realtime")
  void a_blocked_join_reports_the_process_that_holds_its_node_id_and_the_earliest_takeover_time() throws Exception {
    cluster.start(1, checks);
    TestNode first = cluster.start("n2", checks.with(builder -> builder.config(MEDIUM_LEASE).address("n2:7000")));
    long incarnation = nodeRecord(cluster.store(), first.member()).incarnation();
    ClusterMember second = checks.start(plainMember(cluster, "n2").config(MEDIUM_LEASE));
    var joined = second.join();
    awaitWaitingFor(second, "another process of n2 lives: incarnation " + incarnation
        + ", Active, address n2:7000; its latest heartbeat was seen at ");
    assertThat(waitingFor(second))
        .containsPattern(
            "; without another heartbeat, its record is taken over at \\d{4}-[-:.TZ\\d]+ at the earliest$");
    assertThat(second.health().complaints()).extracting(Complaint::code).contains(Code.JOIN_WAITING);
    first.hang();
    awaitMember(second, joined);
    first.heal();
  }

  @Test
  @Tag("realtime")
  void a_join_blocked_by_another_process_also_reports_a_store_outage() throws Exception {
    cluster.start(1, checks);
    ClusterMember second = checks.start(plainMember(cluster, "n1", link).config(SHORT_LEASE));
    var joined = second.join();
    awaitWaitingFor(second, "another process");
    link.cutOff();
    awaitWaitingFor(second, "the store");
    assertThat(second.health().storeReachable()).isFalse();
    link.heal();
    awaitWaitingFor(second, "another process");
    await("the store is reachable").until(() -> second.health().storeReachable());
    assertThat(joined).isNotDone();
  }

  @Test
  @Tag("realtime")
  void a_join_without_a_quorum_reports_the_unreachable_nodes() throws Exception {
    cluster.start(2, checks);
    SwitchedProbes links = new SwitchedProbes();
    links.cutFrom("n1", "n2");
    ClusterMember n3 = checks.start(plainMember(cluster, "n3").config(MEDIUM_LEASE).probes(links));
    var joined = n3.join();
    awaitWaitingFor(n3, "a quorum: it reaches 1 of 3 living nodes, itself included, and needs 2; no answer from n1 n2");
    assertThat(joined).isNotDone();
    links.cutFrom("n1");
    awaitMember(n3, joined);
  }

  @Test
  void an_abandoned_join_is_no_longer_reported_as_waiting() throws Exception {
    cluster.start(1, checks);
    ClusterMember second = checks.start(plainMember(cluster, "n1"));
    second.join();
    awaitWaitingFor(second, "another process");
    second.leave().get(1, MINUTES);
    await("it waits for nothing").until(() -> waitingFor(second).equals("nothing"));
  }
}
