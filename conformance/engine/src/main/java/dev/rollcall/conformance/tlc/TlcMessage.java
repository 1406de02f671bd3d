package dev.rollcall.conformance.tlc;

import java.io.Serializable;
import java.util.Locale;
import java.util.stream.Collectors;

/** A warning about a specification, or a value that it printed. The text is one line, cut off at 2,000 characters. */
public record TlcMessage(Kind kind, String text) implements Serializable {
  private static final int MAX_LENGTH = 2000;
  private static final String CUT = "...";

  /** The origin of a message. */
  public enum Kind {
    /** A warning of TLC, of its parser or of the engine. */
    WARNING,
    /** The output of {@code Print} or {@code PrintT}, or any other text of TLC that is not about its progress. */
    OUTPUT;

    /** Returns the name in lower case, as reports show it. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public TlcMessage {
    text = text.lines().map(String::strip).filter(line -> !line.isEmpty()).collect(Collectors.joining(" "));
    text = text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - CUT.length()) + CUT;
  }

  public static TlcMessage warning(String text) {
    return new TlcMessage(Kind.WARNING, text);
  }

  public static TlcMessage output(String text) {
    return new TlcMessage(Kind.OUTPUT, text);
  }

  @Override
  public String toString() {
    return kind.label() + ": " + text;
  }
}
