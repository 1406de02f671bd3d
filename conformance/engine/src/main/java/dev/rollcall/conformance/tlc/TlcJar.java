package dev.rollcall.conformance.tlc;

import java.nio.file.Path;
import java.util.Optional;

/** Internal: selects the jar from which this JVM loads TLC. The choice is final once TLC is used. Thread-safe. */
public final class TlcJar {
  /** The system property that names a TLC jar other than the one on the class path. */
  static final String PROPERTY = "tla2tools.jar";

  private static Optional<Path> selected = Optional.empty();
  private static boolean isFinal;

  private TlcJar() {}

  /**
   * Selects a jar, in preference to the system property.
   *
   * @throws IllegalStateException if this JVM already uses another TLC
   */
  public static synchronized void select(Path jar) {
    if (isFinal && !selected.equals(Optional.of(jar))) {
      throw new IllegalStateException("cannot load TLC from " + jar + ", because this JVM already uses another TLC");
    }
    selected = Optional.of(jar);
    isFinal = true;
  }

  /** Returns the jar, or empty for the bundled TLC. */
  static synchronized Optional<Path> selected() {
    if (!isFinal) {
      selected = fromProperty();
      isFinal = true;
    }
    return selected;
  }

  /** Names a jar for a message. Mentions the system property if it names the jar, because it is easily forgotten. */
  static String describe(Path jar) {
    return (fromProperty().equals(Optional.of(jar)) ? "-D" + PROPERTY + "=" : "") + jar;
  }

  private static Optional<Path> fromProperty() {
    return Optional.ofNullable(System.getProperty(PROPERTY)).map(Path::of);
  }
}
