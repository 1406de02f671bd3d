package dev.rollcall;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Application-defined name-value pairs that describe a node. They are stored in the node's record for other processes
 * to read; the protocol does not interpret them. Immutable.
 *
 * @param values the values, sorted by name
 */
public record Tags(SortedMap<String, String> values) {
  /**
   * The maximum total size of all names and values, in UTF-8 bytes. The size is limited because every quorum check
   * reads all node records.
   */
  public static final int MAX_BYTES = 1024;

  public static final Tags NONE = new Tags(Collections.emptySortedMap());

  /**
   * Creates tags from a copy of the given map.
   *
   * @throws IllegalArgumentException if a name or value is null or cannot be encoded as UTF-8, or if the total size
   *     exceeds {@link #MAX_BYTES}
   */
  public Tags {
    values = Collections.unmodifiableSortedMap(checked(values));
  }

  /**
   * Returns tags with the given names and values.
   *
   * @throws IllegalArgumentException as the constructor does
   */
  public static Tags of(Map<String, String> values) {
    requireValues(values);
    // Copy the entries, because a sorted map may have its own order, or reject null with another exception.
    SortedMap<String, String> sorted = new TreeMap<>();
    values.forEach((name, value) -> sorted.put(requireText("name", name), value));
    return new Tags(sorted);
  }

  /**
   * Returns a copy with the given tag added, replacing any tag with the same name.
   *
   * @throws IllegalArgumentException as the constructor does
   */
  public Tags with(String name, String value) {
    SortedMap<String, String> next = new TreeMap<>(values);
    next.put(requireText("name", name), value);
    return new Tags(next);
  }

  private static void requireValues(Map<String, String> values) {
    if (values == null) {
      throw new IllegalArgumentException("tags are null; use Tags.NONE for no tags");
    }
  }

  private static SortedMap<String, String> checked(SortedMap<String, String> values) {
    SortedMap<String, String> checked = new TreeMap<>();
    requireValues(values);
    for (Map.Entry<String, String> tag : values.entrySet()) {
      String name = requireText("name", tag.getKey());
      checked.put(name, requireText("value of tag '" + name + "'", tag.getValue()));
    }
    int bytes = bytes(checked);
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException("tags " + checked.keySet() + " take " + bytes
          + " bytes, names and values together, but may take at most " + MAX_BYTES);
    }
    return checked;
  }

  /** Returns the total size of all names and values, in UTF-8 bytes. */
  public int bytes() {
    return bytes(values);
  }

  private static int bytes(SortedMap<String, String> values) {
    int bytes = 0;
    for (Map.Entry<String, String> tag : values.entrySet()) {
      bytes += utf8Length(tag.getKey()) + utf8Length(tag.getValue());
    }
    return bytes;
  }

  private static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Rejects unpaired surrogates, which would be stored as different text and could make two names equal. */
  private static String requireText(String what, String text) {
    if (text == null || !isText(text)) {
      throw new IllegalArgumentException(
          what + (what.equals("name") ? " of a tag" : "")
              + (text == null ? " is null" : " cannot be written as UTF-8"));
    }
    return text;
  }

  private static boolean isText(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        // Create the slow encoder only when needed, because tags are validated for every record that is read.
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
