package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.server.FdbServer;
import dev.rollcall.comparison.server.Programs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The products, scenarios and settings of a run.
 *
 * @param timeLimit the time limit for the whole run. No further round starts if it would probably exceed the limit
 * @param roundTrips the delays between the candidates and the stores. A single zero means direct connections
 */
public record Plan(List<Peer> peers, List<Scenario> scenarios, int rounds, Optional<Duration> timeLimit,
    Duration lease, List<Duration> roundTrips, Duration idleWindow, long seed, Programs programs,
    FdbServer.Engine engine) {
  public Plan {
    peers = List.copyOf(peers);
    scenarios = List.copyOf(scenarios);
    roundTrips = List.copyOf(roundTrips);
  }

  /** Returns the selected scenarios that inject a fault. Each round runs all of them. */
  List<Scenario> faults() {
    return scenarios.stream().filter(scenario -> scenario != Scenario.IDLE && scenario != Scenario.LOCKS).toList();
  }

  /** Returns whether to start another round. Round 1 ignores the time limit, so that the result table is complete. */
  boolean allowsRound(int completed, Duration elapsed, Duration longestRound) {
    return completed < rounds && !faults().isEmpty()
        && (completed == 0 || timeLimit.map(limit -> elapsed.plus(longestRound).compareTo(limit) <= 0).orElse(true));
  }
}
