package dev.rollcall.conformance.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Detects writes to files by their modification time, size and inode. Unlike a hash, this also detects an edit that was
 * undone, as by {@code git stash}. It cannot distinguish such an edit from a save that changed nothing, so a check
 * whose files were written must be repeated, and need not fail.
 *
 * <p>It ignores the change time, which {@code chmod} and a new hard link also advance. So it misses a file that was
 * moved away and back, or overwritten in place and given its old modification time. Immutable.
 */
public final class FileStamps {
  private final Listing listing;
  private final Map<Path, List<Object>> atStart;

  /** Lists the files to watch. It is called again for each comparison, to find new files. */
  public interface Listing {
    Collection<Path> files() throws IOException;
  }

  /** Records the current stamps. Call this before reading the files. */
  public FileStamps(Listing listing) {
    this.listing = listing;
    this.atStart = stamps(listing);
  }

  /** Returns the files that were written, added or deleted since the start, sorted. */
  public List<Path> modified() {
    Map<Path, List<Object>> now = stamps(listing);
    return Stream.concat(atStart.keySet().stream(), now.keySet().stream())
        .filter(file -> !atStart.getOrDefault(file, List.of()).equals(now.getOrDefault(file, List.of())))
        .distinct().sorted().toList();
  }

  private static Map<Path, List<Object>> stamps(Listing listing) {
    Map<Path, List<Object>> stamps = new HashMap<>();
    try {
      for (Path file : listing.files()) {
        stamps.put(file, stamp(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot check whether the files of the spec were modified", e);
    }
    return stamps;
  }

  /** Returns an empty list for a missing file. A link has a stamp of its own, because it can be redirected. */
  private static List<Object> stamp(Path file) throws IOException {
    String attributes = file.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? "unix:ino,lastModifiedTime,size,isSymbolicLink" : "creationTime,lastModifiedTime,size,isSymbolicLink";
    try {
      Map<String, Object> own = Files.readAttributes(file, attributes, LinkOption.NOFOLLOW_LINKS);
      return Boolean.TRUE.equals(own.get("isSymbolicLink")) ? List.of(own, Files.readAttributes(file, attributes))
          : List.of(own);
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }
}
