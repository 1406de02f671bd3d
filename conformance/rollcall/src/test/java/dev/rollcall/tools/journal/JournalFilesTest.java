package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.operate.JournalLines;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalFilesTest {
  @ParameterizedTest
  @CsvSource({"UTF-8, '', \\n", "UTF-8, \uFEFF, \\r\\n", "UTF-16LE, \uFEFF, \\r\\n", "UTF-16BE, \uFEFF, \\n"})
  void a_journal_is_read_in_utf8_or_utf16_with_either_line_ending(
      Charset encoding, String mark, String end, @TempDir Path folder) throws IOException {
    JournalEvent event =
        new JournalEvent(1_000, "X", NodeId.of("a"), 0, 1, Optional.empty(), List.of(new Change.OfView(4)));
    String text = mark + JournalLines.line(new JournalEntry(new Versionstamp(7, 0), event)) + end.translateEscapes();
    Path file = Files.write(folder.resolve("orders.jsonl"), text.getBytes(encoding));
    try (JournalFiles journal = new JournalFiles(List.of(file), Long.MAX_VALUE)) {
      assertThat(journal.next().changes()).containsExactly(new Change.OfView(4));
      assertThat(journal.hasNext()).isFalse();
    }
  }
}
