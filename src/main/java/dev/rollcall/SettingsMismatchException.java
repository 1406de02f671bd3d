package dev.rollcall;

/**
 * Thrown when a process cannot join because its {@code votes} or {@code maxDrift} differ from those of the cluster's
 * members. The join had no effect. The message contains both sets of values. Restart with the cluster's.
 */
public final class SettingsMismatchException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for the given node.
   *
   * @param own the settings of the process, in human-readable form
   * @param other a member with different settings
   * @param others the settings of that member, in human-readable form
   */
  public SettingsMismatchException(NodeId node, String own, NodeId other, String others) {
    super(node + " may not join: it has " + own + ", but " + other + " has " + others
        + ". Start it with the same settings. To change the settings of the cluster, stop all its nodes first. If "
        + other
        + " has died and no node is left that could fail it, remove it with scripts/rollcall forget");
  }
}
