package dev.rollcall.tools.stress;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The size and pace of a cluster under stress.
 *
 * @param leases each process chooses one
 * @param faultInterval the maximum time between two process faults
 * @param storeSeverity scales the probability of store faults
 */
record Shape(int nodeCount, int actorCount, List<Duration> leases, Duration drainTimeout, Duration rejoinDelay,
    Duration faultInterval, double storeSeverity) {

  /** Many members, of which some are always failing. */
  static final Shape LARGE =
      new Shape(11, 30, List.of(Duration.ofMillis(600), Duration.ofMillis(800), Duration.ofSeconds(1)),
          Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofMillis(180), 1);
  /** Few members and actors, so that requests for one name race, mostly under a valid lease. */
  static final Shape CONTENDED = new Shape(
      3, 3, List.of(Duration.ofMillis(600)), Duration.ofMillis(400), Duration.ZERO, Duration.ofMillis(800), 0.2);
  /** Like {@link #CONTENDED}, with the default configuration and settings. No fault of a process outlasts its lease. */
  static final Shape DEFAULTS = new Shape(3, 3, List.of(MembershipConfig.DEFAULT.leaseDuration()),
      MemberSettings.of(MembershipConfig.DEFAULT).drainTimeout(),
      MemberSettings.of(MembershipConfig.DEFAULT).rejoinDelay(), Duration.ofMillis(800), 0.2);

  boolean hasDefaultTimeouts() {
    return equals(DEFAULTS);
  }

  List<NodeId> nodes() {
    return IntStream.rangeClosed(1, nodeCount).mapToObj(i -> NodeId.of("n" + i)).toList();
  }

  List<Name> actors() {
    return IntStream.rangeClosed(1, actorCount).mapToObj(i -> Name.actor("actor" + i)).toList();
  }

  int majority() {
    return nodeCount / 2 + 1;
  }

  /** Returns the maximum number of processes, including those with a duplicate node id. */
  int maxProcesses() {
    return nodeCount + (nodeCount + 1) / 3;
  }
}
