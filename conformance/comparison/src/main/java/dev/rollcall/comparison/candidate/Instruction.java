package dev.rollcall.comparison.candidate;

/** A command from the harness to a candidate, sent as one line of its standard input. */
public enum Instruction {
  /** Remain a candidate, but neither write nor check for leadership. */
  IDLE,
  /** Make fenced writes while leader. */
  WRITE,
  /** Make fenced and unfenced writes while leader, and report each change of leadership. */
  WRITE_AND_REPORT,
  /** Shut down gracefully, and exit. */
  LEAVE
}
