package dev.rollcall.conformance.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    if (git(directory, "ls-files").orElse("").isEmpty()) {
      return UNKNOWN;
    }
    Optional<String> commit = git(directory, "rev-parse", "--verify", "HEAD");
    Optional<String> changes = git(directory, "status", "--porcelain", "--untracked-files=normal");
    return commit.isPresent() && changes.isPresent() ? new Checkout(commit.get(), !changes.get().isEmpty()) : UNKNOWN;
  }

  /** Returns the output of a Git command; empty if it fails. */
  private static Optional<String> git(Path directory, String... arguments) throws InterruptedException {
    // With optional locks, "status" could make a concurrent "git commit" of the user fail.
    List<String> command = new ArrayList<>(List.of("git", "--no-optional-locks"));
    command.addAll(List.of(arguments));
    try {
      Process git = new ProcessBuilder(command).directory(directory.toAbsolutePath().toFile())
          .redirectError(ProcessBuilder.Redirect.DISCARD).start();
      try (InputStream output = git.getInputStream()) {
        String text = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
        return git.waitFor() == 0 ? Optional.of(text) : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
