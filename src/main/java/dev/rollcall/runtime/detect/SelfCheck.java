package dev.rollcall.runtime.detect;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects the member's own problems: late heartbeats, pauses and a slow store. Such a problem may also silence other
 * nodes, which should not be evicted for it. So the member waits twice the failure timeout before it marks a node as
 * failed. Several consecutive on-time heartbeats restore the normal timeout. The member still suspects nodes, so roles
 * fail over as usual. Safety does not depend on this class. Not thread-safe.
 */
public final class SelfCheck {
  /** The member is healthy again after this many consecutive on-time heartbeats. */
  static final int ON_TIME = 3;

  private final Duration late;
  private final Duration slow;
  private final Duration pause;
  private int heartbeatsToRecover;
  private List<Complaint> complaints = List.of();

  public SelfCheck(MemberSettings settings) {
    this.late = settings.heartbeatInterval().multipliedBy(2);
    this.slow = settings.heartbeatInterval();
    this.pause = settings.pollInterval();
  }

  boolean isHealthy() {
    return complaints.isEmpty();
  }

  /** Returns the health issues about pauses, late heartbeats and a slow store. */
  public List<Complaint> complaints() {
    return complaints;
  }

  /** Records how late the member woke up. Returns whether the delay counts as a pause. */
  public boolean woke(Duration late) {
    boolean paused = late.compareTo(pause) > 0;
    if (paused) {
      report(Code.PAUSED, "paused for " + late.toMillis() + " ms");
    }
    return paused;
  }

  /**
   * Records a successful heartbeat.
   *
   * @param sinceLast the time since the beginning of the previous heartbeat; zero if there was none
   * @param took how long the store took
   */
  public void beat(Duration sinceLast, Duration took) {
    if (took.compareTo(slow) > 0) {
      report(Code.STORE_SLOW, "the store took " + took.toMillis() + " ms for a heartbeat");
    } else if (sinceLast.compareTo(late) > 0) {
      report(Code.HEARTBEAT_LATE, "a heartbeat was sent " + sinceLast.toMillis() + " ms after the previous one");
    } else {
      heartbeatsToRecover = Math.max(0, heartbeatsToRecover - 1);
      complaints = heartbeatsToRecover == 0 ? List.of() : complaints;
    }
  }

  /** Forgets all problems, because a new incarnation begins. */
  public void reset() {
    heartbeatsToRecover = 0;
    complaints = List.of();
  }

  private void report(Code code, String text) {
    Complaint issue = new Complaint(code, text);
    List<Complaint> all = heartbeatsToRecover == ON_TIME ? new ArrayList<>(complaints) : new ArrayList<>();
    if (!all.contains(issue) && all.size() < ON_TIME) {
      all.add(issue);
    }
    heartbeatsToRecover = ON_TIME;
    complaints = List.copyOf(all);
  }
}
