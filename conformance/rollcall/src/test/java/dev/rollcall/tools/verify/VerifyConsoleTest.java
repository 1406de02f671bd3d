package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.verify.StageResult;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VerifyConsoleTest {
  private static final Path SPEC = Path.of("../../tla");

  @Test
  void the_readme_shows_the_line_of_the_first_model() {
    Manifest manifest = Manifest.read(SPEC);
    Manifest.Model first = manifest.models().get(0);
    long traces = manifest.witnesses().stream().filter(witness -> witness.system().equals(first.system())).count()
        + manifest.walksOf(ModelSet.QUICK).stream().filter(walk -> walk.system().equals(first.system()))
            .mapToLong(Manifest.Walk::count).sum();

    String line = VerifyConsole.brief(new StageResult(StageResult.FIRST_MODEL,
        "TLC checked " + first.name() + ", and the code replayed " + traces + " JSON traces",
        Set.copyOf(first.config(SPEC).properties())));

    assertThat(line).endsWith(" with NoSplitBrain and MembershipConsistency");
    assertThat(Path.of("../../README.md")).content()
        .withFailMessage("Update the sample output in README.md to: passed: %s", line)
        .contains("passed: " + line + "\n");
  }

  @Test
  void any_other_stage_is_only_named() {
    assertThat(VerifyConsole.brief(new StageResult("proofs", "2 specifications", Set.of("NoSplitBrain"))))
        .isEqualTo("proofs");
  }
}
