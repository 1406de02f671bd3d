package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.LEASE;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeUntil;
import static dev.rollcall.tools.simulate.members.MeasuredHost.living;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what {@code docs/elections-and-locks.md} says about replacing all pods, one at a time. */
class RollingReplacementTest {
  private static final int PODS = 5;

  private static MeasuredHost newCandidate(Fleet fleet) {
    MeasuredHost pod = MeasuredHost.join(fleet, 1).get(0);
    pod.api.election("job").campaign();
    fleet.time().pass(LEASE);
    return pod;
  }

  /** Replaces the pods in the given order, in which 0 is the oldest, and returns how often the job has moved. */
  private static int moves(boolean startsNewPodFirst, Integer... order) {
    Fleet fleet = Fleets.distant(Duration.ofMillis(2), 1);
    List<MeasuredHost> hosts = new ArrayList<>();
    for (int i = 0; i < PODS; i++) {
      hosts.add(newCandidate(fleet));
    }
    for (MeasuredHost old : List.of(order).stream().map(hosts::get).toList()) {
      if (startsNewPodFirst) {
        hosts.add(newCandidate(fleet));
      }
      timeUntil(fleet, old.api.leave()::isDone);
      old.machine.crash();
      if (!startsNewPodFirst) {
        hosts.add(newCandidate(fleet));
      }
      timeUntil(fleet, () -> living(hosts).anyMatch(member -> member.api.election("job").isLeader()));
    }
    int terms = hosts.stream().mapToInt(member -> member.elected).sum();
    fleet.shutDown();
    return terms - 1;
  }

  @Test
  void replacing_pods_oldest_first_moves_the_job_with_each_pod() {
    assertThat(List.of(moves(true, 0, 1, 2, 3, 4), moves(false, 0, 1, 2, 3, 4))).containsOnly(PODS);
  }

  @Test
  @Tag("slow")
  void replacing_the_leader_last_moves_the_job_once() {
    assertThat(List.of(moves(true, 1, 2, 3, 4, 0), moves(false, 1, 2, 3, 4, 0), moves(false, 4, 3, 2, 1, 0)))
        .containsOnly(1);
  }
}
