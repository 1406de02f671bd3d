package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static dev.rollcall.runtime.TestMembers.read;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.Store;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests members whose transactions conflict, have unknown outcomes or find the store unavailable. */
@Tag("realtime")
class FaultyStoreTest {
  private static final double FAULT_PROBABILITY = 0.2;
  private static final int MEMBERS = 4;
  private static final int TURNS = 50;

  private final TestCluster cluster = new TestCluster(MEDIUM_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final HookedLink link = new HookedLink(cluster.store());
  private final AtomicBoolean calm = new AtomicBoolean();
  private final Keys keys = new Keys(cluster.name());

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private FaultScript script(SplittableRandom random) {
    return transaction -> calm.get() || random.nextDouble() >= FAULT_PROBABILITY ? Fault.NONE : fault(random);
  }

  private static Fault fault(SplittableRandom random) {
    return switch (random.nextInt(4)) {
      case 0 -> Fault.CONFLICT;
      case 1 -> Fault.UNKNOWN_COMMITTED;
      case 2 -> Fault.UNKNOWN_NOT_COMMITTED;
      default -> Fault.unavailableAt(random.nextInt(8));
    };
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void the_cluster_converges_after_joins_and_leaves_with_random_store_faults(long seed) throws Exception {
    String repeat = Seeds.announce("FaultyStoreTest", seed);
    SplittableRandom random = new SplittableRandom(seed);
    // The short lease keeps backoffs short. With the long timeout, a stalled member is not marked as failed.
    MembershipConfig config = SHORT_LEASE.withFailureTimeout(Duration.ofSeconds(20));
    List<ClusterMember> members = new ArrayList<>();
    for (int i = 1; i <= MEMBERS; i++) {
      Store faulty = new HookedLink(new ScriptedStore(cluster.store(), script(random.split())));
      members.add(checks.start(plainMember(cluster, "n" + i, faulty).config(config)));
    }
    members.forEach(ClusterMember::join);
    members.forEach(m -> awaitActive(m, MEMBERS));
    for (int turn = 0; turn < TURNS; turn++) {
      ClusterMember member = members.get(random.nextInt(MEMBERS));
      member.leave().get(1, MINUTES);
      assertThat(member.isPrimary()).as("%s after leaving; %s", member.node(), repeat).isFalse();
      member.join().get(1, MINUTES);
    }
    calm.set(true);
    members.forEach(m -> awaitActive(m, MEMBERS));
    await("all members agree on one primary and on the stored view; " + repeat).until(() -> {
      List<NodeId> primaries = members.stream().filter(ClusterMember::isPrimary).map(ClusterMember::node).toList();
      MembershipView stored = read(cluster.store(), cluster.name(), Registry::view);
      return primaries.size() == 1 && members.stream().allMatch(m -> m.view().equals(stored) && m.health().settled()
          && m.primary().filter(known -> primaries.contains(known.node())).isPresent());
    });
  }

  @Test
  void a_leaving_primary_holds_no_role_while_its_commit_is_unresolved() throws Exception {
    ClusterMember primary = join(checks.start(plainMember(cluster, "n1", link)));
    cluster.start("n2", checks);
    cluster.start("n3", checks);
    awaitActive(primary, 3);
    assertThat(primary.isPrimary()).isTrue();
    Unsettled unsettled = new Unsettled(primary, keys.node(primary.node()));
    CompletableFuture<Void> left = primary.leave();
    unsettled.assertClaimsNothing();
    assertThat(primary.health().leaseLeft()).as("its record may be gone").isZero();
    // The leave was committed, so another member becomes primary.
    cluster.awaitPrimary();
    assertThat(primary.health().settled()).isFalse();
    assertThat(left).isNotDone();
    unsettled.end();
    left.get(1, MINUTES);
  }

  @Test
  void a_resigning_primary_holds_no_role_while_its_commit_is_unresolved() throws Exception {
    SwitchedProbes links = new SwitchedProbes();
    ClusterMember primary = join(checks.start(plainMember(cluster, "n1", link).config(MEDIUM_LEASE).probes(links)));
    cluster.start("n2", checks);
    cluster.start("n3", checks);
    awaitActive(primary, 3);
    assertThat(primary.isPrimary()).isTrue();
    Unsettled unsettled = new Unsettled(primary, keys.primary());
    links.cutFrom("n2", "n3");
    unsettled.assertClaimsNothing();
    // The resignation was committed, so another member becomes primary.
    ClusterMember successor = cluster.awaitPrimary().member();
    unsettled.end();
    await("it knows that it resigned").until(() -> primary.health().settled()
        && primary.primary().filter(p -> p.node().equals(successor.node())).isPresent());
    assertThat(primary.isPrimary()).as("without a quorum").isFalse();
  }

  /** Drops the reply to the commit that writes a given key, and then cuts the member off from the store. */
  private final class Unsettled {
    private final ClusterMember member;
    private final CountDownLatch committing = new CountDownLatch(1);
    private final CountDownLatch go = new CountDownLatch(1);
    private volatile boolean written;

    Unsettled(ClusterMember member, Bytes key) {
      this.member = member;
      link.onCall(call -> onCall(call, key));
      link.tells(outcome -> written ? CommitOutcome.Unknown.INSTANCE : outcome);
    }

    private void onCall(HookedLink.Call call, Bytes key) {
      if (call.isWriteOf(key)) {
        written = true;
      } else if (written && call.name().equals("tryCommit")) {
        committing.countDown();
        Latches.await(go);
      } else if (written && call.name().equals(HookedLink.BEGIN)) {
        link.cut();
      }
    }

    void assertClaimsNothing() {
      Latches.await(committing);
      assertThat(member.isPrimary()).as("claims before its resignation is committed").isFalse();
      go.countDown();
      await("the step is unsettled").until(() -> !member.health().settled());
      assertThat(member.isPrimary()).as("claims while its resignation is unsettled").isFalse();
      assertThat(member.fence()).isEmpty();
    }

    void end() {
      link.onCall(call -> {});
      link.tells(outcome -> outcome);
      link.heal();
    }
  }
}
