package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.awaitPrimaryAmong;
import static dev.rollcall.runtime.TestMembers.incarnations;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.nodeRecord;
import static dev.rollcall.runtime.TestMembers.threadNames;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests members on real threads, on both the embedded store and FoundationDB. */
@FdbCluster.OrEmbedded
class MembersOnAnyStoreTest {
  private final FdbCluster.Place place;
  private final Map<ClusterMember, HookedLink> links = new HashMap<>();
  private Store store;
  private MemberChecks checks;

  MembersOnAnyStoreTest(FdbCluster.Place place) {
    this.place = place;
  }

  @BeforeEach
  void open() {
    checks = new MemberChecks();
    store = place.open();
  }

  @AfterEach
  void close() {
    try {
      checks.close();
    } finally {
      if (store != null) {
        store.close();
      }
    }
  }

  private ClusterMember joined(String id, MembershipConfig config) throws Exception {
    HookedLink link = new HookedLink(store);
    ClusterMember member = checks.start(ClusterMember.builder("test", NodeId.of(id), link).config(config));
    links.put(member, link);
    return join(member);
  }

  private List<ClusterMember> threeMembers(MembershipConfig config) throws Exception {
    List<ClusterMember> members = List.of(joined("n1", config), joined("n2", config), joined("n3", config));
    members.forEach(member -> awaitActive(member, 3));
    return members;
  }

  private static List<ClusterMember> others(List<ClusterMember> members, ClusterMember one) {
    return members.stream().filter(m -> m != one).toList();
  }

  @Test
  void members_are_notified_when_others_join_and_leave() throws Exception {
    List<ClusterMember> members = threeMembers(LONG_LEASE);
    checks.listener(members.get(0)).await("joined n3");
    ClusterMember primary = awaitPrimaryAmong(members);
    primary.leave().get(1, MINUTES);
    assertThat(primary.state()).isEqualTo(NodeState.LEFT);
    List<ClusterMember> rest = others(members, primary);
    awaitPrimaryAmong(rest);
    rest.forEach(m -> checks.listener(m).await("left " + primary.node()));
    assertThat(primary.join().get(1, MINUTES).size()).isEqualTo(3);
  }

  @Test
  @Tag("realtime")
  void a_crashed_primary_is_replaced_and_rejoins_after_a_restart() throws Exception {
    List<ClusterMember> members = threeMembers(MEDIUM_LEASE);
    ClusterMember primary = awaitPrimaryAmong(members);
    String id = primary.node().toString();
    long incarnation = nodeRecord(store, primary).incarnation();
    ((RunningMember) primary).halt();
    List<ClusterMember> rest = others(members, primary);
    awaitPrimaryAmong(rest);
    rest.forEach(m -> checks.listener(m).await("failed " + id));
    ClusterMember restarted = joined(id, MEDIUM_LEASE);
    awaitActive(restarted, 3);
    assertThat(nodeRecord(store, restarted).incarnation()).isGreaterThan(incarnation);
    await("the closed one's threads end").until(() -> threadNames(restarted).size() <= 3);
  }

  @Test
  @Tag("realtime")
  void a_primary_paused_beyond_the_failure_timeout_is_marked_as_failed_and_then_rejoins() throws Exception {
    List<ClusterMember> members = threeMembers(MEDIUM_LEASE);
    ClusterMember paused = awaitPrimaryAmong(members);
    String id = paused.node().toString();
    long incarnation = nodeRecord(store, paused).incarnation();
    checks.listener(paused).clear();
    links.get(paused).pause();
    awaitPrimaryAmong(others(members, paused));
    assertThat(paused.isPrimary()).isFalse();
    others(members, paused).forEach(other -> checks.listener(other).await("failed " + id));
    checks.listener(paused).await("primaryLost " + id);
    assertThat(checks.listener(paused).events()).containsSequence("leaseLost", "primaryLost " + id);
    links.get(paused).resume();
    checks.listener(paused).await("leaseRegained");
    assertThat(checks.listener(paused).events()).containsSubsequence("leaseLost", "failed " + id, "leaseRegained");
    members.forEach(m -> awaitActive(m, 3));
    assertThat(nodeRecord(store, paused).incarnation()).isGreaterThan(incarnation);
  }

  @Test
  @Tag("realtime")
  void a_paused_primary_that_resumes_before_the_failure_timeout_loses_its_role_but_stays_a_member() throws Exception {
    List<ClusterMember> members = threeMembers(MEDIUM_LEASE.withFailureTimeout(Duration.ofMinutes(5)));
    ClusterMember paused = awaitPrimaryAmong(members);
    String id = paused.node().toString();
    List<Long> incarnations = incarnations(store, members);
    links.get(paused).pause();
    ClusterMember next = awaitPrimaryAmong(others(members, paused));
    checks.listener(paused).await("primaryLost " + id);
    links.get(paused).resume();
    checks.listener(paused).await("primaryElected " + next.node());
    assertThat(checks.listener(paused).events()).filteredOn(event -> event.startsWith("primary"))
        .endsWith("primaryElected " + id, "primaryLost " + id, "primaryElected " + next.node())
        .containsOnlyOnce("primaryLost " + id);
    assertThat(incarnations(store, members)).isEqualTo(incarnations);
    assertThat(paused.isPrimary()).isFalse();
  }

  @Test
  void a_primary_that_resigns_is_replaced_and_stays_a_member() throws Exception {
    List<ClusterMember> members = threeMembers(LONG_LEASE);
    ClusterMember former = awaitPrimaryAmong(members);
    former.resign().get(1, MINUTES);
    assertThat(former.isPrimary()).isFalse();
    assertThat(checks.listener(former).events()).contains("primaryLost " + former.node());
    awaitPrimaryAmong(others(members, former));
    assertThat(former.state()).isEqualTo(NodeState.ACTIVE);
  }
}
