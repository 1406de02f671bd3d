package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Merges two accepted branches with Git. Each adds a property, a mutant and a witness at the same places, so every file
 * that records them has a conflict.
 */
@Tag("slow")
class MergeTest extends DoorVerification {
  private static final List<String> GENERATED =
      List.of("door/claims.json", "door/definitions.json", "door/pins.json", "door/mutants/counterexamples.json");

  @BeforeEach
  void acceptTwoBranches() throws Exception {
    keepOneSpecMutant();
    door.with(EvidenceList.FILE).replacing("Door.tla", "====", "THEOREM Spec =>\n  /\\ []MutualExclusion\n====")
        .replacing("Small.cfg", "INVARIANTS", "\\* INHERITS THEOREMS OF Door\nINVARIANTS");
    Files.writeString(door.file("models.json"), Files.readString(door.file("models.json"))
        .replaceAll("\"distinct\": 21.*\"depth\": 9, |, \"digest\": \"\", \"specHash\": \"\"", ""));
    assertThat(verification().accept().verified()).isTrue();
    door.replacing("models.json", "\"models\": [", "\"filesMustBeIntact\": true,\n  \"models\": [");
    Files.writeString(temp.resolve(".gitattributes"),
        Files.readString(Path.of("../../.gitattributes")).replace("/tla/", "/door/"));
    git("init", "-q");
    commit();
    git("branch", "ours");
    git("checkout", "-q", "-b", "theirs");
    addEvidence("Theirs");
    git("checkout", "-q", "ours");
    addEvidence("Ours");
  }

  private void addEvidence(String side) throws Exception {
    door.replacing("Door.tla", "THEOREM Spec =>\n", """
        ZLimitOf%1$s == \\A c \\in Clients : uses[c] < MaxUses + 1
        VisitOf%1$s == \\E c \\in Clients : uses[c] = 1
        THEOREM Spec =>
          /\\ []ZLimitOf%1$s
        """.formatted(side)).replacing("models.json", "\"witnesses\": [\n", """
        "witnesses": [
            {"name": "VisitOf%s", "module": "Door", "cfg": "Small.cfg", "kind": "state", "depth": 2},
        """.formatted(side)).replacing("models.json", "\"mutants\": [\n", """
        "mutants": [
            {"name": "Acquire.of%1$s", "drops": "uses[c] < MaxUses", "module": "Door", "cfg": "Small.cfg", \
        "set": "quick", "violates": "ZLimitOf%1$s"},
        """.formatted(side));
    // Rollcall's own --accept appends this line.
    door.replacing("Small.cfg", "  UsesNeverFall\n", "  UsesNeverFall\nINVARIANT ZLimitOf" + side + "\n");
    assertThat(verification().run().answer().text())
        .contains("Claim: new evidence: mutant Acquire.of%1$s, property ZLimitOf%1$s, witness VisitOf%1$s"
            .formatted(side));
    assertThat(verification().accept().problems()).isEmpty();
    commit();
  }

