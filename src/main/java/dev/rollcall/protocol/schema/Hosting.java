package dev.rollcall.protocol.schema;

import dev.rollcall.Tags;

/** Determines which actors a node accepts. Stored in the node's record, after the {@link SharedSettings}. */
public enum Hosting {
  /** The node accepts all actors. This is the default for a record that specifies nothing. */
  ANY(""),
  /** The node's application has no actor callbacks, so the node accepts actors only as a last resort. */
  LAST_RESORT("last"),
  NONE("none");

  private final String word;

  Hosting(String word) {
    this.word = word;
  }

  /**
   * Appends this hosting mode to the node's settings tag. Returns the tags unchanged if there is no settings tag, or if
   * the result would exceed the size limit.
   */
  public Tags in(Tags tags) {
    String value = SharedSettings.stated(tags) + " " + word;
    return this == ANY || SharedSettings.from(tags).isEmpty() || tags.bytes() + 1 + word.length() > Tags.MAX_BYTES
        ? tags : tags.with(SharedSettings.TAG, value);
  }

  static Hosting of(Tags tags) {
    String stated = SharedSettings.hosting(tags);
    return stated.equals(LAST_RESORT.word) ? LAST_RESORT : stated.equals(NONE.word) ? NONE : ANY;
  }
}
