package dev.rollcall.store;

/** Collects the reads that {@link ReadView#prefetch} issues together. */
public interface ReadSet {
  /** Adds a read of this key. */
  void key(Bytes key);

  /** Adds a read of the first {@code limit} entries of this range, or of all for {@link ReadView#UNLIMITED}. */
  void range(KeyRange range, int limit);

  /** Adds a read of all entries of this range. */
  default void range(KeyRange range) {
    range(range, ReadView.UNLIMITED);
  }
}
