package dev.rollcall.store.fdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks that FoundationDB's client can record new coordinators in the cluster file. The client reports a failure only
 * in its own traces.
 *
 * <p>Its {@code atomicReplace} creates a file beside the real one, gives it the same owner, group and mode, and renames
 * it to the configured path. Whether that is permitted depends on capabilities, ACLs and mounts, so this check takes
 * the same steps with an empty file, which it deletes. It never replaces the cluster file, and therefore misses rules
 * that protect only that file, such as the immutable attribute.
 */
final class ClusterFileCheck {
  static final ClusterFileCheck REAL =
      new ClusterFileCheck(Path.of("/proc/self/mounts"), ClusterFileCheck::setAttributes);

  /** Sets a file's owner, group and mode. Tests replace it, because the operating system refuses root nothing. */
  interface AttributeSetter {
    void set(Path file, PosixFileAttributes attributes) throws IOException;
  }

  private final Path mountTable;
  private final AttributeSetter attributeSetter;

  ClusterFileCheck(Path mountTable, AttributeSetter attributeSetter) {
    this.mountTable = mountTable;
    this.attributeSetter = attributeSetter;
  }

  /** Returns why the client cannot replace the file at this absolute path, or nothing if it can. */
  Optional<String> obstacle(Path file) {
    try {
      if (isMountPoint(file)) {
        return Optional.of("it is mounted as a single file");
      }
      Path directory = directoryOf(file.toRealPath());
      if (!Files.isWritable(directory)) {
        return Optional.of("the directory " + directory + " is not writable");
      }
      Path trial = Files.createTempFile(directory, ".rollcall", ".tmp");
      try {
        Optional<String> obstacle = tryAttributes(trial, file);
        return obstacle.isPresent() ? obstacle : tryRename(trial, file);
      } finally {
        Files.deleteIfExists(trial);
      }
    } catch (IOException e) {
      return Optional.of("a trial with a temporary file failed (" + e + ")");
    }
  }

  private Optional<String> tryAttributes(Path trial, Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view == null) {
      return Optional.empty(); // On Windows, the client copies no attributes.
    }
    PosixFileAttributes attributes = view.readAttributes();
    try {
      attributeSetter.set(trial, attributes);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("this process cannot give a new file the same owner (" + attributes.owner().getName()
          + "), group (" + attributes.group().getName() + ") and mode");
    }
  }

  static void setAttributes(Path file, PosixFileAttributes attributes) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    view.setGroup(attributes.group());
    view.setOwner(attributes.owner());
    view.setPermissions(attributes.permissions());
  }

  /** The client replaces a symbolic link itself, which may be in another directory or file system than its target. */
  private static Optional<String> tryRename(Path trial, Path file) throws IOException {
    Path renamed = file.resolveSibling(trial.getFileName() + ".renamed");
    try {
      Files.move(trial, renamed, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      return Optional.of("a file in " + directoryOf(trial) + " cannot be renamed into " + directoryOf(file));
    }
    Files.delete(renamed);
    return Optional.empty();
  }

  /** Only Linux has the table. Comparing devices instead would miss a bind mount within one file system. */
  private boolean isMountPoint(Path file) throws IOException {
    if (!Files.isReadable(mountTable) || Files.isSymbolicLink(file)) {
      return false;
    }
    String escaped = file.toRealPath().toString()
        .replace("\\", "\\134").replace(" ", "\\040").replace("\t", "\\011").replace("\n", "\\012");
    // Files.readString would reject the table if the name of any mount is not UTF-8.
    return new String(Files.readAllBytes(mountTable), StandardCharsets.UTF_8).contains(" " + escaped + " ");
  }

  private static Path directoryOf(Path file) {
    return Objects.requireNonNull(file.getParent());
  }
}
