package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Configurations, waits and queries for tests of members on real threads. */
public final class TestMembers {
  /** A lease long enough for an overloaded machine. Use it unless the test waits for one of the member's timers. */
  public static final MembershipConfig LONG_LEASE =
      MembershipConfig.builder().leaseDuration(Duration.ofSeconds(30)).build();

  /** A lease that survives a two-second stall. Use it if a test forces an expiry but must avoid accidental ones. */
  public static final MembershipConfig MEDIUM_LEASE =
      MembershipConfig.builder().leaseDuration(Duration.ofSeconds(3)).build();

  /** A short lease, for tests that tolerate a lease expiry at any moment. */
  public static final MembershipConfig SHORT_LEASE =
      TestCluster.DEFAULT_CONFIG.withLeaseDuration(Duration.ofMillis(400));

  private TestMembers() {}

  /** Returns a configuration for a test that none of the member's timers may help to pass. */
  public static MembershipConfig leaseOfMinutes(int minutes) {
    return MembershipConfig.builder().leaseDuration(Duration.ofMinutes(minutes)).build();
  }

  /** Returns a member builder with a long lease and the cluster's store. The cluster does not manage that member. */
  public static ClusterMember.Builder plainMember(TestCluster cluster, String id) {
    return plainMember(cluster, id, cluster.store());
  }

  public static ClusterMember.Builder plainMember(TestCluster cluster, String id, Store link) {
    return ClusterMember.builder(cluster.name(), NodeId.of(id), link).config(LONG_LEASE);
  }

  /** Joins the member, and returns it after the callbacks of the join have run. */
  public static ClusterMember join(ClusterMember member) throws Exception {
    member.join().get(1, MINUTES);
    return member;
  }

  public static void awaitActive(ClusterMember member, int viewSize) {
    await(member.node() + " is Active in a view of " + viewSize)
        .timeoutMessage(() -> member.health() + " " + member.view())
        .until(() -> member.state() == NodeState.ACTIVE && member.view().size() == viewSize
            && !member.leaseLeft().isZero());
  }

  static ClusterMember awaitPrimaryAmong(List<ClusterMember> members) {
    return await("a member is primary")
        .until(() -> members.stream().filter(ClusterMember::isPrimary).findFirst(), Optional::isPresent).orElseThrow();
  }

  public static void awaitComplaint(ClusterMember member, Complaint.Code code) {
    await(member.node() + " reports " + code).until(member::health, health -> health.complainsOf(code));
  }

  static void awaitHealthy(ClusterMember member) {
    await(member.node() + " is healthy").until(member::health, MemberHealth::isHealthy);
  }

  /** Waits until the node has sent {@code count} more heartbeats. */
  public static void awaitHeartbeats(TestCluster cluster, String id, int count) {
    LongSupplier counter = () -> read(cluster.store(), cluster.name(),
        registry -> registry.heartbeat(NodeId.of(id)).map(Heartbeat::counter).orElse(0L));
    long target = counter.getAsLong() + count;
    await(id + " has sent " + count + " heartbeats").until(() -> counter.getAsLong() >= target);
  }

  /** Returns the stored record of the member's node, or null if there is none. */
  public static NodeRecord nodeRecord(Store store, ClusterMember member) {
    return read(store, member.cluster(), registry -> registry.record(member.node()));
  }

  static List<Long> incarnations(Store store, List<ClusterMember> members) {
    return members.stream().map(member -> nodeRecord(store, member).incarnation()).toList();
  }

  static <T> T read(Store store, String cluster, Function<Registry, T> query) {
    try (Transaction transaction = store.begin()) {
      return query.apply(new Registry(transaction, new Keys(cluster)));
    }
  }

  /** Returns the names of the live threads of the member, and of other processes with its node id. */
  public static List<String> threadNames(ClusterMember member) {
    String prefix = "rollcall-" + member.cluster() + "-" + member.node();
    return Thread.getAllStackTraces().keySet().stream().filter(Thread::isAlive).map(Thread::getName)
        .filter(name -> name.equals(prefix) || name.startsWith(prefix + "-")).sorted().toList();
  }
}
