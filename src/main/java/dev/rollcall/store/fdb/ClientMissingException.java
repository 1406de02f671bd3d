package dev.rollcall.store.fdb;

/**
 * Thrown when FoundationDB's Java binding or native client library cannot be loaded. The message says what to install.
 */
public final class ClientMissingException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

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
    if (!bindingMissing && System.getProperty("os.name", "").startsWith("Windows")) {
      return new ClientMissingException("FoundationDB's native client cannot be loaded (" + reason
          + "): fdb-java has no library for Windows. Run this on Linux or macOS, for example in WSL or a container",
          error);
    }
    if (!bindingMissing) {
      return new ClientMissingException("FoundationDB's native client cannot be loaded (" + reason
          + "): install the package foundationdb-clients of the servers' major and minor version, such as 7.3, or put "
          + "its libfdb_c.so into a directory named by LD_LIBRARY_PATH, and start again", error);
    }
    return new ClientMissingException(modular
        ? "FoundationDB's Java binding is not among the modules of this process (" + reason + "): put "
            + "org.foundationdb:fdb-java, version 7.3, on the module path, and start with --add-modules fdb.java"
        : "FoundationDB's Java binding is not on the class path (" + reason
            + "): add the dependency org.foundationdb:fdb-java, version 7.3",
        error);
  }
}
