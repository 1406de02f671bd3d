package dev.rollcall.conformance.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * The checksum in a trace file, which shows that the engine wrote this very file. It covers the name of the file and of
 * its directory, and all that follows it in the file. So a trace that a user edits, renames or copies becomes theirs.
 */
final class FileChecksum {
  /** The first key of {@code #meta}. */
  static final String KEY = "checksum";

  private static final Pattern START = Pattern.compile("\\{\\s*\"#meta\": ?\\{\\s*\"" + KEY + "\":\"(\\w{8})\",");
  private static final int MAX_START_BYTES = 64;

  private FileChecksum() {}

  /** Adds the checksum for a file to the text of a trace from {@link ItfWriter}. */
  static String addedTo(String trace, Path file) {
    int firstKey = trace.indexOf("\"format\"");
    String rest = trace.substring(firstKey);
    CRC32 sum = ofName(file);
    sum.update(rest.getBytes(UTF_8));
    return trace.substring(0, firstKey) + '"' + KEY + "\":\"" + text(sum) + "\"," + rest;
  }

  /** Returns whether a file has the checksum of its name and content. A link or an unreadable file does not. */
  static boolean matches(Path file) {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    CRC32 sum = ofName(file);
    try (InputStream in = Files.newInputStream(file); InputStream summed = new CheckedInputStream(in, sum)) {
      byte[] head = in.readNBytes(MAX_START_BYTES);
      Matcher start = START.matcher(new String(head, ISO_8859_1));
      if (!start.lookingAt()) {
        return false;
      }
      sum.update(head, start.end(), head.length - start.end());
      summed.transferTo(OutputStream.nullOutputStream());
      return start.group(1).equals(text(sum));
    } catch (IOException e) {
      return false;
    }
  }

  private static CRC32 ofName(Path file) {
    Path whole = file.toAbsolutePath().normalize();
    CRC32 sum = new CRC32();
    sum.update((whole.resolveSibling("").getFileName() + "/" + whole.getFileName()).getBytes(UTF_8));
    return sum;
  }

  private static String text(CRC32 sum) {
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }
}
