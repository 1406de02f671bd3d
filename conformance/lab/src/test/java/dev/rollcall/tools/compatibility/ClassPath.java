package dev.rollcall.tools.compatibility;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Jars and directories of classes. */
record ClassPath(List<Path> entries) {
  /** Returns the jars or directories from which these classes were loaded. */
  static ClassPath of(Class<?>... types) {
    return new ClassPath(Stream.of(types).map(ClassPath::locationOf).toList());
  }

  static Path locationOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** Returns the class path of the tests without any class of Rollcall, so that no other version of one is found. */
  static ClassPath thirdParty() {
    return new ClassPath(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
        .filter(entry -> Files.isRegularFile(entry) && !hasRollcall(entry)).toList());
  }

  private static boolean hasRollcall(Path jar) {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.getEntry("dev/rollcall/") != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a class path that begins with these entries. */
  ClassPath with(Path... first) {
    return new ClassPath(Stream.concat(Stream.of(first), entries.stream()).toList());
  }

  /** Returns the entries as the value of an option of {@code java} or {@code javac}. */
  String asOption() {
    return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }
}
