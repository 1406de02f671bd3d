package dev.rollcall.doctor;

/** The outcome of removing a defect. */
public enum Removal {
  /** The key was removed. */
  REMOVED,
  /** Nothing was removed: the entry has changed since the examination. */
  CHANGED,
  /** Probably nothing was removed: every attempt conflicted with another transaction. */
  CONFLICT
}
