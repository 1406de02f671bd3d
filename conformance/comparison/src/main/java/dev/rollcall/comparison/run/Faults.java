package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Event;
import dev.rollcall.comparison.candidate.Event.Kind;
import dev.rollcall.comparison.candidate.Instruction;
import dev.rollcall.comparison.result.PauseOutcome;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Injects faults into the current leader. After each fault, that process is removed from the candidates. */
final class Faults {
  private Faults() {}

  /** Kills the leader with SIGKILL, and returns the milliseconds until the new leader's first accepted write. */
  static double failover(Team team) throws IOException, InterruptedException, TimeoutException {
    CandidateProcess leader = team.awaitIdleLeader();
    boolean replaced = team.events.snapshot().stream()
        .anyMatch(event -> event.kind() == Kind.FENCED_WRITE && !event.isFrom(leader.id));
    long killed = System.nanoTime();
    team.remove(leader);
    if (replaced) { // The successor's next write would count as an instant failover.
      throw new IllegalArgumentException(leader.id + " lost its leadership before it was killed");
    }
    return millisUntilSuccessorWrites(team, leader, killed);
  }

  /** Returns the milliseconds from the start of a graceful shutdown to the new leader's first accepted write. */
  static double handover(Team team) throws IOException, InterruptedException, TimeoutException {
    CandidateProcess leader = team.awaitLeader(Instruction.WRITE);
    try {
      leader.send(Instruction.LEAVE);
      Event leaving = team.events.await("the leader to leave", team.timeout(), event -> event.kind() == Kind.LEAVING);
      double millis = millisUntilSuccessorWrites(team, leader, leaving.nanos());
      leader.awaitExit(team.timeout());
      return millis;
    } finally {
      team.remove(leader);
    }
  }

  /**
   * Pauses the leader for 2.5 lease durations, or until a new leader writes if that is later. Then resumes the old
   * leader, and observes it for one lease duration.
   */
  static PauseOutcome pause(Team team) throws IOException, InterruptedException, TimeoutException {
    CandidateProcess leader = team.awaitLeader(Instruction.WRITE_AND_REPORT);
    long resumed;
    try {
      long paused = System.nanoTime();
      leader.signal("STOP");
      awaitSuccessor(team, leader, Kind.FENCED_WRITE, paused);
      awaitSuccessor(team, leader, Kind.UNFENCED_WRITE, paused);
      awaitSuccessor(team, leader, Kind.LEADER, paused);
      TimeUnit.NANOSECONDS.sleep(paused + team.lease.toNanos() * 5 / 2 - System.nanoTime());
      resumed = System.nanoTime();
      leader.signal("CONT");
      Thread.sleep(team.lease.toMillis());
    } finally {
      team.remove(leader);
    }
    return PauseOutcome.of(team.events.snapshot(), leader.id, resumed);
  }

  private static double millisUntilSuccessorWrites(Team team, CandidateProcess leader, long sinceNanos)
      throws InterruptedException, TimeoutException {
    return (awaitSuccessor(team, leader, Kind.FENCED_WRITE, sinceNanos).nanos() - sinceNanos) / 1e6;
  }

  private static Event awaitSuccessor(Team team, CandidateProcess leader, Kind kind, long sinceNanos)
      throws InterruptedException, TimeoutException {
    return team.events.await("a successor to report " + kind, team.timeout(),
        event -> event.kind() == kind && !event.isFrom(leader.id) && event.nanos() > sinceNanos);
  }
}
