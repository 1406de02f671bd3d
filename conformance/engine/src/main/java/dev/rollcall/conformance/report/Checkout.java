package dev.rollcall.conformance.report;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The version of the sources that a run verified.
 *
 * @param commit the full hash of HEAD; empty if it is not known
 * @param dirty whether the working tree had uncommitted changes or untracked files
 */
public record Checkout(String commit, boolean dirty) {
  public static final Checkout UNKNOWN = new Checkout("", false);

  /** Returns the Git checkout of the directory; {@link #UNKNOWN} if Git is missing or tracks no file there. */
  public static Checkout of(Path directory) throws InterruptedException {
    // If Git tracks no file here, the sources may have been unpacked inside an unrelated repository, whose commit does
    // not identify their version.
    if (Git.output(directory, "ls-files").orElse("").isEmpty()) {
      return UNKNOWN;
    }
    Optional<String> commit = Git.output(directory, "rev-parse", "--verify", "HEAD");
    Optional<String> changes = Git.output(directory, "status", "--porcelain", "--untracked-files=normal");
    return commit.isPresent() && changes.isPresent() ? new Checkout(commit.get(), !changes.get().isEmpty()) : UNKNOWN;
  }
}
