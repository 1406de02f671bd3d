package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.incarnations;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests members on real threads whose wall clocks jump. */
@Tag("realtime")
class WallClockTest {
  private final TestCluster cluster = new TestCluster(MEDIUM_LEASE);
  private final MemberChecks checks = new MemberChecks();

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  @Test
  void a_wall_clock_that_keeps_jumping_backwards_causes_no_failure_or_failover() throws Exception {
    AtomicLong readings = new AtomicLong();
    Instant now = Instant.parse("2024-02-29T23:59:59Z");
    InstantSource backwards = () -> now.minus(Duration.ofDays(readings.incrementAndGet()));
    List<ClusterMember> members =
        cluster.start(3, checks.with(builder -> builder.wallClock(backwards))).stream().map(TestNode::member).toList();
    cluster.awaitSettled();
    ClusterMember primary = cluster.awaitPrimary().member();
    List<Long> before = incarnations(cluster.store(), members);
    members.forEach(m -> checks.listener(m).clear());
    Thread.sleep(MEDIUM_LEASE.failureTimeout().multipliedBy(2).toMillis());
    assertThat(incarnations(cluster.store(), members)).isEqualTo(before);
    members.forEach(m -> assertThat(checks.listener(m).events())
        .noneMatch(event -> event.startsWith("failed") || event.startsWith("primary")));
    assertThat(readings.get()).as("readings of the clock").isPositive();
    // Failover must still work while the wall clocks jump.
    primary.leave().get(1, MINUTES);
    assertThat(cluster.awaitPrimary().member()).isNotSameAs(primary);
  }
}
