package dev.rollcall.doctor;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import java.util.Optional;

/**
 * A stored entry that the protocol cannot have produced, or a required entry that is missing. Immutable.
 *
 * @param value the value that was examined; empty if the key is missing
 * @param problem what is wrong, in one line
 * @param advice what to do about it, in one line
 * @param removable whether {@link Doctor#remove} may remove the key
 */
public record Defect(
    Kind kind, Bytes key, Optional<Bytes> value, String problem, String advice, boolean removable) {

  /** The kinds of defects. */
  public enum Kind {
    /** The value cannot be decoded, or contains a number out of range. */
    DAMAGED,
    /** This release writes no such key, or a newer release wrote this journal event. */
    UNKNOWN,
    /** The entry belongs to a node, process or placement that does not exist. */
    ORPHANED,
    /** The entry contradicts another entry, or is missing although another entry requires it. */
    INCONSISTENT
  }

  /** Returns the key in readable form. */
  public String path() {
    return Keys.describe(key);
  }
}
