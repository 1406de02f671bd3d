package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.report.Git;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the resolution of the conflicts that Git leaves in generated files. */
class MergeConflictsTest {
  private static final String CONFLICT = "<<<<<<< HEAD\nours\n=======\ntheirs\n>>>>>>> other\n";
  private static final String FILLER = "\n1\n2\n3\n4\n";
  private static final String DISPUTED = " (the merged branches disagree, so compare it with both)";
  private static final String TRACE = "Visit.itf.json";

  @TempDir
  private Path spec;
  private MergeConflicts conflicts;

  @BeforeEach
  void describeTheSpec() {
    conflicts = new MergeConflicts(spec, spec, "ACCEPT");
  }

  private interface Edit {
    void apply() throws IOException;
  }

  private Optional<String> git(String arguments) throws InterruptedException {
    return Git.output(spec,
        ("-c user.name=Test -c user.email=test@example.org -c commit.gpgsign=false " + arguments).split(" "));
  }

  private void commit(String checkout, Edit edit) throws Exception {
    assertThat(git(checkout)).isPresent();
    edit.apply();
    assertThat(git("add .")).isPresent();
    assertThat(git("commit -m Edit")).isPresent();
  }

  private void conflict(String command, Edit base, Edit ours, Edit theirs) throws Exception {
    assertThat(git("init")).isPresent();
    commit("checkout -b base", base);
    commit("checkout -b theirs base", theirs);
    commit("checkout -b ours base", ours);
    assertThat(git(command + " theirs")).isEmpty();
  }

  private Edit file(String name, String text) {
    return () -> Files.writeString(spec.resolve(name), text);
  }

  /** Returns the claims of one model. Each word is a claim's letter, its hash and any value, as in {@code A1=x}. */
  private static Map<String, Claims> claims(String words) {
    Map<String, Claims.Hashes> hashes = new TreeMap<>();
    Stream.of(words.split(" "))
        .forEach(word -> hashes.put(word.substring(0, 1), Claims.Hashes.parse(word.replace('=', ' '))));
    return Map.of("Small", new Claims(hashes));
  }

  private Edit accepted(String words) {
    return () -> Claims.write(spec, claims(words));
  }

  private List<String> changesTo(String words) throws IOException {
    return Claims.changes(Claims.read(spec), claims(words));
  }

