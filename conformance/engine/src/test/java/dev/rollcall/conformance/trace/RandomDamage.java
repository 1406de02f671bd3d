package dev.rollcall.conformance.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Random;

/** Corrupts JSON for the fuzz tests of its parsers. */
public final class RandomDamage {
  private static final String[] PIECES = {"{", "}", "[", "]", ",", ":", "\"", "\\", "null", "1.5", "1e999", "-", "\r",
      "\"#set\"", "\"#map\"", "\"#bigint\"", "\"state\"", "\\ud800", "\uFEFF", "[".repeat(400), "9".repeat(2_000)};

  private RandomDamage() {}

  public static byte[] of(String json, Random random) {
    byte[] bytes = json.getBytes(UTF_8);
    for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
      int from = random.nextInt(bytes.length + 1);
      int to = Math.min(bytes.length, from + random.nextInt(random.nextInt(10) == 0 ? 200 : 4));
      ByteArrayOutputStream edited = new ByteArrayOutputStream();
      edited.write(bytes, 0, from);
      switch (random.nextInt(3)) {
        case 0 -> edited.write(random.nextInt(256));
        case 1 -> edited.writeBytes(PIECES[random.nextInt(PIECES.length)].getBytes(UTF_8));
        default -> {}
      }
      edited.write(bytes, to, bytes.length - to);
      bytes = edited.toByteArray();
    }
    return bytes;
  }
}
