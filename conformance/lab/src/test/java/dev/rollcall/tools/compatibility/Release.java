package dev.rollcall.tools.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** The files and classes of a release. They are taken from Git once, and cached. Safe for concurrent test forks. */
public final class Release {
  private static final Path ROOT = Path.of("..", "..");
  /** The release whose programs must keep working, and whose members must run beside those of this build. */
  public static final Release PREVIOUS = new Release(read(ROOT.resolve(".ci/previous-release")), ROOT,
      Path.of("target", "previous-release"), Boolean.getBoolean("rollcall.release.required"));

  private final String commit;
  private final Path repository;
  private final Path cache;
  private final boolean isRequired;

  private interface Producer {
    void writeTo(Path directory) throws IOException;
  }

  /** @param isRequired whether a missing commit fails the calling test, which is otherwise reported as not run */
  Release(String commit, Path repository, Path cache, boolean isRequired) {
    this.commit = commit;
    this.repository = repository;
    this.cache = cache.toAbsolutePath().resolve(commit);
    this.isRequired = isRequired;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a file or directory of the release, given its path from the root of the repository. */
  Path file(String path) {
    return cached("files", this::export).resolve(path);
  }

  /** Returns the directory with the classes of the library. */
  public Path library() {
    return compiled("library", "src/main/java/dev");
  }

  /** Returns the directory with the classes of the conformance engine. */
  Path engine() {
    return compiled("engine", "conformance/engine/src/main/java");
  }

  private Path compiled(String name, String sources) {
    Path directory = file(sources);
    return cached(name, classes -> Javac.compile(Javac.sourcesIn(directory), ClassPath.thirdParty(), classes));
  }

  /** Synchronized, because a file lock excludes only other processes. */
  private synchronized Path cached(String name, Producer producer) {
    Path directory = cache.resolve(name);
    try (FileChannel lock = FileChannel.open(Files.createDirectories(cache).resolve(name + ".lock"), CREATE, WRITE)) {
      lock.lock();
      if (!Files.isDirectory(directory)) {
        // Rename last, so that an interrupted attempt is not mistaken for a complete one.
        Path partial = Files.createDirectories(cache.resolve(name + ".partial"));
        producer.writeTo(partial);
        Files.move(partial, directory, StandardCopyOption.ATOMIC_MOVE);
      }
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void export(Path directory) throws IOException {
    Path zip = cache.resolve("files.zip");
    archiveTo(zip);
    try (FileSystem archive = FileSystems.newFileSystem(zip); Stream<Path> entries = Files.walk(archive.getPath(""))) {
      for (Path entry : entries.filter(Files::isRegularFile).toList()) {
        Path file = directory.resolve(entry.toString());
        Files.createDirectories(file.getParent());
        Files.copy(entry, file, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    Files.delete(zip);
  }

  private void archiveTo(Path zip) throws IOException {
    Process git;
    try {
      git = TestProcesses.builder("git", "archive", "-0", "--output=" + zip, commit + "^{commit}")
          .directory(repository.toFile()).redirectErrorStream(true).start();
    } catch (IOException noGit) {
      throw missing(noGit.getMessage());
    }
    String output = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
    if (git.onExit().join().exitValue() != 0) {
      throw missing(output);
    }
  }

  private RuntimeException missing(String reason) {
    String message = "Git cannot read the release (" + reason + "). Run git fetch --depth=1 origin " + commit;
    return isRequired ? new IllegalStateException(message) : new TestAbortedException("not run: " + message);
  }
}
