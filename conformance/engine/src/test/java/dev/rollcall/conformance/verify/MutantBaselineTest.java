package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantBaselineTest {
  @Test
  void a_spec_mutant_does_not_count_as_killed_if_the_unmutated_spec_fails_too(@TempDir Path temp) throws Exception {
    DoorSpec door = DoorSpec.in(temp).replacing("Door.tla", "Cardinality(holder) <= 1", "holder = {}");
    VerifyOptions options = new VerifyOptions(door.directory(), Files.createDirectory(temp.resolve("traces")),
        temp.resolve("out"), ModelSet.QUICK, 1, 1, "rollcall", false, false);
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(), List.of())));
    Verdict verdict = new Verification(options, systems, (stage, jobs) -> Progress.NONE, problem -> {}).run();
    assertThat(verdict.problems()).filteredOn(problem -> problem.startsWith("spec mutant ")).singleElement().asString()
        .contains("Acquire.free", "inconclusive: the unmutated spec does not pass Small.cfg either");
  }
}
