package dev.rollcall;

/**
 * The name of an actor. An actor is placed on at most one process of a cluster at a time. Immutable.
 *
 * <p>TLA+: {@code Actors}.
 *
 * @param value 1 to 128 letters, digits, {@code . _ : -}
 */
public record ActorId(String value) implements Comparable<ActorId> {

  /**
   * Creates an actor id.
   *
   * @throws IllegalArgumentException if the value is not a valid name
   */
  public ActorId {
    Names.require("actor id", value);
  }

  public static ActorId of(String value) {
    return new ActorId(value);
  }

  @Override
  public int compareTo(ActorId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
