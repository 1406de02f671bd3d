package dev.rollcall.conformance.tlc.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StringEscapesTest {
  private static String text(IntStream characters) {
    return characters.mapToObj(character -> String.valueOf((char) character)).collect(Collectors.joining());
  }

  @Test
  void ascii_is_unchanged_and_so_keeps_its_fingerprint() {
    String ascii = text(IntStream.range(0, 128));
    assertThat(StringEscapes.escape(ascii)).isSameAs(ascii);
  }

  @Test
  void every_character_is_restored_from_sign_extended_low_bytes() {
    String all = text(IntStream.rangeClosed(0, Character.MAX_VALUE));
    String stored = text(StringEscapes.escape(all).chars().map(character -> (byte) character));
    assertThat(StringEscapes.unescape(stored)).isEqualTo(all);
  }
}
