package dev.rollcall.store.fdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locates the cluster file, which lists the coordinators, using the search order of FoundationDB's client. */
final class ClusterFile {
  private static final Path NAME = Path.of("fdb.cluster");
  private static final Path INSTALLED = Path.of("/etc/foundationdb").resolve(NAME);

  private ClusterFile() {}

  /**
   * Returns the absolute path of the cluster file. If the result is empty, the FoundationDB client searches for the
   * file itself.
   *
   * @param named the file configured in the options
   * @throws IllegalArgumentException if the file cannot be read
   */
  static Optional<Path> find(Optional<Path> named) {
    Optional<Path> file = named.or(() -> defaultFile(System.getenv("FDB_CLUSTER_FILE"), Path.of(""), INSTALLED))
        .map(found -> found.toAbsolutePath().normalize());
    file.ifPresent(ClusterFile::requireReadable);
    return file;
  }

  /** Returns the default cluster file; {@code variable} is the value of {@code FDB_CLUSTER_FILE}. */
  static Optional<Path> defaultFile(@Nullable String variable, Path workingDirectory, Path installed) {
    return variable != null
        ? Optional.of(Path.of(variable))
        : Stream.of(workingDirectory.resolve(NAME), installed).filter(Files::exists).findFirst();
  }

  /** Returns whether the file lists a coordinator with {@code :tls}. */
  static boolean usesTls(Path file) {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
          .anyMatch(line -> line.replaceFirst("#.*", "").replaceFirst("^[^@]*@", "").contains(":tls"));
    } catch (IOException e) {
      throw new IllegalArgumentException("cluster file " + file + " cannot be read", e);
    }
  }

  /** Rejects an unreadable cluster file early, because the client's own error does not name the file. */
  private static void requireReadable(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IllegalArgumentException("cluster file " + file + " does not exist or cannot be read");
    }
  }
}
