package dev.rollcall.store.fdb;

import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Thrown when FoundationDB's Java binding, fdb-java, or its native client library, {@code libfdb_c}, cannot be loaded.
 * The message names the cause and says what to do. Restart the process after the repair. The usual causes are:
 *
 * <ul>
 * <li>One of the two is not installed, or {@code libfdb_c} is damaged or was built for another architecture.
 * <li>They are of different versions, so that {@code libfdb_c} lacks a function that fdb-java needs.
 * <li>fdb-java cannot unpack and load a library of its own, because {@code java.io.tmpdir} is not writable or is
 * mounted with {@code noexec}.
 * <li>On the module path, {@code --add-modules fdb.java} is missing. Also pass
 * {@code --enable-native-access=fdb.java} and {@code --sun-misc-unsafe-memory-access=allow}.
 * </ul>
 *
 * <p>A process can load the client only once. To redeploy a web application without restarting its server, put Rollcall
 * and fdb-java among the libraries that all deployments share.
 */
public final class ClientMissingException extends IllegalStateException {
  /** The advice for a binding and a library that do not fit together. */
  static final String SAME_VERSIONS = "fdb-java and libfdb_c are of different versions. Use the servers' major and "
      + "minor version for both, and check that no other libfdb_c comes first on the library path";

  private static final long serialVersionUID = 1L;
  private static final String VERSION = "7.3.79";
  private static final String LIBRARY_PROPERTY = "FDB_LIBRARY_PATH_FDB_C";

  /** A function of the C API, as opposed to a part of a path or the name of fdb-java's own library. */
  private static final Pattern FUNCTION = Pattern.compile("(?<![\\w/.-])_?fdb_(?!java)\\w+(?![\\w/.-])");

  /** The JVM names the library that it loads, and then the linker names the one that failed: here, the same. */
  private static final Pattern UNPACKED_LIBRARY_FAILED = Pattern.compile("(/[^:]*\\.library): \\1: ");

  private ClientMissingException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Translates a linkage error into an exception that names the cause and the repair.
   *
   * @param modular whether Rollcall is on the module path
   * @throws LinkageError the given error, if it names a missing class that does not belong to fdb-java
   */
  static ClientMissingException from(LinkageError error, boolean modular) {
    String reason = String.valueOf(error.getMessage());
    if (!(error instanceof NoClassDefFoundError) || reason.startsWith("Could not initialize")) {
      Throwable root = rootCause(error);
      return new ClientMissingException("FoundationDB's native client cannot be loaded (" + reason(root) + "): "
          + nativeClientAdvice(root, System.getProperties(), modular), error);
    }
    if (!reason.startsWith("com/apple/foundationdb/")) {
      throw error;
    }
    return new ClientMissingException(modular
        ? "FoundationDB's Java binding is not among the modules of this process (" + reason + "): put "
            + "org.foundationdb:fdb-java:" + VERSION + " on the module path, and start with --add-modules fdb.java"
        : "FoundationDB's Java binding is not on the class path (" + reason
            + "): add the dependency org.foundationdb:fdb-java:" + VERSION,
        error);
  }

  /** Returns the original failure. After the first attempt, the JVM keeps only its text and its stack trace. */
  private static Throwable rootCause(Throwable error) {
    Throwable cause = error.getCause();
    return cause == null ? error : rootCause(cause);
  }

  private static String reason(Throwable root) {
    return root.getMessage() == null ? root.toString() : root.getMessage();
  }

  /**
   * Returns what to do about a failure to load the native libraries. The dynamic linker gives only a text, in the
   * user's language, so only the names of files and symbols in it count. fdb-java and the JVM never translate theirs.
   *
   * @param system the system properties
   */
  static String nativeClientAdvice(Throwable root, Properties system, boolean modular) {
    String reason = reason(root);
    String os = system.getProperty("os.name", "");
    if (os.startsWith("Windows")) {
      return "fdb-java has no library for Windows. Run this on Linux or macOS, for example in WSL or a container";
    }
    if (containsAny(reason, "Unknown or unsupported", "Embedded library")) {
      return "this fdb-java has no library for " + os + " on " + system.getProperty("os.arch") + ". Version " + VERSION
          + " has libraries for Linux and macOS, on x86-64 and ARM64";
    }
    if (reason.contains("Illegal native access")) {
      return "start Java with --enable-native-access=" + (modular ? "fdb.java" : "ALL-UNNAMED");
    }
    if (FUNCTION.matcher(reason).find()) {
      return SAME_VERSIONS;
    }
    if (failedToUnpack(root) || UNPACKED_LIBRARY_FAILED.matcher(reason).find()) {
      return "fdb-java unpacks a library into " + system.getProperty("java.io.tmpdir") + ", and loads it from there. "
          + "Set -Djava.io.tmpdir to a writable directory that has free space and is not mounted with noexec";
    }
    // The linker gives a path only for a file that it has found.
    if (reason.contains("/libfdb_c.so: ") || (reason.contains("libfdb_c.so: ") && reason.contains("ELFCLASS"))) {
      return "libfdb_c.so is damaged, or was built for another system or architecture. Replace it with one for "
          + system.getProperty("os.arch");
    }
    if (containsAny(reason, "libfdb_c.so: ", "libfdb_c.dylib")) {
      return installationAdvice(system);
    }
    return reason.startsWith("Could not initialize")
        ? "an earlier attempt in this process failed. Repair the cause that it reported, and start again"
        : "repair the problem that this error names, and start again. If it names a system library, install that "
            + "library, or use a system that FoundationDB supports";
  }

  /** Returns what to do if libfdb_c was not found. The linker silently skips a library of another architecture. */
  private static String installationAdvice(Properties system) {
    String library = system.getProperty(LIBRARY_PROPERTY);
    if (library != null) { // fdb-java discards the error of loading this path.
      return "check that -D" + LIBRARY_PROPERTY + "=" + library + " is the absolute path of a libfdb_c file for this "
          + "JVM's architecture, and that the libraries which it needs are installed. Then start again";
    }
    if (system.getProperty("os.name", "").startsWith("Mac")) {
      return "install FoundationDB's .pkg of the servers' major and minor version, such as " + VERSION
          + ", and start Java with -D" + LIBRARY_PROPERTY
          + "=/usr/local/lib/libfdb_c.dylib, for example through JAVA_TOOL_OPTIONS";
    }
    return "install the package foundationdb-clients of the servers' major and minor version, such as " + VERSION
        + ", or put its libfdb_c.so into a directory named by LD_LIBRARY_PATH, and start again. If it is installed, "
        + "check that it was built for " + system.getProperty("os.arch");
  }

  /** fdb-java throws a link error of its own only for an I/O error, and keeps nothing but its text. */
  private static boolean failedToUnpack(Throwable root) {
    StackTraceElement[] frames = root.getStackTrace();
    return root.toString().contains("UnsatisfiedLinkError") && frames.length > 0
        && frames[0].getClassName().equals("com.apple.foundationdb.JNIUtil");
  }

  private static boolean containsAny(String text, String... parts) {
    return Stream.of(parts).anyMatch(text::contains);
  }
}
