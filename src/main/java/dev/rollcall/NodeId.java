package dev.rollcall;

/**
 * The name of a node, unique in its cluster and stable across restarts. Immutable.
 *
 * @param value 1 to 128 letters, digits, {@code . _ : -}
 */
public record NodeId(String value) implements Comparable<NodeId> {

  /**
   * Creates a node id.
   *
   * @throws IllegalArgumentException if the value is not a valid name
   */
  public NodeId {
    Names.require("node id", value);
  }

  public static NodeId of(String value) {
    return new NodeId(value);
  }

  @Override
  public int compareTo(NodeId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
