package dev.rollcall.tools.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.Git;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.tools.cli.BadInputException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A directory with one version of a specification. A temporary directory is deleted on close. */
record SpecVersion(Path directory, boolean isTemporary) implements AutoCloseable {

  /**
   * Finds the old version of the specification. If {@code base} is a directory that contains {@code file}, uses that
   * directory. Otherwise treats it as a git revision, and extracts the directory {@code now} from git.
   */
  static SpecVersion of(String base, Path now, String file) throws IOException, InterruptedException {
    if (Files.isRegularFile(Path.of(base, file))) {
      return new SpecVersion(Path.of(base), false);
    }
    SpecVersion revision = temporary();
    try {
      revision.read(base, now, file);
      return revision;
    } catch (IOException | InterruptedException | RuntimeException e) {
      revision.close();
      throw e;
    }
  }

  static SpecVersion temporary() throws IOException {
    return new SpecVersion(Files.createTempDirectory("rollcall-diff"), true);
  }

  /**
   * Copies all .tla and .cfg files from the source directory. Then copies the given configuration, naming the copy
   * after the model.
   */
  void add(Path source, Path cfg, TlcRun model) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(source, "[!.]*.{tla,cfg}")) {
      for (Path file : files) {
        Files.write(directory.resolve(source.relativize(file)), Files.readAllBytes(file));
      }
    }
    Files.write(directory.resolve(model.model() + ".cfg"), Files.readAllBytes(cfg));
  }

  /** Makes a message name the configuration that was given to {@link #add}, instead of its copy. */
  String withOriginal(Path cfg, TlcRun model, String message) {
    String copy = "(?:^|(?<=: ))(?:" + Pattern.quote(directory + File.separator) + ")?"
        + Pattern.quote(model.model() + ".cfg");
    return message.replaceFirst(copy, Matcher.quoteReplacement(cfg.toString()));
  }

  /** Makes a message name a file that was extracted from Git as {@code REVISION:FILE}. */
  String withRevision(String revision, String message) {
    return isTemporary ? message.replace(directory + File.separator, revision + ":") : message;
  }

  private void read(String name, Path now, String wanted) throws IOException, InterruptedException {
    // When run in a subdirectory, git archive exports only that directory's files.
    Process git = archive(name, now, wanted);
    extract(git);
    String errors = new String(git.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (git.waitFor() != 0) {
      throw new BadInputException(
          "'" + name + "' is not a directory with a " + wanted + ", nor a revision that has " + now + ": " + errors);
    } else if (!wanted.equals(Manifest.FILE) && !Files.exists(directory.resolve(wanted))) {
      throw new BadInputException("the revision '" + name + "' has no " + wanted + "; name a later one, or a file");
    }
  }

  /**
   * Extracts a library directory or jar from a revision of the repository that contains {@code specDir}. Returns empty
   * if that revision does not have it.
   */
  Optional<Path> addLibrary(String revision, Path specDir, Path library) throws IOException, InterruptedException {
    Path root = specDir.toRealPath().resolve(Git.output(specDir, "rev-parse", "--show-cdup").orElse("")).normalize();
    if (!Files.exists(library) || !library.toRealPath().startsWith(root)) {
      return Optional.empty();
    }
    Path name = root.relativize(library.toRealPath());
    Process git = git(root, "archive", "--format=zip", revision, "--", "./" + name)
        .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    extract(git);
    if (git.waitFor() != 0 || !Files.exists(directory.resolve(name))) {
      return Optional.empty();
    }
    addUntracked(root, name);
    return Optional.of(directory.resolve(name));
  }

  /** Copies the library's files that Git does not track, such as downloaded modules and compiled classes. */
  private void addUntracked(Path root, Path library) throws IOException, InterruptedException {
    for (String name : Git.output(root, "ls-files", "-z", "--others", "--", "./" + library).orElse("").split("\0")) {
      Path copy = directory.resolve(name);
      if (Files.isRegularFile(root.resolve(name)) && !Files.exists(copy)) {
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(root.resolve(name), copy);
      }
    }
  }

  private void extract(Process git) throws IOException {
    try (ZipInputStream files = new ZipInputStream(git.getInputStream())) {
      for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
        if (!file.isDirectory()) {
          Path copy = directory.resolve(file.getName());
          Files.createDirectories(copy.resolveSibling(""));
          Files.copy(files, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
      // Drain the ZIP central directory, which follows the entries; git fails if it cannot write it.
      git.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
  }

  private static ProcessBuilder git(Path directory, String... arguments) {
    ProcessBuilder git = new ProcessBuilder("git").directory(directory.toFile());
    git.command().addAll(List.of(arguments));
    return git;
  }

  private static Process archive(String name, Path now, String wanted) {
    try {
      return git(now, "archive", "--format=zip", name).start();
    } catch (IOException e) {
      throw new BadInputException("'" + name + "' is not a directory with a " + wanted
          + ", and revisions need git and a clone of the sources: " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    if (isTemporary) {
      Tlc.delete(directory);
    }
  }
}