  private Verification verification() {
    return new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)), (stage, jobs) -> Progress.NONE,
        problem -> {});
  }

  private void commit() throws Exception {
    git("add", ".gitattributes", "door", "traces");
    git("commit", "-q", "-m", "Change the specification");
  }

  private void git(String... arguments) throws Exception {
    assertThat(tryGit(arguments)).isEmpty();
  }

  /** Returns Git's output if it fails, and otherwise an empty string. */
  private String tryGit(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-c", "user.name=Test", "-c", "user.email=test@example.org",
        "-c", "commit.gpgsign=false", "-c", "merge.conflictStyle=merge"));
    command.addAll(List.of(arguments));
    Process git = new ProcessBuilder(command).directory(temp.toFile()).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return git.waitFor() == 0 ? "" : output;
  }

  private void takeSide(String side, List<String> files) throws Exception {
    for (String file : files) {
      git("checkout", "--" + side, file);
    }
  }

  private void keepBothSides(String file) throws IOException {
    Files.writeString(door.file(file), Files.readString(door.file(file))
        .replaceFirst("(?s)THEOREM Spec =>\n(  /\\\\ \\[]ZLimitOfOurs\n)=======\n(.*?THEOREM Spec =>\n)", "$2$1")
        .replaceAll("(?m)^([<=>]{7}).*\n", ""));
  }

  private void assertLossIsListedUntilAccepted(String side) throws Exception {
    String[] losses = {"Claim: dropped the property ZLimitOf" + side + " from every model and proof",
        "Claim: dropped the spec mutant Acquire.of" + side, "Claim: dropped the witness VisitOf" + side};
    Verdict verdict = verification().run();
    assertThat(verdict.verified()).isFalse();
    assertThat(verdict.answer().text()).contains(losses);
    assertThat(verification().accept().answer().text()).contains(losses)
        .contains("VisitOf" + side + ".itf.json (deleted)", EvidenceList.FILE);
    assertThat(verification().run().problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ours, Theirs", "theirs, Ours"})
  void a_merge_that_prefers_one_side_lists_what_the_other_side_lost(String kept, String lost) throws Exception {
    git("merge", "-q", "--no-edit", "-X", kept, "theirs");
    assertThat(door.file("claims.json")).content().doesNotContain(lost);
    assertLossIsListedUntilAccepted(lost);
  }

  @Test
  void taking_one_side_of_the_handwritten_files_lists_what_the_other_side_lost() throws Exception {
    assertThat(tryGit("merge", "theirs")).contains("CONFLICT");
    takeSide("ours", GENERATED);
    takeSide("ours", List.of("door/Door.tla", "door/Small.cfg", "door/models.json"));
    Files.delete(temp.resolve("traces/VisitOfTheirs.itf.json"));
    assertThat(verification().run().answer().text()).contains("dropped the witness VisitOfTheirs");
    git("checkout", "theirs", "traces/VisitOfTheirs.itf.json");
    assertLossIsListedUntilAccepted("Theirs");
  }

  @Test
  void following_the_message_about_conflicts_keeps_the_evidence_of_both_sides() throws Exception {
    assertThat(tryGit("merge", "theirs")).contains("CONFLICT");
    assertThatThrownBy(verification()::accept).isInstanceOf(BadManifestException.class)
        .extracting(e -> e.getMessage().replace(temp + "/", "").replaceAll("line \\d+", "line N")).isEqualTo("""
            a merge left conflict markers in 7 files.
            Resolve these by hand, and keep what each side added:
              door/Door.tla, line N
              door/models.json, line N
            Leave these as they are, because the conflicting text is generated:
              door/Small.cfg
              %s
            Then run this, which resolves and rewrites the generated files, and lists the changed claims:
              rollcall verify --accept
            Finally, git add the files above and those that it rewrites.""".formatted(String.join("\n  ", GENERATED)));

    keepBothSides("Door.tla");
    keepBothSides("models.json");
    assertThatThrownBy(verification()::run).hasMessageContaining("conflict markers in 5 files");
    assertThat(assertAcceptKeepsBothSides().replace(temp + "/", ""))
        .endsWith("which still need git add:\n  door/Small.cfg\n  " + String.join("\n  ", GENERATED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ours", "theirs"})
  void taking_one_side_of_the_generated_files_keeps_the_evidence_of_both_sides(String side) throws Exception {
    assertThat(tryGit("merge", "theirs")).contains("CONFLICT");
    keepBothSides("Door.tla");
    keepBothSides("models.json");
    takeSide(side, List.of("door/Small.cfg"));
    takeSide(side, GENERATED);
    assertAcceptKeepsBothSides();
  }

  /** Returns the answer of the accepting run. */
  private String assertAcceptKeepsBothSides() throws Exception {
    Verdict accepted = verification().accept();
    assertThat(accepted.problems()).isEmpty();
    assertThat(accepted.answer().text()).contains(Pins.FILE).doesNotContain("dropped");
    assertThat(door.file("claims.json")).content().contains("ZLimitOfOurs", "ZLimitOfTheirs");
    assertThat(verification().run().problems()).isEmpty();
    return accepted.answer().text();
  }

  @Test
  void a_conflict_in_the_handwritten_lines_of_a_configuration_is_resolved_by_hand() throws Exception {
    door.replacing("Small.cfg", "ZLimitOfOurs", "ZLimitOfOurs\nINVARIANT BothAreInside");
    commit();
    assertThat(tryGit("merge", "theirs")).contains("CONFLICT");
    assertThatThrownBy(verification()::run).hasMessageContaining("Small.cfg, line ");
  }

  @Test
  void the_edits_of_the_other_side_survive_the_conflicts_and_an_undone_one_is_named() throws Exception {
    git("checkout", "-q", "theirs");
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "Cardinality(holder) <= 1 /\\ holder \\subseteq Clients")
        .replacing("Small.cfg", "SPECIFICATION", "\\* Edited by hand.\nSPECIFICATION");
    assertThat(verification().accept().problems()).isEmpty();
    commit();
    git("checkout", "-q", "ours");
    assertThat(tryGit("merge", "theirs")).contains("CONFLICT");
    keepBothSides("Door.tla");
    keepBothSides("models.json");
    door.replacing("Door.tla", " /\\ holder \\subseteq Clients", "");

    assertThat(verification().accept().answer().text()).contains("changed INVARIANT MutualExclusion");
    assertThat(door.file("Small.cfg")).content().startsWith("\\* Edited by hand.");
  }
}
