package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.NetworkedCluster.Member;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what {@code docs/guides/elections.md} says about replacing all pods, one at a time. */
class RollingReplacementTest {
  private static final int PODS = 5;

  private static void addCandidate(NetworkedCluster cluster) {
    cluster.start(1);
    cluster.members.get(cluster.members.size() - 1).driver.election("job").campaign();
    cluster.pass(NetworkedCluster.LEASE);
  }

  /** Replaces the pods in the given order, in which 0 is the oldest, and returns how often the job has moved. */
  private static int moves(boolean startsNewPodFirst, Integer... order) {
    try (NetworkedCluster cluster = new NetworkedCluster(1)) {
      cluster.roundTrip(Duration.ofMillis(2));
      for (int i = 0; i < PODS; i++) {
        addCandidate(cluster);
      }
      for (Member old : List.of(order).stream().map(cluster.members::get).toList()) {
        if (startsNewPodFirst) {
          addCandidate(cluster);
        }
        cluster.until(old.ask(old.driver::leave)::isDone);
        old.crash();
        if (!startsNewPodFirst) {
          addCandidate(cluster);
        }
        cluster.until(() -> cluster.living().anyMatch(member -> member.driver.election("job").isLeader()));
      }
      return cluster.members.stream().mapToInt(member -> member.elected).sum() - 1;
    }
  }

  @Test
  void replacing_pods_oldest_first_moves_the_job_with_each_pod() {
    assertThat(List.of(moves(true, 0, 1, 2, 3, 4), moves(false, 0, 1, 2, 3, 4))).containsOnly(PODS);
  }

  @Test
  void replacing_the_leader_last_moves_the_job_once() {
    assertThat(List.of(moves(true, 1, 2, 3, 4, 0), moves(false, 1, 2, 3, 4, 0), moves(false, 4, 3, 2, 1, 0)))
        .containsOnly(1);
  }
}
