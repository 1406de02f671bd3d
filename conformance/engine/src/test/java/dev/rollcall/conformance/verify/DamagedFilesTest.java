package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the messages about conflict markers and damaged generated files. {@link MergeTest} has real merges. */
class DamagedFilesTest extends DoorVerification {
  private static final String CONFLICT = "<<<<<<< HEAD\nours\n=======\ntheirs\n>>>>>>> other\n";

  private void addConflict(Path file) throws IOException {
    Files.writeString(file, Files.readString(file).replaceFirst("\n", "\n" + CONFLICT));
  }

  @Test
  void one_message_lists_the_conflicts_of_the_spec_and_the_traces() throws IOException {
    addConflict(door.file("Door.tla"));
    addConflict(door.file("mutants/Acquire.free.mutant"));
    addConflict(temp.resolve("traces/EachWasInside.itf.json"));
    door.with("Door.cfg", "\\* Copy of model Small", CONFLICT).with("Door_BACKUP_123.tla", CONFLICT);
    assertThatThrownBy(this::verify).isInstanceOf(BadManifestException.class).hasMessageContainingAll(
        "conflict markers in 4 files", "Door.tla, line 2\n", "Acquire.free.mutant, line 2\n",
        "generated:\n  " + door.file("Door.cfg") + "\n  " + temp.resolve("traces/EachWasInside.itf.json") + "\n",
        "rollcall verify --accept");
  }

  @ParameterizedTest
  @ValueSource(strings = {"models.json", "Small.cfg", "Door.tla"})
  void a_conflict_in_a_handwritten_file_is_resolved_by_hand(String file) throws IOException {
    addConflict(door.file(file));
    assertThatThrownBy(this::verify).hasMessageContainingAll("by hand", file + ", line 2")
        .hasMessageNotContaining("Leave these");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Door.tla", "Small.cfg"})
  void without_a_manifest_the_syntax_error_names_the_marker(String file) throws IOException {
    addConflict(door.file(file));
    assertThatThrownBy(() -> Tlc.evaluate(TlcRun.of(door.directory(), "Door", door.file("Small.cfg")), Evaluator::spec))
        .hasMessageContaining(file + ", line 2: syntax error: a merge left this conflict marker");
  }

  @Test
  void a_marker_in_a_mutant_or_a_trace_is_named_when_that_file_is_read() throws IOException {
    keepOneSpecMutant();
    addConflict(door.file("mutants/Acquire.free.mutant"));
    assertOnlyProblem(verify(CORRECT), "Acquire.free.mutant: line 2: a merge left this conflict marker");

    Path trace = temp.resolve("traces/EachWasInside.itf.json");
    addConflict(trace);
    assertThatThrownBy(() -> ItfReader.readAll(trace)).hasMessageContainingAll(":2:1", "conflict marker");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void a_marker_is_found_in_a_file_with_other_line_ends_and_another_encoding(String encoding) throws IOException {
    Files.write(door.file("pins.json"), ("{\n" + CONFLICT).replace("\n", "\r\n").getBytes(encoding));
    assertThatThrownBy(this::verify).hasMessageContainingAll("conflict markers in 1 file.", "Leave these");
  }

  @Test
  void a_harmless_marker_stops_a_run_only_if_the_manifest_asks_for_intact_files() throws IOException {
    keepOneSpecMutant();
    door.replacing("Door.tla", "Init ==", "(*\n" + CONFLICT + "*)\nInit ==").with("notes.txt", CONFLICT)
        .replacing("Small.cfg", "INVARIANTS", "(*\n" + CONFLICT + "*)\nINVARIANTS");
    assertThat(verify(CORRECT).problems()).isEmpty();

    door.replacing("models.json", "\"models\": [", "\"filesMustBeIntact\": true, \"models\": [");
    assertThatThrownBy(this::verify).hasMessageContainingAll("Door.tla, line ", "notes.txt, line 1");
  }

  @Test
  void another_syntax_error_keeps_its_message() {
    door.replacing("Door.tla", "Init ==", "<<<<\nInit ==");
    assertThatThrownBy(this::verify).isInstanceOf(BadSpecException.class).hasMessageContaining("syntax error")
        .hasMessageNotContaining("conflict");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pins.json", "claims.json", "definitions.json", "mutants/counterexamples.json"})
  void a_damaged_generated_file_is_to_be_restored_and_never_deleted(String file) throws IOException {
    keepOneSpecMutant();
    Files.writeString(door.file(file), "damaged", StandardCharsets.UTF_8);
    assertThatThrownBy(() -> verify(CORRECT)).hasMessageContainingAll(file + ": line 1", "restore it")
        .hasMessageNotContaining("delete");
  }

  @Test
  void a_damaged_list_of_evidence_is_to_be_restored_if_the_project_has_opted_in() throws IOException {
    keepOneSpecMutant();
    Stream.of("pins.json", "claims.json", "definitions.json", "mutants/counterexamples.json")
        .forEach(file -> door.with(file, "{}"));
    door.replacing("models.json", "\"models\": [", "\"filesMustBeIntact\": true, \"models\": [")
        .with(EvidenceList.FILE, "damaged");
    assertThatThrownBy(() -> verify(CORRECT)).hasMessageContainingAll(EvidenceList.FILE + ": line 1", "restore it")
        .hasMessageNotContaining("delete");
  }

  @Test
  void accepting_leaves_a_file_of_the_project_that_has_the_name_of_the_list() throws Exception {
    keepOneSpecMutant();
    door.with(EvidenceList.FILE, "TLC found no violation.");
    Verification verification = new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {});
    assertThat(verification.accept().problems()).isEmpty();
    assertThat(door.file(EvidenceList.FILE)).hasContent("TLC found no violation.");
  }
}
