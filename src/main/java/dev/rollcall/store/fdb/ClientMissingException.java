package dev.rollcall.store.fdb;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when FoundationDB's Java binding or native client library cannot be loaded. The message says what to install.
 *
 * <p>Restart the process after the repair. If both are installed, check that {@code java.io.tmpdir} is not mounted with
 * {@code noexec}, because fdb-java unpacks a library there. On the module path, pass {@code --add-modules fdb.java},
 * and from Java 24 also {@code --enable-native-access=fdb.java}.
 *
 * <p>A process can load the client only once. To redeploy a web application without restarting its server, put Rollcall
 * and fdb-java among the libraries that all deployments share.
 */
public final class ClientMissingException extends IllegalStateException {
  private static final long serialVersionUID = 1L;
  private static final String VERSION = "7.3.79";
  private static final String LIBRARY_PROPERTY = "FDB_LIBRARY_PATH_FDB_C";

  private ClientMissingException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Translates a linkage error into an exception that names the component to install.
   *
   * @param modular whether Rollcall is on the module path
   */
  static ClientMissingException from(LinkageError error, boolean modular) {
    String reason = String.valueOf(error.getMessage());
    boolean bindingMissing = error instanceof NoClassDefFoundError && !reason.startsWith("Could not initialize");
    if (!bindingMissing) {
      return new ClientMissingException("FoundationDB's native client cannot be loaded (" + reason + "): "
          + nativeClientAdvice(System.getProperty("os.name", ""), System.getProperty(LIBRARY_PROPERTY)), error);
    }
    return new ClientMissingException(modular
        ? "FoundationDB's Java binding is not among the modules of this process (" + reason + "): put "
            + "org.foundationdb:fdb-java:" + VERSION + " on the module path, and start with --add-modules fdb.java"
        : "FoundationDB's Java binding is not on the class path (" + reason
            + "): add the dependency org.foundationdb:fdb-java:" + VERSION,
        error);
  }

  /** Returns what to do on this operating system; {@code library} is the path that the user gave to fdb-java. */
  static String nativeClientAdvice(String system, @Nullable String library) {
    if (system.startsWith("Windows")) {
      return "fdb-java has no library for Windows. Run this on Linux or macOS, for example in WSL or a container";
    }
    if (library != null) { // fdb-java discards the error of loading this path.
      return "check that -D" + LIBRARY_PROPERTY + "=" + library
          + " is the absolute path of a libfdb_c file for this JVM's architecture, and start again";
    }
    if (system.startsWith("Mac")) {
      return "install FoundationDB's .pkg of the servers' major and minor version, such as " + VERSION
          + ", and start Java with -D" + LIBRARY_PROPERTY
          + "=/usr/local/lib/libfdb_c.dylib, for example through JAVA_TOOL_OPTIONS";
    }
    return "install the package foundationdb-clients of the servers' major and minor version, such as " + VERSION
        + ", or put its libfdb_c.so into a directory named by LD_LIBRARY_PATH, and start again";
  }
}
