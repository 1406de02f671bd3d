package dev.rollcall.tools.verify;

import dev.rollcall.conformance.trace.FileTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sources from which {@code scripts/rollcall} compiled the running classes. The build records their checksums.
 * Computing them at JVM startup would miss an edit made between the build and the start.
 *
 * @param directories the source directories, relative to {@code home}
 * @param checksums the output of {@code sha256sum}, run in {@code home}
 */
record CompiledSources(Path home, List<String> directories, Path checksums) {
  /** Returns empty if the script did not start this JVM, for example in the release archive, which has no sources. */
  static Optional<CompiledSources> ofThisProcess() {
    return Optional.ofNullable(System.getProperty("rollcall.checksums"))
        .map(file -> new CompiledSources(Path.of(System.getProperty("rollcall.home", ".")),
            List.of(System.getProperty("rollcall.sources", "").split(" ")), Path.of(file)));
  }

  /** Returns the files that were modified, added or deleted since the build, sorted. */
  List<String> edited() {
    try {
      Map<String, String> compiled = compiled();
      Map<String, String> current = current();
      return Stream.concat(compiled.keySet().stream(), current.keySet().stream())
          .filter(name -> !Objects.equals(compiled.get(name), current.get(name))).distinct().sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compare the sources with " + checksums, e);
    }
  }

  private Map<String, String> compiled() throws IOException {
    Map<String, String> sums = new HashMap<>();
    for (String line : Files.readAllLines(checksums)) {
      String[] sumAndName = line.split(" [ *]", 2);
      if (isSource(sumAndName[1])) {
        sums.put(sumAndName[1], sumAndName[0]);
      }
    }
    return sums;
  }

  private Map<String, String> current() throws IOException {
    Map<String, String> sums = new HashMap<>();
    for (String directory : directories) {
      for (Path file : FileTree.files(home.resolve(directory)).toList()) {
        String name = home.relativize(file).toString().replace(File.separatorChar, '/');
        if (isSource(name) && Files.isRegularFile(file)) {
          sums.put(name, sha256(file));
        }
      }
    }
    return sums;
  }

  /** Excludes an editor's swap and backup files, which change without a save. */
  private boolean isSource(String name) {
    return directories.stream().anyMatch(directory -> name.startsWith(directory + "/"))
        && !name.contains("/.") && !name.endsWith("~") && !name.endsWith("#");
  }

  private static String sha256(Path file) throws IOException {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
