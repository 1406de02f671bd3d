package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void an_encoding_error_names_the_file_and_the_remedy() throws IOException {
    Path file = file(TEXT.getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> TextFile.read(file)).isInstanceOf(IOException.class)
        .hasMessage(file + " is not UTF-8 text; save it as UTF-8");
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
