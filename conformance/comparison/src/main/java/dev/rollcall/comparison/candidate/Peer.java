package dev.rollcall.comparison.candidate;

import java.util.Locale;

/** A way to elect a leader: one column of the table. */
public enum Peer {
  ROLLCALL("Rollcall primary"), ELECTION("Rollcall election"), CURATOR("Curator"), ETCD("etcd"),
  LEASE("hand-written lease");

  private final String title;

  Peer(String title) {
    this.title = title;
  }

  /** Returns the heading of the peer's column. */
  public String title() {
    return title;
  }

  /** Returns whether the peer is Rollcall, which guarantees that two processes never claim leadership at once. */
  public boolean isRollcall() {
    return this == ROLLCALL || this == ELECTION;
  }

  /** Returns whether the peer has locks. Those of Rollcall are named elections. */
  public boolean hasLocks() {
    return this != ROLLCALL && this != LEASE;
  }

  /** Returns whether the peer's store is FoundationDB. */
  public boolean usesFoundationDb() {
    return this != CURATOR && this != ETCD;
  }

  /** Returns the name in options, file names and JSON. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
