package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class UsersTracesTest extends DoorVerification {
  @ParameterizedTest
  @ValueSource(strings = {"EachWasInside", "Dropped"})
  void accepting_keeps_a_users_trace_that_has_the_name_of_a_current_or_dropped_witness(String name)
      throws IOException, InterruptedException {
    keepOneSpecMutant();
    Files.writeString(door.file(EvidenceList.FILE), "witness Dropped\n");
    String copy = Files.readString(temp.resolve("traces/SomeoneComesOut.itf.json"));
    Path file = Files.writeString(temp.resolve("traces/" + name + ".itf.json"), copy);

    Verdict verdict = new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {}).accept();

    assertThat(file).hasContent(copy);
    assertThat(verdict.problems()).anyMatch(problem -> problem.contains(file + " belongs to no witness"));
  }
}
