package dev.rollcall.comparison.candidate;

import java.util.Locale;

/** A leader election product under comparison. Each is one column of the result table. */
public enum Peer {
  ROLLCALL("Rollcall primary"), ELECTION("Rollcall election"), CURATOR("Curator"), ETCD("etcd"),
  LEASE("hand-written lease");

  private final String title;

  Peer(String title) {
    this.title = title;
  }

  /** Returns the heading of this product's column in the result table. */
  public String title() {
    return title;
  }

  /** Returns whether this product is Rollcall, which guarantees that two processes never claim leadership at once. */
  public boolean isRollcall() {
    return this == ROLLCALL || this == ELECTION;
  }

  /** Returns whether the product offers locks. Rollcall implements them with named elections. */
  public boolean hasLocks() {
    return this != ROLLCALL && this != LEASE;
  }

  /** Returns whether this product stores its data in FoundationDB. */
  public boolean usesFoundationDb() {
    return this != CURATOR && this != ETCD;
  }

  /** Returns the product's name as it appears in command-line options, file names and JSON. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
