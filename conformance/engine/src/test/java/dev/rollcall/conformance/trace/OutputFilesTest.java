package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only a file that the engine wrote is deleted or replaced. */
class OutputFilesTest {
  private static final Trace TRACE = new Trace(TraceHeader.of("M", "M", "TLC", List.of("x")),
      List.of(new TraceState(0, TraceState.INIT, Map.of(), Map.of("x", Value.of("é")))));

  @TempDir
  Path temp;

  private List<Path> export(String directory, int traces) throws IOException {
    return TraceFiles.write(temp.resolve(directory), Collections.nCopies(traces, TRACE));
  }

  @Test
  void an_export_replaces_the_earlier_one() throws IOException {
    Path first = export("a", 3).get(0);

    assertThat(export("a", 1)).containsExactly(first);
    assertThat(temp.resolve("a").toFile().list()).containsExactly("00000.itf.json");
    assertThat(ItfReader.readAll(first)).isEqualTo(TRACE);
  }

  @Test
  void an_export_keeps_a_trace_that_a_user_wrote_edited_or_copied_whatever_its_name() throws IOException {
    Path first = export("a", 1).get(0);
    List<Path> users = List.of(
        Files.copy(first, first.resolveSibling("00001.itf.json")),
        Files.copy(export("b", 3).get(2), first.resolveSibling("00002.itf.json")),
        Files.writeString(first.resolveSibling("00004.itf.json"), "{}"),
        Files.copy(first, first.resolveSibling("kept.itf.json")),
        Files.writeString(first, Files.readString(first).replace("é", "edited")));

    List<Path> written = export("a", 2);

    assertThat(written).containsExactly(first.resolveSibling("00003.itf.json"), first.resolveSibling("00005.itf.json"))
        .isEqualTo(TraceFiles.written(temp.resolve("a")));
    assertThat(users).allMatch(Files::exists);
    assertThat(first).content().contains("edited");
  }

  @ParameterizedTest
  @EnumSource
  void a_saved_trace_is_replaced_until_a_user_edits_it(ItfWriter.Layout layout) throws IOException {
    Path wanted = temp.resolve("replay.itf.json");
    ItfWriter.write(TRACE, OutputFiles.forTrace(wanted), layout);
    assertThat(OutputFiles.forTrace(wanted)).isEqualTo(wanted);

    Files.writeString(wanted, Files.readString(wanted).replace("é", "edited"));
    ItfWriter.write(TRACE, OutputFiles.forTrace(wanted), layout);

    assertThat(OutputFiles.forTrace(wanted)).hasFileName("replay.2.itf.json").exists();
    assertThat(wanted).content().contains("edited");
  }

  @Test
  void a_saved_text_never_replaces_another() throws IOException {
    Path wanted = temp.resolve("schedule-4.json");

    assertThat(OutputFiles.save(wanted, "one")).isEqualTo(wanted);
    assertThat(OutputFiles.save(wanted, "two")).hasFileName("schedule-4.2.json").hasContent("two");
    assertThat(OutputFiles.save(wanted, "one")).isEqualTo(wanted);
  }

  @Test
  void a_trace_is_still_recognized_after_git_has_converted_its_line_ends() throws IOException {
    Path file = TraceFiles.write(temp.resolve("a"), List.of(TRACE)).get(0);
    assertThat(file).content().contains("\n");
    Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));

    assertThat(TraceFiles.written(temp.resolve("a"))).containsExactly(file);
  }
}
