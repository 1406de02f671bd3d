package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.awaitPrimaryAmong;
import static dev.rollcall.runtime.TestMembers.incarnations;
import static dev.rollcall.runtime.TestMembers.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests members on real threads in a store outage that outlasts the failure timeout. No member may stay primary during
 * the outage, or be marked as failed after it, even if it reconnects later than the others.
 */
@Tag("realtime")
class OutageTest {
  private static final MembershipConfig CONFIG = TestMembers.MEDIUM_LEASE.withFailureTimeout(Duration.ofSeconds(6));
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

  private final RegistryHistory history = new RegistryHistory(new Keys("test"));
  private final List<String> reports = new CopyOnWriteArrayList<>();

  @Test
  void members_survive_an_outage_of_the_embedded_store() throws Throwable {
    try (StoreLink store = new StoreLink(new MemoryStore())) {
      survive(store, store::cutOff, store::heal);
    }
  }

  @Test
  @FdbCluster.Needed
  void members_survive_a_frozen_database_server(@TempDir Path directory) throws Throwable {
    try (FdbServer server = FdbServer.orNotRun("OutageTest", directory); Store store = open(server)) {
      survive(store, server::freeze, server::thaw);
    }
  }

  @Test
  @FdbCluster.Needed
  void members_reconnect_to_a_restarted_database_server(@TempDir Path directory) throws Throwable {
    try (FdbServer server = FdbServer.orNotRun("OutageTest", directory); Store store = open(server)) {
      survive(store, server::kill, server::start);
    }
  }

  private static Store open(FdbServer server) {
    return FdbStore.open(FdbOptions.DEFAULT.withClusterFile(server.clusterFile()).withPrefix(Bytes.EMPTY));
  }

  private void survive(Store store, Executable beginOutage, Executable endOutage) throws Throwable {
    await("a new server answers").until(() -> {
      history.observe(store);
      return history.observed() > 0;
    });
    try (StoreLink lateLink = new StoreLink(store); MemberChecks checks = new MemberChecks()) {
      List<ClusterMember> members = new ArrayList<>();
      for (String id : List.of("n1", "n2", "n3")) {
        members.add(join(new ReportingMember(id.equals("n3") ? lateLink : store,
            link -> checks.start(ClusterMember.builder("test", NodeId.of(id), link).config(CONFIG)),
            reports::add).api()));
      }
      members.forEach(member -> awaitActive(member, 3));
      awaitPrimaryAmong(members);
      history.observe(store);
      List<Long> before = incarnations(store, members);
      members.forEach(member -> checks.listener(member).clear());

      beginOutage.execute();
      Thread.sleep(CONFIG.leaseDuration().toMillis());
      repeatFor(CONFIG.failureTimeout().multipliedBy(2), () -> assertThat(members).as("members without a store")
          .noneMatch(ClusterMember::isPrimary).allMatch(member -> member.leaseLeft().isZero()));
      members.forEach(member -> checks.listener(member).await("leaseLost"));
      members.forEach(member -> checks.listener(member).clear());

      lateLink.cutOff();
      endOutage.execute();
      checks.listener(members.get(0)).await("leaseRegained");
      Thread.sleep(RECONNECT_DELAY.toMillis());
      lateLink.heal();
      members.forEach(member -> checks.listener(member).await("leaseRegained"));
      repeatFor(CONFIG.failureTimeout().multipliedBy(2), () -> history.observe(store));
      awaitPrimaryAmong(members);
      members.forEach(member -> awaitActive(member, 3));
      assertThat(incarnations(store, members)).as("incarnations after the outage").isEqualTo(before);
    }
    PrimaryIntervals claims = new PrimaryIntervals();
    claims.addAll(reports);
    assertThat(claims.count()).as("claims to be primary").isPositive();
    claims.assertOneAtATime();
  }

  private static void repeatFor(Duration time, Runnable check) throws InterruptedException {
    for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() - end < 0; Thread.sleep(20)) {
      check.run();
    }
  }
}
