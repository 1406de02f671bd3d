package dev.rollcall;

/**
 * Thrown when the cluster's data has a format that this release does not support. The operation had no effect. Use a
 * release that supports the format; see {@code docs/formats.md}.
 */
public final class UnsupportedFormatException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for the given format versions.
   *
   * @param key the key that holds the format version, in human-readable form
   */
  public UnsupportedFormatException(String key, long found, long known) {
    super("the cluster's data has format " + found + " (key '" + key + "'), and this release knows "
        + "format " + known + ": start a newer release of Rollcall");
  }
}
