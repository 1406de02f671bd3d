package dev.rollcall.conformance.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;

/** Keeps a run's output from replacing a user's file that has the same name. Stateless. */
public final class OutputFiles {
  private OutputFiles() {}

  /**
   * Returns where to save a trace: the wanted file, or {@code NAME.2.itf.json} and so on if that is a user's. The
   * result is the same after the trace was saved there.
   */
  public static Path forTrace(Path wanted) {
    return firstFree(wanted, FileChecksum::matches);
  }

  /** Saves a text that has no checksum, under the first such name that no other text has. Returns the file. */
  public static Path save(Path wanted, String text) throws IOException {
    return Files.writeString(firstFree(wanted, file -> hasText(file, text)), text);
  }

  private static boolean hasText(Path file, String text) {
    try {
      return Arrays.equals(Files.readAllBytes(file), text.getBytes(UTF_8));
    } catch (IOException e) {
      return false;
    }
  }

  private static Path firstFree(Path wanted, Predicate<Path> isReplaceable) {
    String name = String.valueOf(wanted.getFileName());
    Path file = wanted;
    for (int number = 2; Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isReplaceable.test(file); number++) {
      file = wanted.resolveSibling(name.replaceFirst("(\\.itf)?\\.\\w+$", "." + number + "$0"));
    }
    return file;
  }

  /**
   * Protects a file that has the fixed name of a result, by which scripts read it.
   *
   * @param mark ASCII text that every such result contains
   * @throws IOException if the file has other content
   */
  public static void requireReplaceable(Path file, String mark) throws IOException {
    if (Files.isRegularFile(file) && Files.size(file) > 0 && !Files.readString(file, ISO_8859_1).contains(mark)) {
      throw new IOException(file + " is not a result of Rollcall, and would be overwritten. Move or delete it, or "
          + "write the results to another directory with --out");
    }
  }
}
