package dev.rollcall.conformance.trace;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the files below a directory, following symbolic links as TLC and the JVM do. {@code Files.walk} does not by
 * default.
 */
public final class FileTree {
  private FileTree() {}

  /** Returns the sorted files below a directory, including dangling links. The stream need not be closed. */
  public static Stream<Path> files(Path directory) throws IOException {
    Stream.Builder<Path> files = Stream.builder();
    Files.walkFileTree(directory, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        files.add(file);
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        // A cycle leads to no new file, and an editor may delete its temporary file during the walk.
        if (e instanceof FileSystemLoopException || (e instanceof NoSuchFileException && !file.equals(directory))) {
          return FileVisitResult.CONTINUE;
        }
        throw e;
      }
    });
    return files.build().sorted();
  }
}
