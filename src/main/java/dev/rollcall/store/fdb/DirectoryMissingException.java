package dev.rollcall.store.fdb;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Thrown when the store's directory does not exist and the options do not allow creating it. Nothing was changed.
 *
 * <p>Check the path and the cluster file, or start a node first.
 */
public final class DirectoryMissingException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  DirectoryMissingException(List<String> path, Optional<Path> clusterFile) {
    super("there is no directory " + String.join("/", path) + " in the FoundationDB that "
        + clusterFile.map(file -> "cluster file " + file).orElse("FDB_CLUSTER_FILE, or the default cluster file,")
        + " names: check the path and the cluster file, or start a node, which creates the directory");
  }
}