  @ParameterizedTest
  @ValueSource(strings = {"merge", "rebase", "cherry-pick", "-c merge.conflictStyle=diff3 merge"})
  void the_claims_that_git_merged_cleanly_are_kept(String command) throws Exception {
    conflict(command, accepted("A1 B1 C1 D1 E1 F1 G1"), accepted("A2 B1 C1 D2 E1 F1 G1"),
        accepted("A1 B1 C1 D3 E1 F1 G2"));
    assertThat(conflicts.resolveGenerated()).containsExactly(spec.resolve(Claims.FILE));
    assertThat(changesTo("A1 B1 C1 D2 E1 F1 G1"))
        .containsExactly("changed A; changed D" + DISPUTED + "; changed G, in Small");
    assertThat(changesTo("A2 B1 C1 D3 E1 F1 G2")).containsExactly("changed D" + DISPUTED + ", in Small");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      A1 B2 C1 | A1 B3 C1 | changed B (the merged branches disagree, so compare it with both)
      A1 B2 C1 | A1 C1    | new B
      A1 C1    | A1 B2 C1 | dropped B
      """)
  void a_claim_in_conflict_is_listed_even_if_the_spec_has_our_side(String ours, String theirs, String change)
      throws Exception {
    conflict("merge", accepted("A1 B1 C1"), accepted(ours), accepted(theirs));
    conflicts.resolveGenerated();
    assertThat(changesTo(ours)).containsExactly(change + ", in Small");
  }

  @Test
  void a_bound_in_conflict_is_listed_with_the_values_of_both_sides() throws Exception {
    conflict("merge", accepted("A1=3"), accepted("A2=4"), accepted("A3=5"));
    conflicts.resolveGenerated();
    assertThat(changesTo("A2=4")).containsExactly("changed A (4 or 5 -> 4)" + DISPUTED + ", in Small");
  }

  @Test
  void a_model_that_git_lists_under_two_values_has_accepted_neither() throws IOException {
    file(Claims.FILE, "{\"A\": {\"A2 4\": [\"Small\"], \"A3 5\": [\"Small\"]}}").apply();
    assertThat(changesTo("A3=5")).containsExactly("changed A (4 or 5 -> 5)" + DISPUTED + ", in Small");
  }

  @ParameterizedTest
  @CsvSource({"merge, 32", "diff3, 32", "diff3, 8", "merge, 3", "diff3, 1"})
  void markers_of_any_length_are_resolved(String style, int size) throws Exception {
    file(".gitattributes", "* conflict-marker-size=" + size).apply();
    conflict("-c merge.conflictStyle=" + style + " merge", file(Pins.FILE, "base\n"), file(Pins.FILE, "ours\n"),
        file(Pins.FILE, "theirs\n"));
    assertThat(spec.resolve(Pins.FILE)).content().startsWith("<".repeat(size) + " HEAD");
    assertThat(conflicts.resolveGenerated()).containsExactly(spec.resolve(Pins.FILE));
    assertThat(spec.resolve(Pins.FILE)).hasContent("ours");
  }

  @Test
  void a_tuple_at_the_start_of_a_line_is_no_marker() throws Exception {
    file("M.tla", "<< a,\n<<\nb\n>> >>\n====\n").apply();
    file(Pins.FILE, CONFLICT).apply();
    assertThat(conflicts.resolveGenerated()).containsExactly(spec.resolve(Pins.FILE));
  }

  /** One side deletes the trace, and the other changes it. */
  private Path deleteAndChangeTheTrace(boolean weDelete, String witnesses) throws Exception {
    file("M.tla", "---- MODULE M ----\n====\n").apply();
    file("Visit.cfg", "").apply();
    file(Manifest.FILE, "{\"witnesses\": [" + witnesses + "]}").apply();
    Edit delete = () -> Files.delete(spec.resolve(TRACE));
    Edit change = file(TRACE, "changed\n");
    conflict("merge", file(TRACE, "base\n"), weDelete ? delete : change, weDelete ? change : delete);
    return spec.resolve(TRACE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_trace_that_one_side_deleted_goes_with_its_witness(boolean weDelete) throws Exception {
    Path trace = deleteAndChangeTheTrace(weDelete, "");
    assertThat(conflicts.resolveGenerated()).containsExactly(trace);
    assertThat(trace).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_trace_that_one_side_deleted_stays_with_its_witness(boolean weDelete) throws Exception {
    Path trace = deleteAndChangeTheTrace(weDelete, """
        {"name": "Visit", "system": "s", "module": "M", "kind": "state", "depth": 1}""");
    assertThat(conflicts.resolveGenerated()).containsExactly(trace);
    assertThat(trace).hasContent("changed");
  }

  @Test
  void a_trace_that_git_could_not_restore_is_not_deleted() throws Exception {
    Path trace = Files.writeString(deleteAndChangeTheTrace(true, ""), "edited after the merge");
    assertThat(conflicts.resolveGenerated()).isEmpty();
    assertThat(trace).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {Pins.FILE, Definitions.FILE, RequiredFiles.COUNTEREXAMPLES})
  void a_file_of_results_keeps_what_git_merged_cleanly(String name) throws Exception {
    Files.createDirectory(spec.resolve("mutants"));
    conflict("merge", file(name, "base" + FILLER), file(name, "ours" + FILLER), file(name, "theirs" + FILLER + "new"));
    conflicts.resolveGenerated();
    assertThat(spec.resolve(name)).hasContent("ours" + FILLER + "new");
  }

  @Test
  void a_trace_is_taken_whole() throws Exception {
    conflict("merge", file(TRACE, "base" + FILLER), file(TRACE, "ours" + FILLER), file(TRACE, "theirs" + FILLER + "5"));
    conflicts.resolveGenerated();
    assertThat(spec.resolve(TRACE)).content().isEqualTo("ours" + FILLER);
  }

  @Test
  void conflicts_are_resolved_without_a_repository_and_with_other_line_ends() throws Exception {
    file(TRACE, (CONFLICT + "both\n" + CONFLICT).replace("\n", "\r\n")).apply();
    conflicts.resolveGenerated();
    assertThat(spec.resolve(TRACE)).hasContent("ours\nboth\nours");
  }

  @Test
  void a_file_with_invalid_bytes_is_not_rewritten() throws Exception {
    byte[] bytes = (CONFLICT + "café\n").getBytes(StandardCharsets.ISO_8859_1);
    Path file = Files.write(spec.resolve(TRACE), bytes);
    assertThatThrownBy(conflicts::resolveGenerated)
        .hasMessage(file + ":6:4: not UTF-8 text. Open the file, and save it as UTF-8");
    assertThat(file).hasBinaryContent(bytes);
  }

  @Test
  void the_generated_index_of_the_traces_is_resolved() throws Exception {
    String index = Files.readString(Path.of("../traces/README.md"));
    file("README.md", index + CONFLICT).apply();
    conflicts.resolveGenerated();
    assertThat(spec.resolve("README.md")).hasContent(index + "ours");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Door.tla", "Small.cfg", "README.md", Manifest.FILE, EvidenceList.FILE})
  void nothing_is_resolved_while_a_handwritten_file_has_a_conflict(String name) throws Exception {
    List<Path> files = new ArrayList<>();
    for (String each : List.of(name, Pins.FILE)) {
      files.add(Files.writeString(spec.resolve(each), CONFLICT));
    }
    assertThat(conflicts.resolveGenerated()).isEmpty();
    assertThat(files).allSatisfy(file -> assertThat(file).hasContent(CONFLICT));
  }

  @Test
  void a_conflict_with_incomplete_markers_is_resolved_by_hand() throws Exception {
    file(Pins.FILE, CONFLICT.replace("=======\n", "")).apply();
    assertThat(conflicts.resolveGenerated()).isEmpty();
    assertThatThrownBy(conflicts::requireNone).hasMessageContainingAll("by hand", Pins.FILE + ", line 1");
  }
}
