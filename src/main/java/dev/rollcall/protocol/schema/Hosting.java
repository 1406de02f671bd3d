package dev.rollcall.protocol.schema;

import dev.rollcall.Tags;

/**
 * Determines which actors a member runs. Its record says only whether other members may place actors on it, after the
 * {@link SharedSettings}.
 */
public enum Hosting {
  /** The member is a <em>host</em>: it accepts all actors. */
  ANY,
  /** The member runs only the actors that it activates itself, because its application has no actor factory. */
  ACTIVATED,
  NONE;

  private static final String NO_HOST = "none";

  /** Means the same as {@link #NO_HOST}. It is read, but never written. */
  private static final String LAST_RESORT = "last";

  /**
   * Appends this hosting mode to the settings tag, which the tags must contain.
   *
   * @throws IllegalArgumentException if the result exceeds {@link Tags#MAX_BYTES}
   */
  public Tags in(Tags tags) {
    return this == ANY ? tags : tags.with(SharedSettings.TAG, SharedSettings.stated(tags) + " " + NO_HOST);
  }

  /** Returns whether a record's tags are those of a host. That is the default for a record that specifies nothing. */
  static boolean isHost(Tags tags) {
    String stated = SharedSettings.hosting(tags);
    return !stated.equals(NO_HOST) && !stated.equals(LAST_RESORT);
  }
}
