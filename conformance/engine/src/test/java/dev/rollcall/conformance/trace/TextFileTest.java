package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private static final String TEXT = "Länge ∈ 1..3\nund 𝄞\n";

  @TempDir
  private Path folder;

  private Path file(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("text"), bytes);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF"})
  void a_byte_order_mark_selects_the_encoding_and_is_stripped(Charset encoding, String mark)
      throws IOException {
    assertThat(TextFile.read(file((mark + TEXT).getBytes(encoding)))).isEqualTo(TEXT);
  }

  @Test
  void lf_crlf_and_cr_line_endings_give_the_same_lines() throws IOException {
    for (String end : new String[] {"\n", "\r\n", "\r"}) {
      Path file = file(("a" + end + end + "b" + end).getBytes(StandardCharsets.UTF_8));
      assertThat(TextFile.lines(file)).containsExactly("a", "", "b");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void an_encoding_error_names_the_file_the_line_and_the_remedy(String end) throws IOException {
    Path file = file((("a" + end).repeat(9_000) + "é" + end).getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> TextFile.read(file)).isInstanceOf(IOException.class)
        .hasMessage(file + ":9001:1: not UTF-8 text. Open the file, and save it as UTF-8");
  }

  /** An overlong form, an encoded surrogate, a truncated character, and two unpaired surrogates in UTF-16. */
  @ParameterizedTest
  @ValueSource(strings = {"0ac080", "0aedb080", "0ae288", "feff000adc00", "fffe0a0000d86100"})
  void invalid_bytes_are_never_replaced(String hex) throws IOException {
    Path file = file(HexFormat.of().parseHex(hex));
    assertThatThrownBy(() -> TextFile.read(file)).hasMessageStartingWith(file + ":2:1: not UTF-8 text");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "ab", "\uFFFD\uFDD0", "\uD800\uDC00"})
  void valid_text_is_read_however_short_or_unusual_it_is(String text) throws IOException {
    for (String each : List.of(text, ("a" + text).repeat(9_000))) {
      assertThat(TextFile.read(file(each.getBytes(StandardCharsets.UTF_8)))).isEqualTo(each);
      assertThat(TextFile.read(file(("\uFEFF" + each).getBytes(StandardCharsets.UTF_16LE)))).isEqualTo(each);
    }
  }

  @Property(tries = 300)
  void arbitrary_bytes_are_either_decoded_or_rejected_with_the_file_name(@ForAll byte[] bytes) throws IOException {
    Path file = Files.createTempFile("text", "");
    try {
      Files.write(file, bytes);
      String text = TextFile.read(file);
      assertThat(text.length()).isLessThanOrEqualTo(bytes.length);
    } catch (IOException e) {
      assertThat(e).hasMessageContaining(file.toString());
    } finally {
      Files.delete(file);
    }
  }
}
