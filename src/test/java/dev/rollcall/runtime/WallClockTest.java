package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Wall clocks that jump, in real time. */
class WallClockTest {
  private final ThreadedCluster cluster = new ThreadedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aWallClockThatIsSetBackByDaysAgainAndAgainChangesNothing() throws Exception {
    AtomicLong readings = new AtomicLong();
    Instant now = Instant.parse("2024-02-29T23:59:59Z");
    for (int i = 1; i <= 3; i++) {
      ThreadedMember member = cluster.start("n" + i,
          builder -> builder.wallClock(() -> now.minus(Duration.ofDays(readings.incrementAndGet()))));
      Await.result(member.member().join());
    }
    List<ThreadedMember> members = cluster.members();
    members.forEach(m -> m.awaitIn(3));
    ThreadedMember primary = cluster.awaitPrimaryAmong(members);
    List<Long> before = cluster.incarnations(3);
    members.forEach(m -> m.listener().clear());
    Await.pass(ThreadedCluster.CONFIG.failureTimeout().multipliedBy(2));
    assertThat(cluster.incarnations(3)).isEqualTo(before);
    members.forEach(m -> assertThat(m.listener().events())
        .noneMatch(event -> event.startsWith("failed") || event.startsWith("primary")));
    assertThat(readings.get()).as("readings of the clock").isPositive();
    // And elections go on.
    Await.result(primary.member().leave());
    cluster.awaitPrimaryAmong(members.stream().filter(m -> m != primary).toList());
  }
}
