package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.report.VerdictSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a verdict says about the theorems of a specification. */
@Tag("slow")
class TheoremsTest extends DoorVerification {
  private Verdict accept() throws IOException, InterruptedException {
    keepOneSpecMutant();
    return new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)), (stage, jobs) -> Progress.NONE,
        problem -> {}).accept();
  }

  @Test
  void a_pass_lists_the_theorems_that_it_ignored() throws Exception {
    door.replacing("Door.tla", "\\* Situations", "THEOREM Wrong == Spec => []FALSE\n\\* Situations");
    Verdict verdict = accept();
    assertThat(verdict.verified()).isTrue();
    assertThat(verdict.notRun()).extracting(Verdict.NotRun::name)
        .contains("THEOREM Wrong (Door.tla, line 34)");
  }

  @Test
  void a_pass_records_its_theorems_and_where_its_traces_are() throws Exception {
    door.replacing("Door.tla", "\\* Situations", "THEOREM Spec => []MutualExclusion\n\\* Situations");
    Verdict verdict = accept();
    assertThat(VerdictSchema.errors(verdict)).isEmpty();
    assertThat(verdict.notRun()).isEmpty();
    assertThat(verdict.claims().pinned()).isTrue();
    assertThat(verdict.claims().theorems()).flatMap(Verdict.TheoremRow::models).containsExactly("Small");
    assertThat(verdict.exports()).hasSize(2).allSatisfy(row -> {
      try (Stream<Path> files = Files.walk(Path.of(row.directory()))) {
        assertThat(files.filter(Files::isRegularFile).count()).isEqualTo(row.traces());
      }
    });
  }

  @Test
  void a_theorem_without_evidence_cannot_be_accepted_if_the_manifest_requires_evidence() throws Exception {
    door.replacing("Door.tla", "\\* Situations", "THEOREM Spec => []Init\n\\* Situations")
        .replacing("models.json", "\"models\":", "\"theoremsNeedEvidence\": true, \"models\":");
    assertOnlyProblem(accept(),
        "THEOREM (Door.tla, line 34) has no evidence in any set", "[]Init");
    door.replacing("models.json", "Evidence\": true", "Evidence\": \"yes\"");
    assertThatThrownBy(door::manifest).hasMessageContaining("\"theoremsNeedEvidence\" must be true or false");
  }
}
