package dev.rollcall.comparison.candidate;

/** A command from the harness to a candidate, sent as one line of its standard input. */
public enum Instruction {
  /** Remain a candidate, but neither write nor check for leadership. */
  IDLE,
  /** Tells a candidate to make fenced writes while it is the leader. */
  WRITE,
  /** Tells a candidate to report each leadership change, and to make fenced and unfenced writes as the leader. */
  WRITE_AND_REPORT,
  /** Shut down gracefully, and exit. */
  LEAVE
}
