package dev.rollcall.protocol.schema;

import dev.rollcall.Tags;

/** Which actors a node takes. Its record says so after the {@link SharedSettings}, for others that choose nodes. */
public enum Hosting {
  /** Any. A record that states nothing means this. */
  ANY(""),
  /** Those that no other node takes, because the application there has no callbacks for them. */
  LAST_RESORT("last"),
  NONE("none");

  private final String word;

  Hosting(String word) {
    this.word = word;
  }

  /** Adds this to the tags of a record that have the settings. Returns them alone if there is no room. */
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
