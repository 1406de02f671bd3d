package dev.rollcall;

import dev.rollcall.store.Bytes;

/**
 * Thrown when a value in the store does not have the format that its key requires. The operation had no effect. An
 * operator has to inspect the key; see {@code docs/recovery.md}.
 *
 * <p>Some steps tolerate damage: a poll skips the value, a heartbeat ignores the primary record, a damaged suspicion is
 * no vote, and a damaged view change counts as missing.
 */
public final class DamagedValueException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final transient Bytes key;
  private final String problem;

  /**
   * Creates an exception for the given key.
   *
   * @param keyText the key in human-readable form
   * @param problem what is wrong with the value, without the key or a remedy
   */
  public DamagedValueException(Bytes key, String keyText, String problem) {
    super("value of key '" + keyText + "': " + problem
        + "; if a newer version of Rollcall wrote it, upgrade this node, otherwise restore the key");
    this.key = key;
    this.problem = problem;
  }

  /** Returns the key of the damaged value. */
  public Bytes key() {
    return key;
  }

  /** Returns what is wrong with the value, without the key or a remedy. */
  public String problem() {
    return problem;
  }
}
