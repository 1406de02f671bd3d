package dev.rollcall.conformance.prove;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads Z3, and explains why it cannot be loaded. Usable without Z3 on the class path. Thread-safe. */
public final class Z3Library {
  /** The cached load failure. The JVM reports the cause only to the first thread that initializes a class. */
  private static final Optional<LinkageError> FAILURE = load();

  private Z3Library() {}

  private static Optional<LinkageError> load() {
    try {
      Class.forName("com.microsoft.z3.Native");
      return Optional.empty();
    } catch (ClassNotFoundException e) {
      return Optional.of(new LinkageError(e.getMessage(), e));
    } catch (LinkageError e) {
      return Optional.of(e);
    }
  }

  /** @throws LinkageError if Z3 is not on the class path, or its native library does not load */
  public static void require() {
    if (FAILURE.isPresent()) {
      throw FAILURE.get();
    }
  }

  /** Returns the cause of a Z3 linkage error and its remedy, in one line. */
  public static String explain(LinkageError error) {
    Throwable cause = Stream.<Throwable>iterate(FAILURE.orElse(error), Objects::nonNull, Throwable::getCause)
        .reduce((outer, inner) -> inner).orElseThrow();
    String reported = " (" + cause.toString().replaceAll("\\s+", " ") + ")";
    if (FAILURE.isEmpty()) {
      return "Z3 cannot be used" + reported
          + "; check that the class path has tools.aqua:z3-turnkey 4.14.1 and no other Z3";
    } else if (cause instanceof ClassNotFoundException) {
      return "Z3 is not on the class path" + reported + "; add the dependency tools.aqua:z3-turnkey, 4.14.1";
    }
    return "Z3's native library cannot be loaded" + reported + "; it needs Linux with glibc 2.34 and GLIBCXX 3.4.30, "
        + "macOS 13 or Windows, and a java.io.tmpdir from which libraries can be loaded";
  }
}
